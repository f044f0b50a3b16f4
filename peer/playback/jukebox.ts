// Turns the actions of a music app's jukebox into updates of a queue on a speaker.
import type { DeviceId, SongId } from '../../lib/ids.ts';
import { firstIndex } from '../../lib/playback/next.ts';
import { type RemoteAction, startsOwnQueue } from '../../lib/playback/whose-queue.ts';
import type { Millis } from '../../lib/time.ts';
import type { NamedProfile } from '../user-data/base/profile.ts';
import type { HouseQueue } from './remote.ts';
import type { Owner, ResolvedUpdate } from './remote-control.ts';

/** An index is that of an entry in the speaker's queue. */
export type JukeboxAction =
  | { readonly kind: 'clear' | 'shuffle' | 'start' | 'stop' }
  | { readonly kind: 'add' | 'set'; readonly songs: readonly SongId[] }
  | { readonly kind: 'remove'; readonly index: number }
  | Skip;

interface Skip {
  readonly kind: 'skip';
  readonly index: number;
  readonly offsetMs?: Millis | undefined;
  /** False if a paused queue stays paused. */
  readonly starts: boolean;
}

export interface Jukebox {
  /** The app's user. */
  readonly who: NamedProfile;
  readonly speaker: DeviceId;
  /** The queue that the speaker follows; undefined before its first song, or if the app's user may not see it. */
  readonly queue: HouseQueue | undefined;
}

/** The arguments for `Remote.change`. */
export interface JukeboxChange {
  readonly owner: Owner;
  readonly update: ResolvedUpdate;
}

const REMOTE_ACTIONS: Partial<Record<JukeboxAction['kind'], RemoteAction>> = {
  set: 'replace',
  clear: 'replace',
  add: 'add',
};

/** @returns undefined if there is nothing to change */
export function jukeboxChange(action: JukeboxAction, { who, speaker, queue }: Jukebox): JukeboxChange | undefined {
  const followed = queue && { isCallers: queue.profile === who.profile, playing: queue.place.playing };
  const isNewQueue = startsOwnQueue(REMOTE_ACTIONS[action.kind] ?? 'control', followed);
  const update = updateFor(action, queue, { isNewQueue });
  if (update === undefined) return undefined;

  if (isNewQueue || !queue) return { owner: { who, device: speaker }, update: { ...update, devices: [speaker] } };
  return { owner: { who: { profile: queue.profile, name: queue.person }, device: queue.device }, update };
}

function updateFor(
  action: JukeboxAction,
  queue: HouseQueue | undefined,
  takeover: { readonly isNewQueue: boolean },
): ResolvedUpdate | undefined {
  switch (action.kind) {
    case 'start':
    case 'stop':
      return { playing: action.kind === 'start' };
    case 'clear':
      return { songs: [], playing: false };
    case 'set':
      return newList(action.songs, queue, takeover);
    case 'add': {
      const { songs } = action;
      if (songs.length === 0) return undefined;
      const isFirst = takeover.isNewQueue || queue?.queue.songs.length === 0;
      return isFirst ? { ...newList(songs, queue, takeover), keepAdded: true } : { insert: { songs, place: 'last' } };
    }
    case 'remove':
      return queue && { remove: queue.queue.entries.slice(action.index, action.index + 1).map(({ id }) => id) };
    case 'shuffle':
      // Sending the songs again shuffles a list that is shuffled already.
      return queue && { songs: queue.queue.songs, shuffle: true, ...goingOn(queue, queue.place.index) };
    case 'skip':
      return queue && skipped(action, queue);
  }
}

/** Keeps the current song going at another index. A paused book is at its owner's place, so it needs no position. */
const goingOn = ({ place, isResumable }: HouseQueue, index: number): ResolvedUpdate =>
  isResumable && !place.playing ? { index } : { index, positionMs: Math.max(0, Math.round(place.positionMs)) };

/** The speaker keeps playing or stays paused. Its song goes on if it is among the new ones, unless that would give the
 *  caller another person's place in a book. */
function newList(
  songs: readonly SongId[],
  queue: HouseQueue | undefined,
  { isNewQueue }: { readonly isNewQueue: boolean },
): ResolvedUpdate {
  if (!queue || songs.length === 0) return { songs, playing: false };

  const index = songs.indexOf(queue.queue.songs[queue.place.index] as SongId);
  const goesOn = index >= 0 && !(isNewQueue && queue.isResumable);
  // Choosing the devices again is what `isJustSet` looks for.
  return { songs, playing: queue.place.playing, devices: queue.devices, ...(goesOn && goingOn(queue, index)) };
}

/** Whether nothing has been pressed since the list was sent to the speaker. */
const isJustSet = ({ queue: { sounding } }: HouseQueue): boolean => sounding?.pressed === sounding?.chosen;

/** Many apps play a list by setting it and skipping to its first song, and send an offset of 0 with every skip. Neither
 *  is a choice to begin a book again. */
function skipped({ index, offsetMs, starts }: Skip, queue: HouseQueue): ResolvedUpdate {
  const { place } = queue;
  const playing = starts || place.playing;
  if (offsetMs) return { index, positionMs: offsetMs, playing };

  const isStartOfList = index === 0 && (isJustSet(queue) || !playing);
  const first = isJustSet(queue) ? firstIndex(queue.queue.entries, queue.rules) : index;
  if (isStartOfList) return { index: first, playing, cause: 'list' };

  const isSeek = offsetMs === 0 && index === place.index && place.playing && !isJustSet(queue);
  return { index, playing, ...(isSeek && { positionMs: 0 }) };
}
