// The queue. Songs are moved by dragging, or with Alt and the arrow keys, and taken out with Delete.
import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { titleOf } from '../library/song-names.ts';
import type { Entry } from './queue.ts';
import { Cover } from '../components/cover.tsx';
import { IconButton } from '../components/controls.tsx';
import { useRowKeys } from '../components/row-keys.ts';
import { SongNames } from '../library/song-row.tsx';
import { tellTrouble } from '../components/toast.tsx';
import { clock, number } from '../i18n/language.ts';
import { queue } from './now.ts';
import { AutoplaySwitch } from './autoplay-switch.tsx';
import { clearQueue, moveEntry, removeEntry } from './edit-queue.ts';
import { jump } from './player.ts';
import { isAtParty } from '../party/party.ts';
import { autoplayed } from './queue.ts';
import { isMine, shown } from './shared-queue.ts';
import './queue-list.css';
import { player as words } from './words.ts';

/** Upcoming songs that are listed. The rest are only counted. */
const SHOWN = 100;

const take = (entry: Entry): void => removeEntry(entry, words.taken(titleOf(entry.song)));

export function QueueList() {
  const { entries, index, after } = queue.value;
  const following = entries.slice(index + 1, index + 1 + SHOWN);
  const more = Math.max(0, entries.length - index - 1 - SHOWN) + after;
  /** Id of the entry that is dragged. */
  const held = useSignal<number | null>(null);
  const list = useRef<HTMLOListElement>(null);
  useRowKeys(list);
  const press = (event: KeyboardEvent, entry: Entry, at: number): void => {
    if (event.key === 'Delete') {
      const row = event.currentTarget as HTMLElement;
      const other = row.nextElementSibling ?? row.previousElementSibling;
      other?.querySelector<HTMLElement>('.queue-song')?.focus();
      take(entry);
      return;
    }
    const step = event.altKey ? { ArrowUp: -1, ArrowDown: 1 }[event.key] : undefined;
    if (step === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    moveEntry(entry.id, at + step);
  };
  /** Moves what is held to the row under the pointer. */
  const drag = (event: PointerEvent): void => {
    if (held.value === null) return;
    const row = document.elementFromPoint(event.clientX, event.clientY)?.closest<HTMLElement>('[data-at]');
    if (row != null && Number(row.dataset['key']) !== held.value) moveEntry(held.value, Number(row.dataset['at']));
  };
  return (
    <section class="queue" aria-label={words.queue}>
      <div class="heading">
        <h2>{words.comesNext}</h2>
        {following.length > 0 && !isAtParty.value && (
          <button
            type="button"
            class="link small push"
            onClick={() => void clearQueue(words.isCleared).catch(tellTrouble)}
          >
            {words.clear}
          </button>
        )}
      </div>
      {following.length === 0 && <p class="soft">{words.nothingNext}</p>}
      <ol
        ref={list}
        onPointerMove={drag}
        onPointerUp={() => (held.value = null)}
        onPointerCancel={() => (held.value = null)}
      >
        {following.map((entry, i) => {
          const { id: key, song } = entry;
          const at = index + 1 + i;
          return (
            <li
              key={key}
              data-at={at}
              data-key={key}
              class={held.value === key ? 'held' : ''}
              onKeyDown={(event) => press(event, entry, at)}
            >
              <button type="button" class="queue-song" onClick={() => jump(key)}>
                <Cover id={song.cover} name={song.album || song.title} pixels={96} />
                <SongNames song={song} />
                {autoplayed(queue.value).includes(entry) && <span class="soft small">{words.autoplayed}</span>}
                <span class="number soft small">{clock(song.durationMs / 1000)}</span>
              </button>
              <IconButton icon="close" label={words.takeOut(titleOf(song))} onClick={() => take(entry)} />
              <IconButton
                icon="grip"
                class="grip"
                label={words.move(titleOf(song))}
                onPointerDown={(event) => {
                  event.currentTarget.releasePointerCapture(event.pointerId);
                  held.value = key;
                }}
              />
            </li>
          );
        })}
      </ol>
      {more > 0 && <p class="soft small">{words.andMore(number(more))}</p>}
      {isMine(shown.value) && <AutoplaySwitch />}
    </section>
  );
}
