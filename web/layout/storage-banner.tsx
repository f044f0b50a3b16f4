// A notice above every page when songs are at risk, or when this computer can't save changes.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { isGuest } from '../api/session.ts';
import { status } from '../api/status.ts';
import { store, stored } from '../api/stored.ts';
import { common } from '../i18n/common.ts';
import { date, inLanguage } from '../i18n/language.ts';

const en = {
  deleted: (songs: number, when: string): string => `${common.songs(songs)} disappeared from your library on ${when}.`,
  deletedMore: 'Their files were deleted or moved out of the music folders.',
  copyOnly: (songs: number): string => `There’s no original file for ${common.songs(songs)}, only copies.`,
  review: 'Review and restore',
  dismiss: 'Dismiss',
  full: (computer: string): string => `The disk on ${computer} is full.`,
  failing: (computer: string): string => `${computer} can’t write to its disk.`,
  diskMore: 'Music keeps playing, but changes can’t be saved until this is fixed.',
};
const words = inLanguage<typeof en>({
  en,
  es: {
    deleted: (songs, when) => `El ${when} desaparecieron ${common.songs(songs)} de tu biblioteca.`,
    deletedMore: 'Sus archivos se eliminaron o se sacaron de las carpetas de música.',
    copyOnly: (songs) => `No hay archivo original de ${common.songs(songs)}, solo copias.`,
    review: 'Revisar y restaurar',
    dismiss: 'Descartar',
    full: (computer) => `El disco de ${computer} está lleno.`,
    failing: (computer) => `${computer} no puede escribir en su disco.`,
    diskMore: 'La música sigue sonando, pero no se guardarán cambios hasta que se solucione.',
  },
});

const STORED = 'dismissed-deletion';
const dismissedAtMs = signal(Number(stored(STORED)));

function dismiss(atMs: number): void {
  store(STORED, String(atMs));
  dismissedAtMs.value = atMs;
}

const SNOOZED = 'snoozed-copy-only';
const SNOOZE_MS = 7 * 86_400_000;
const snoozedAtMs = signal(Number(stored(SNOOZED)));

/** These songs stay at risk until someone acts, so the notice comes back. */
function snooze(): void {
  snoozedAtMs.value = Date.now();
  store(SNOOZED, String(snoozedAtMs.value));
}

export function StorageBanner(): VNode | null {
  const { path } = useLocation();
  if (status.value === undefined || isGuest.value) return null;
  const { peer, disk = 'ok', trash, copyOnly } = status.value;
  const isSnoozed = Date.now() - snoozedAtMs.value < SNOOZE_MS;
  const deletion = path === '/recovery' ? null : trash?.massDeletion;
  return (
    <>
      {disk !== 'ok' && (
        <div class="network-banner" role="status">
          <strong>{words[disk](peer.name)}</strong> {words.diskMore}
        </div>
      )}
      {copyOnly && copyOnly.songs > 0 && path !== '/recovery' && !isSnoozed && (
        <div class="network-banner" role="status">
          <strong>{words.copyOnly(copyOnly.songs)}</strong> <a href="/recovery">{words.review}</a>{' '}
          <button type="button" onClick={snooze}>
            {words.dismiss}
          </button>
        </div>
      )}
      {deletion && deletion.atMs > dismissedAtMs.value && (
        <div class="network-banner" role="status">
          <strong>{words.deleted(deletion.songs, date(deletion.atMs))}</strong> {words.deletedMore}{' '}
          <a href="/recovery">{words.review}</a>{' '}
          <button type="button" onClick={() => dismiss(deletion.atMs)}>
            {words.dismiss}
          </button>
        </div>
      )}
    </>
  );
}
