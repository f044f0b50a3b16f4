// The queue: what has played, what is playing, and what comes next.
import type { ComponentChildren, VNode } from 'preact';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { isStationId } from '../../../lib/playback/station-id.ts';
import { api } from '../../api/client.ts';
import { isGuest } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { date, number, timeOfDay } from '../../locales/format.ts';
import { titleOf } from '../../components/names.ts';
import { hidden } from '../../state/player/hidden-songs.ts';
import { isAtParty } from '../../state/player/party.ts';
import { saveSongsAsPlaylist } from '../../state/playlists/save-as-playlist.ts';
import type { List } from '../song-list/list.ts';
import { SongGrid } from '../song-list/song-grid.tsx';
import { AutoplaySwitch } from './autoplay-switch.tsx';
import { clearQueue, moveEntry, removeWithUndo } from '../../state/player/edit-queue.ts';
import { queue, repeat } from '../../state/player/now.ts';
import { jump } from '../../state/player/player.ts';
import { autoplayed, currentOf, type Entry, playedLast } from '../../state/player/queue.ts';
import { upcomingEntries } from '../../state/player/upcoming.ts';
import './queue-list.css';
import { holdTap } from '../../components/taps.ts';
import { isMine, shown } from '../../state/player/shared-queue.ts';
import { queueTexts } from '../../locales/later-texts.ts';
import { player as words } from '../../locales/texts.ts';
import { nextInQueue } from '../../../lib/music/queue-edits.ts';
import { needsComputer } from '../../components/needs-computer.tsx';

/** Upcoming songs that are listed. The rest are only counted. */
const SHOWN = 100;

const listOf = (items: readonly Entry[], label: string): List<Entry> => ({
  items,
  label,
  keyOf: ({ id }) => String(id),
  songOf: ({ song }) => song,
  isCurrent: ({ id }) => id === currentOf(queue.value)?.id,
  onPlay: ({ id }) => jump(id),
});

function remove(entries: readonly Entry[]): void {
  const [first, second] = entries;
  if (first)
    removeWithUndo(
      entries,
      second ? queueTexts.takenSeveral(number(entries.length)) : queueTexts.taken(titleOf(first.song)),
    );
}

async function saveAsPlaylist(): Promise<void> {
  const { songs } = await api('GET /api/queues/:person/:id', { params: shown.peek() });
  await saveSongsAsPlaylist(
    queueTexts.savedQueue(`${date(Date.now())}, ${timeOfDay(Date.now())}`),
    songs.filter((id) => !isStationId(id) && !hidden.peek().has(id)).slice(0, PLAYLIST_ITEMS_MAX),
  );
}

/** @param to its index among the upcoming songs, which leave out those that are skipped */
function moveTo(entry: Entry, to: number): void {
  const isOther = ({ id }: Entry): boolean => id !== entry.id;
  const { entries, index } = queue.peek();
  const previous = upcomingEntries.peek().later.filter(isOther)[to - 1];
  moveEntry(entry.id, 1 + (previous ? entries.filter(isOther).indexOf(previous) : index));
}

function UpNext(): VNode {
  const { before, after, source } = queue.value;
  const { later, repeated } = upcomingEntries.value;
  const upcoming = later.slice(0, SHOWN);
  const more = later.length - upcoming.length + after;

  const [firstAutoplayed] = autoplayed(queue.value);
  const added = nextInQueue({ entries: later, index: -1 }).length;
  const last = playedLast(queue.value);
  const firstLast = upcoming.findIndex((entry) => last.has(entry));
  const isNamed = source.name !== '' && upcoming.length > 0 && firstLast !== added;
  const nextFrom = isNamed ? queueTexts.nextFrom(source.name) : queueTexts.comesNext;
  const headingAt = (i: number): string | undefined => {
    if (firstAutoplayed && upcoming[i] === firstAutoplayed) return queueTexts.autoplayed;
    if (i === added) return nextFrom;
    return i === firstLast ? queueTexts.afterThat : undefined;
  };

  const list: List<Entry> = {
    ...listOf(upcoming, queueTexts.comesNext),
    heading: (_, i) => (i > 0 ? headingAt(i) : undefined),
    more: (entry) => (
      <IconButton icon="close" label={queueTexts.takeOut(titleOf(entry.song))} onClick={() => remove([entry])} />
    ),
    worksOffline: true,
    remove: { label: queueTexts.removeFromQueue, act: remove },
    onMove(moves) {
      for (const { item, to } of moves) moveTo(item, to);
    },
  };

  // The page may not have the beginning of a long queue.
  const isWhole = repeat.value === 'one' || (before === 0 && more === 0);
  const repeats = repeated.length > 0 && (
    <>
      <h3>{repeat.value === 'one' ? queueTexts.repeatsNext : queueTexts.startsOver}</h3>
      {isWhole && (
        <SongGrid
          list={{ ...listOf(repeated.slice(0, SHOWN), queueTexts.repeated), isCurrent: () => false }}
          class="queue-repeated"
        />
      )}
    </>
  );
  if (repeats && upcoming.length === 0) return repeats;

  const title = added > 0 ? queueTexts.nextInQueue : headingAt(0);
  return (
    <>
      {repeat.value === 'one' && repeats}
      <div class="heading">
        <h3>{repeat.value === 'one' && repeats ? queueTexts.afterRepeat : title}</h3>
        {added > 0 && !isAtParty.value && (
          <button
            type="button"
            class="link small push"
            onClick={() => void clearQueue(queueTexts.isCleared).catch(showError)}
          >
            {words.clear}
          </button>
        )}
      </div>
      {upcoming.length === 0 && <p class="soft">{queueTexts.nothingNext}</p>}
      <SongGrid list={list} class="queue-next" />
      {more > 0 && <p class="soft small">{words.andMore(number(more))}</p>}
      {repeat.value === 'all' && repeats}
    </>
  );
}

/** @param children more buttons beside the title */
export function QueueList({ children }: { readonly children?: ComponentChildren }): VNode {
  const { entries, index } = queue.value;
  return (
    <section class="queue" aria-label={words.queue}>
      <div class="line">
        <h2>{words.queue}</h2>
        <span class="line push">
          {entries.some(({ song }) => !song.isStation) && !isGuest.value && (
            <button
              type="button"
              class="link small"
              {...needsComputer(() => holdTap(saveAsPlaylist().catch(showError)))}
            >
              {queueTexts.saveAsPlaylist}
            </button>
          )}
          {children}
        </span>
      </div>
      {index > 0 && (
        <details>
          <summary>{words.history}</summary>
          <SongGrid list={listOf(entries.slice(0, index), words.history)} />
        </details>
      )}
      {entries.length > 0 && <h3 class="queue-current">{words.nowPlaying}</h3>}
      <SongGrid list={listOf(entries.slice(index, index + 1), words.nowPlaying)} class="queue-current" />
      <UpNext />
      {isMine(shown.value) && !entries.at(-1)?.song.isStation && <AutoplaySwitch />}
    </section>
  );
}
