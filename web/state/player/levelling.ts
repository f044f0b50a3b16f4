// Chooses the gains of queued songs. A song may be measured after it was queued or downloaded, so the newest values are
// kept here, beside the queue, whose songs stay the same objects while they are shown.
import { effect, signal } from '@preact/signals';
import type { QueuePageJson } from '../../../lib/api/playback.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { LEVELLING_NEARBY_SONGS } from '../../../lib/limits.ts';
import { gainOf, type SongLoudness } from '../../../lib/music/loudness.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes } from '../../api/live.ts';
import { downloaded } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { stored } from '../../api/stored.ts';
import type { Queue } from './queue.ts';
import { isSame, queues, shown } from './shared-queue.ts';

/** The waits before asking for the loudness of the next few songs, and of the whole page of the queue. The library
 *  changes constantly during a scan, so the whole page is fetched far less often. */
const SOON_REST_MS = 1_000;
const LATER_REST_MS = 30_000;

/** Whether this browser plays songs at an even volume. */
export const isLevelled = signal(stored('levelling') !== 'off');

const learned = signal<ReadonlyMap<string, SongLoudness>>(new Map());

/** A known value survives an answer that lacks it. */
const merged = (...sources: readonly (SongLoudness | undefined)[]): SongLoudness => ({
  trackLoudness: sources.find((source) => source?.trackLoudness)?.trackLoudness,
  albumLoudness: sources.find((source) => source?.albumLoudness)?.albumLoudness,
});

const newest = (song: SongJson): SongLoudness =>
  merged(learned.value.get(song.id), downloaded.value.songs.get(song.id), song);

export const gainAt = ({ entries }: Queue, index: number): number =>
  isLevelled.value
    ? gainOf((offset) => {
        const song = entries[index + offset]?.song;
        return song && { ...song, ...newest(song) };
      })
    : 0;

/** Takes the values of the queue's songs from a computer's answer, and forgets those of other songs. */
export function learnLoudness(page: QueuePageJson, { entries }: Queue): void {
  const songs = [...(page.entries ?? []).map(({ song }) => song), page.song, page.next?.song];
  const told = new Map(songs.map((song) => [song?.id, song ?? undefined]));
  const known = learned.peek();
  learned.value = new Map(entries.map(({ song: { id } }) => [id, merged(told.get(id), known.get(id))]));
}

function lacksLoudness(song: SongJson): boolean {
  const { trackLoudness, albumLoudness } = newest(song);
  return !song.isStation && (!trackLoudness || (!albumLoudness && song.albumId !== null));
}

/** Asks for the values that queued songs lack whenever the library changes, which includes measuring one of them. */
export function followMeasurements(queue: () => Queue, isSounding: () => boolean): void {
  const follow = (restMs: number, limit?: number): (() => void) =>
    oneAtATime(async () => {
      await new Promise((resolve) => setTimeout(resolve, restMs));
      const { entries, index, before } = queue();
      const wanted = limit === undefined ? entries : entries.slice(index, index + limit);
      if (!isLevelled.peek() || !isConnected.peek() || !wanted.some(({ song }) => lacksLoudness(song))) return;
      // A queue that is still on its way to the computer comes back with the latest values.
      if (!queues.peek().some((one) => isSame(one, shown.peek()))) return;
      const query = limit === undefined ? {} : { offset: before + index, limit };
      // Playback reports its own failures, and the next change brings another try.
      const page = await api('GET /api/queues/:person/:id/entries', { params: shown.peek(), query }).catch(() => null);
      if (page) learnLoudness(page, queue());
    });
  const refreshes = [follow(SOON_REST_MS, 1 + LEVELLING_NEARBY_SONGS), follow(LATER_REST_MS)];
  let seen = 0;
  effect(() => {
    if (!isSounding() || changes.catalog.value === seen) return;
    seen = changes.catalog.value;
    for (const refresh of refreshes) refresh();
  });
}
