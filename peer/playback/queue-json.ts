// Queues as the API shows them.
import assert from 'node:assert/strict';
import type { QueueJson, QueuePageJson, QueueSourceJson } from '../../lib/api/playback.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { contentId, type SongId } from '../../lib/ids.ts';
import { playableIn } from '../../lib/playback/next.ts';
import { NORMAL_SPEED } from '../../lib/playback/speed.ts';
import type { SongLookup } from '../library/song-lookup.ts';
import { visibleReason } from '../recommendations/words.ts';
import { NO_SOURCE, type QueueEntry, type Sleep } from '../user-data/queues/queue.ts';
import type { Viewer } from '../user-data/viewer.ts';
import { chosenSpeedOf, speedOf } from './position.ts';
import type { HouseQueue } from './remote.ts';
import { countAdded } from '../../lib/music/queue-edits.ts';

interface Songs {
  readonly songs: Pick<SongLookup, 'getPlayable'>;
}

/** The default page moves in steps of this many entries, so that most skips don't change it. */
const STEP = 50;
const LIMIT_DEFAULT = 250;
/** Takes the place of a reason that names a song outside the viewer's limit. */
const UNEXPLAINED = { kind: 'rest' } as const;

function sleepJson(sleep: Sleep): QueueJson['sleep'] {
  if (sleep.kind === 'at') return { atMs: sleep.at };
  return { atMs: null, ...(sleep.inChapterMs !== undefined && { afterChapter: true }) };
}

/** The song of each entry; null if nobody has it, or if the owner's limit skips it. */
export async function songsOfEntries(
  library: Songs,
  { rules }: HouseQueue,
  entries: readonly QueueEntry[],
): Promise<(SongJson | null)[]> {
  const songs = await library.songs.getPlayable(entries.map(({ song }) => song));
  return entries.map((entry, i) => (rules.isOutsideLimit(entry) ? null : (songs[i] ?? null)));
}

export async function toQueuesJson(library: Songs, queues: readonly HouseQueue[]): Promise<QueueJson[]> {
  const json = queues.map(async (house): Promise<QueueJson> => {
    const { person, device, devices, queue, place, now, isResumable } = house;
    const { entries, sounding, sleep } = queue;
    const current = entries[place.index];
    const [song = null] = current ? await songsOfEntries(library, house, [current]) : [];
    const speed = speedOf(queue);
    const chosenSpeed = chosenSpeedOf(queue);

    return {
      person,
      id: device,
      devices: [...devices],
      chosen: sounding?.chosen ?? 0,
      index: place.index,
      entry: current?.id ?? null,
      length: entries.length,
      positionMs: Math.round(place.positionMs),
      placeAtMs: now + (Math.round(place.positionMs) - place.positionMs) / speed,
      playing: place.playing,
      speed,
      ...(chosenSpeed !== NORMAL_SPEED && { chosenSpeed }),
      ...(isResumable && { renewedAtMs: sounding?.isRenewed ? sounding.placeAt : null }),
      repeat: sounding?.repeat ?? 'off',
      sleep: sleep ? sleepJson(sleep) : null,
      savedAtMs: queue.at,
      song,
    };
  });
  return Promise.all(json);
}

/** Leaves out the name of a playlist that the viewer may not see, and of a list that the owner's limit skips. */
function sourceJson({ queue: { source, entries }, rules }: HouseQueue, viewer: Viewer): QueueSourceJson {
  const first = entries.find(({ isAdded }) => !isAdded);
  const isSkipped = first !== undefined && rules.isOutsideLimit(first);
  const playlist = /^\/(?:playlists\/|radio\/pl-)([0-9a-f]{32})/.exec(source.href)?.[1];
  const { name, href } =
    !isSkipped && (playlist === undefined || viewer.seesEvent({ kind: 'playlist', playlist })) ? source : NO_SOURCE;
  const { isShuffled, library, radio, autoplay } = source;
  const radioJson = radio ? { from: radio.from, far: radio.far, skipped: radio.skipped } : null;
  return { name, href, isShuffled, isLibrary: library !== undefined, radio: radioJson, ...(autoplay && { autoplay }) };
}

export interface PageOptions {
  readonly viewer: Viewer;
  /** Whether a reason may name this song. Default: any. */
  readonly mayName?: (song: SongId) => boolean;
  readonly offset?: number | undefined;
  readonly limit?: number | undefined;
  /** The version that the client already has. */
  readonly version?: string | undefined;
}

export async function queuePageJson(library: Songs, house: HouseQueue, options: PageOptions): Promise<QueuePageJson> {
  const { entries, index } = house.queue;
  const {
    viewer,
    mayName = () => true,
    limit = LIMIT_DEFAULT,
    offset = Math.max(0, Math.floor(index / STEP) - 1) * STEP,
  } = options;

  const canPlay = playableIn(house.queue, house.rules);
  // For someone who may not know what the owner has hidden, a hidden song looks the same as one that is gone.
  const isDiscreet = (): boolean => !viewer.seesListeningOf(house.profile);
  const isSkipped = (entry: QueueEntry): boolean =>
    entry !== entries[index] && !canPlay(entry) && (isDiscreet() || house.rules.isAvailable(entry));

  const toJson = async (some: readonly QueueEntry[]): Promise<NonNullable<QueuePageJson['entries']>> => {
    const songs = await songsOfEntries(library, house, some);
    return some.map((entry, i) => {
      const { id, isAdded, isPicked, reason } = entry;
      const song = songs[i] ?? null;
      if (isSkipped(entry)) return { id, song: isDiscreet() ? null : song, isAdded, isSkipped: true };

      const isKnown = reason?.song === undefined || mayName(reason.song as SongId);
      const visible = reason && song && { reason: isKnown ? visibleReason(reason, song, viewer) : UNEXPLAINED };
      return { id, song, isAdded, ...(isPicked && { isPicked }), ...visible };
    });
  };

  const page = entries.slice(offset, offset + limit);
  const stateOf = (one: QueueEntry): string =>
    isSkipped(one) || house.rules.isOutsideLimit(one) ? '' : one.id + one.song;
  const version = contentId('page', `${offset} ${page.map(stateOf).join()}`);

  const [queue] = await toQueuesJson(library, [house]);
  assert(queue);
  const [next = null] = house.next === undefined ? [] : await toJson(entries.slice(house.next, house.next + 1));

  return {
    ...queue,
    next,
    source: sourceJson(house, viewer),
    offset,
    added: { before: countAdded(entries.slice(0, offset)), after: countAdded(entries.slice(offset + limit)) },
    version,
    ...(version !== options.version && { entries: await toJson(page) }),
  };
}
