// A notice above every page when songs are at risk, or when this computer can't save changes.
import { signal, useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { isGuest } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { store, stored } from '../../api/stored.ts';
import { storageBanner as words } from '../../locales/texts.ts';
import { date } from '../../locales/format.ts';

const STORED = 'dismissed-deletion';
const dismissedAtMs = signal(Number(stored(STORED)));

function dismiss(atMs: number): void {
  store(STORED, String(atMs));
  dismissedAtMs.value = atMs;
}

const PAGES = {
  'copy-only': '/settings/advanced#copy-only',
  damaged: '/settings/advanced#damaged',
  'wiped-tags': '/recovery',
} as const;

const SNOOZE_MS = 7 * 86_400_000;

/** Warns of a risk that lasts until someone acts, so it comes back a week after it was dismissed. */
function LastingNotice({ name, text }: { readonly name: keyof typeof PAGES; readonly text: string }): VNode | null {
  const snoozedAtMs = useSignal(Number(stored(`snoozed-${name}`)));
  if (Date.now() - snoozedAtMs.value < SNOOZE_MS) return null;
  const snooze = (): void => {
    snoozedAtMs.value = Date.now();
    store(`snoozed-${name}`, String(snoozedAtMs.value));
  };
  return (
    <div class="network-banner" role="status">
      <strong>{text}</strong> <a href={PAGES[name]}>{words.review}</a>{' '}
      <button type="button" onClick={snooze}>
        {words.dismiss}
      </button>
    </div>
  );
}

export function StorageBanner(): VNode | null {
  const { path } = useLocation();
  // Your house lists all of this itself.
  if (status.value === undefined || isGuest.value || path === '/house') return null;
  const { peer, disk = 'ok', trash, copyOnly, verification } = status.value;
  const risks = {
    'copy-only': copyOnly?.songs ? words.copyOnly(copyOnly.songs) : undefined,
    damaged: verification?.damaged ? words.damaged(peer.name) : undefined,
    'wiped-tags': trash?.wipedTags ? words.wipedTags(trash.wipedTags) : undefined,
  };
  const deletion = path === '/recovery' ? null : trash?.massDeletion;
  return (
    <>
      {disk !== 'ok' && (
        <div class="network-banner" role="status">
          <strong>{words[disk](peer.name)}</strong> {words.diskMore}
        </div>
      )}
      {(['copy-only', 'damaged', 'wiped-tags'] as const).map(
        (name) =>
          risks[name] &&
          path !== PAGES[name].split('#')[0] && <LastingNotice key={name} name={name} text={risks[name]} />,
      )}
      {deletion && deletion.atMs > dismissedAtMs.value && (
        <div class="network-banner" role="status">
          <strong>{words.deleted(deletion.songs, date(deletion.atMs))}</strong> {words.deletedMore}{' '}
          {deletion.withoutCopy === deletion.songs ? words.noCopies : <a href="/recovery">{words.review}</a>}{' '}
          <button type="button" onClick={() => dismiss(deletion.atMs)}>
            {words.dismiss}
          </button>
        </div>
      )}
    </>
  );
}
