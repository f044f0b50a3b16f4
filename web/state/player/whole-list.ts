// Remembers the entries around the part of the queue that the page shows, so that long lists keep playing offline.
import type { SongJson } from '../../../lib/api/songs.ts';
import { HTTP_PAGE_SONGS_MAX } from '../../../lib/limits.ts';
import { type Listed, removed } from '../../../lib/music/queue-edits.ts';
import { api } from '../../api/client.ts';
import { downloaded } from '../../api/offline.ts';
import { store, storedJson } from '../../api/stored.ts';
import { firstKept, KEPT_ENTRIES_MAX } from '../../../lib/playback/homecoming.ts';
import { hiddenEntriesIn } from './playable.ts';
import type { Entry, Queue } from './queue.ts';
import type { Owner } from './shared-queue.ts';

const STORED = 'whole-queue';

type Row = readonly [entry: number, song: string, isAdded: boolean];
type ListedSong = Listed & { readonly song: SongJson | null; readonly isSkipped?: boolean };

/** The remembered entries. They are matched to a queue by their random ids, so they never apply to another person's. */
let rows: readonly Row[] | undefined;
/** The position of the first row in its queue, and that queue's length. */
let span = { offset: 0, length: 0 };
/** The songs of the rows. They aren't stored, so after a restart only the downloaded ones are known. */
const songs = new Map<string, SongJson>();

const allRows = (): readonly Row[] => (rows ??= storedJson<Row[]>(STORED) ?? []);

export function rememberList(entries: readonly ListedSong[], index = 0): void {
  span = { offset: firstKept(index, entries.length), length: entries.length };
  const kept = entries.slice(span.offset, span.offset + KEPT_ENTRIES_MAX);
  songs.clear();
  for (const { song } of kept) if (song) songs.set(song.id, song);
  rows = kept.map(({ id, song, isAdded, isSkipped }) => [id, song && !isSkipped ? song.id : '', isAdded]);
  store(STORED, JSON.stringify(rows));
}

/** Remembers the list of the shown queue, and fetches the rest of it if that has changed. */
export async function followList(owner: Owner, queue: () => Queue): Promise<void> {
  const { entries, index, before, after } = queue();
  if (before + after === 0) return rememberList(entries, index);

  const length = before + entries.length + after;
  const known = allRows()
    .slice(before - span.offset, span.length - after - span.offset)
    .filter(([, song]) => song !== '');
  if (known.length === entries.length && known.every(([id], i) => entries[i]?.id === id)) return;

  const from = firstKept(before + index, length);
  const all = [];
  let total = length;
  for (let offset = from; offset < Math.min(total, from + KEPT_ENTRIES_MAX); offset += HTTP_PAGE_SONGS_MAX) {
    const query = { offset, limit: HTTP_PAGE_SONGS_MAX };
    const page = await api('GET /api/queues/:person/:id/entries', { params: owner, query });
    all.push(...(page.entries ?? []));
    total = page.length;
  }

  const current = queue().entries[queue().index]?.id;
  if (!all.some(({ id }) => id === current)) return;
  rememberList(all);
  span = { offset: from, length: total };
}

/** The queue with the remembered entries before and after its own. It is unchanged if they belong to another list. */
export function withWholeList(queue: Queue): Queue {
  if (queue.before + queue.after === 0) return queue;

  const shown = new Set(queue.entries.map(({ id }) => id));
  const places = new Map(allRows().map(([id], at) => [id, at]));
  const first = queue.entries.map(({ id }) => places.get(id)).find((at) => at !== undefined);
  if (first === undefined) return queue;
  const last = allRows().findLastIndex(([id]) => shown.has(id));

  const entriesIn = (start: number, end?: number): Entry[] =>
    allRows()
      .slice(start, end)
      .flatMap(([id, songId, isAdded]) => {
        const song = songs.get(songId) ?? downloaded.peek().songs.get(songId);
        return song && !shown.has(id) ? { id, song, isAdded } : [];
      });

  const earlier = entriesIn(0, first);
  const whole = {
    entries: [...earlier, ...queue.entries, ...entriesIn(last + 1)],
    index: earlier.length + queue.index,
  };
  // The listener may have hidden songs since they were remembered.
  return { source: queue.source, ...removed(whole, hiddenEntriesIn(whole)), before: 0, after: 0 };
}
