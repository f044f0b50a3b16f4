// The list of what needs attention, each item with its one button.
import { useSignal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import { machines } from '../../api/machines.ts';
import { isGuest, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { attention as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { AddDiskButton } from '../../widgets/backup-disks/add-disk.tsx';
import type { Action, Item } from './assess.ts';

const SONGS_SHOWN = 10;

/** A button that reveals its content, which isn't loaded until then. */
function Reveal({ label, children }: { readonly label: string; readonly children: ComponentChildren }): VNode {
  const isOpen = useSignal(false);
  return (
    <details onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
      <summary class="button">{label}</summary>
      {isOpen.value && children}
    </details>
  );
}

function SongsOnlyOn({ peer }: { readonly peer: string }): VNode {
  const { value, error } = useQuery('GET /api/safe', { query: { peer } }, ['members']).value;
  if (!value?.vanishing) return <p class="small soft">{error ? words.noSongList : words.loading}</p>;
  const { songs, total } = value.vanishing;
  return (
    <ul class="small">
      {songs.slice(0, SONGS_SHOWN).map(({ id, title, artist }) => (
        <li key={id} dir="auto">
          {title || common.unknownTitle} <span class="soft">{artist}</span>
        </li>
      ))}
      {total > SONGS_SHOWN && <li class="soft">{words.more(total - SONGS_SHOWN)}</li>}
    </ul>
  );
}

/** Returns a computer's web address, or undefined if this browser doesn't know it. */
function addressOf(id: string): string | undefined {
  const [current] = machines.value;
  // The list has no ids until it has loaded.
  const isCurrent = current?.id === undefined && id === status.value?.peer.id;
  return (isCurrent ? current : machines.value.find((machine) => machine.id === id))?.url;
}

const Link = ({ label, href }: { readonly label: string; readonly href: string }): VNode => (
  <a class="button" href={href}>
    {label}
  </a>
);

function ActionButton({ action }: { readonly action: Action }): VNode {
  const { label } = action;
  if (action.kind === 'page') return <Link label={label} href={action.path} />;
  if (action.kind === 'settings') {
    const address = addressOf(action.computer.id);
    const isHere = action.computer.id === status.value?.peer.id;
    if (action.addsDisk && isHere && session.value?.machine) return <AddDiskButton />;
    if (address !== undefined) return <Link label={label} href={`${address}/settings/advanced#${action.section}`} />;
    return <ActionButton action={{ kind: 'advice', label, text: words.openThere(action.computer.name) }} />;
  }
  return (
    <Reveal label={label}>
      {action.kind === 'songs' ? (
        <SongsOnlyOn peer={action.computer.id} />
      ) : (
        <p class="small" dir="auto">
          {action.text} {action.command && <code>{action.command}</code>}
        </p>
      )}
    </Reveal>
  );
}

export function Attention({ items }: { readonly items: readonly Item[] }): VNode | null {
  if (items.length === 0) return null;
  return (
    <ul class="attention" aria-label={words.title}>
      {items.map(({ text, action }) => (
        <li key={text}>
          <p dir="auto">{text}</p>
          {!isGuest.value && <ActionButton action={action} />}
        </li>
      ))}
    </ul>
  );
}
