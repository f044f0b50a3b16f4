// Continues a queue with similar downloads while no peer is reachable.
import type { ReasonJson } from '../../../lib/api/recommendations.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { newEntryId } from '../../../lib/music/queue-edits.ts';
import { isLong, startsFromLong } from '../../../lib/playback/long-in-radio.ts';
import { askDownloads } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { isStored } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import { isAudiobook } from './bookmarks.ts';
import { recordingOf } from './hidden-songs.ts';
import { current, isPlaying, queue, repeat } from './now.ts';
import { isSkipped, shuffledDownloads } from './playable.ts';
import { currentOf, indexAfter, type Queue } from './queue.ts';

const BATCH_SONGS = 10;

export function isRunningOut(): boolean {
  const song = current.value;
  if (!song || !isPlaying.value || !isStored(song.id) || isAudiobook(song)) return false;
  return !queue.value.source.isLibrary && indexAfter(queue.value, repeat.value, { isSkipped }) === undefined;
}

function reasonFor(song: SongJson, seed: SongJson | undefined): ReasonJson {
  if (song.artist && song.artist === seed?.artist) return { kind: 'artist' };
  const genre = song.genre.find((one) => seed?.genre.includes(one));
  return genre ? { kind: 'genre', genre } : { kind: 'rest' };
}

export async function autoplayDownloads(): Promise<void> {
  const setting = await askDownloads('GET /api/autoplay', { query: { profile: profile.peek() } });
  const { entries, source } = queue.peek();
  if (!(setting?.isDefault ? source.autoplay : setting?.isOn) || isConnected.peek() || !isRunningOut()) return;

  const seed = entries.findLast(({ reason }) => !reason)?.song ?? current.peek();
  const withLong = startsFromLong(seed ? [seed] : []);
  const candidates = shuffledDownloads().filter((song) => withLong || !isLong(song));
  const unheard = new Map(candidates.map((song) => [recordingOf(song), song]));
  for (const { song } of entries) unheard.delete(recordingOf(song));

  const firstEntry = newEntryId();
  const more = Array.from(unheard.values(), (song) => ({ song, reason: reasonFor(song, seed) }))
    .sort((a, b) => Number(a.reason.kind === 'rest') - Number(b.reason.kind === 'rest'))
    .slice(0, BATCH_SONGS)
    .map((pick, i) => ({ ...pick, id: firstEntry + i, isAdded: false, isLocal: true }));
  if (more.length > 0) queue.value = { ...queue.peek(), entries: [...entries, ...more] };
}

/** Removes the upcoming songs that were chosen offline, so that the peers choose their own. The peers can't be told
 *  that autoplay chose the current song, so in that case the queue loses the name of its album or playlist. */
export function withoutLocalAutoplay(list: Queue): Queue {
  const source = currentOf(list)?.isLocal && !list.source.radio ? { ...list.source, name: '', href: '' } : list.source;
  return { ...list, source, entries: list.entries.filter(({ isLocal }, i) => i <= list.index || !isLocal) };
}
