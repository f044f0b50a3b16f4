// The keys and the value of plays and skips (play.ts). A start or a join may read hundreds of thousands, and
// declarations are measurably slower, so they are encoded by hand:
//
// `play/<profile>/<song>/<play>` -> [wall ms, milliseconds listened, wall ms of a clearing or absent, …]
// `skip/<profile>/<song>/<play>` -> the same
//
// A clearing is a person's clearing of their history. The third element is the time of a clearing that must not hide
// the play: the play was recorded after it, although the play's own time is not later.
import { checker } from '../../lib/check.ts';
import { decodeTuple, encode } from '../../lib/codec.ts';
import { isHalfId, isId, type PlayId, type SongId } from '../../lib/ids.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import { readable } from './base/merge.ts';
import { withElement } from './base/move.ts';
import { parseProfilePart, type Profile, profilePart } from './base/profile.ts';
import type { StampedPlay } from './clearing.ts';

export interface PlayKey {
  readonly profile: Profile;
  readonly song: SongId;
  readonly play: PlayId;
}

const keyFormat = (register: 'play' | 'skip') => ({
  of: ({ profile, song, play }: PlayKey): string => `${register}/${profilePart(profile)}/${song}/${play}`,
  /** What all keys of a person begin with, or those of one of their songs. */
  prefix: ({ profile, song }: { readonly profile: Profile; readonly song?: SongId | undefined }): string =>
    song === undefined ? `${register}/${profilePart(profile)}/` : `${register}/${profilePart(profile)}/${song}/`,
  parse(key: string): PlayKey | undefined {
    const [name, person, song, play, more] = key.split('/');
    if (name !== register || !isId(song) || !isHalfId(play) || more !== undefined) return undefined;
    const profile = parseProfilePart(person);
    return profile && { profile, song: song as SongId, play: play as PlayId };
  },
});

export const PLAY_KEY = keyFormat('play');
export const SKIP_KEY = keyFormat('skip');
export const HEARD_KEYS = { play: PLAY_KEY, skip: SKIP_KEY } as const;

export interface PlayRecord {
  /** Wall time at the beginning, for people and for statistics by the day. Merging ignores it. */
  readonly at: WallClock;
  readonly listenedMs: Millis;
}

const CLEARING_POSITION = 2;

const check = checker('BAD_OPERATION');

/** @param clearedAt the time of a clearing that must not hide this play */
export const encodePlay = ({ at, listenedMs }: PlayRecord, clearedAt: WallClock = 0): Value =>
  encode(clearedAt > 0 && at <= clearedAt ? [at, listenedMs, clearedAt] : [at, listenedMs]);

/** @throws PeerError BAD_OPERATION */
export function decodePlay(value: Value): PlayRecord {
  const [at, listenedMs] = decodeTuple(value, 2);
  return { at: check.count(at), listenedMs: check.count(listenedMs) };
}

/** A play as a clearing sees it. Undefined for a tombstone, and for a value that cannot be read. */
export function stampedPlay({ origin, lamport, value }: Operation): StampedPlay | undefined {
  const read = (bytes: Value): StampedPlay => {
    const elements = decodeTuple(bytes, 2);
    const [at] = elements;
    const clearedAt = elements[CLEARING_POSITION];
    return { origin, lamport, at: check.count(at), afterClearingMs: typeof clearedAt === 'number' ? clearedAt : 0 };
  };
  return value ? readable(value, read) : undefined;
}

/** Marks a stored play as one that the clearing at this time must not hide. */
export const despiteClearing = (play: Operation, clearedAt: WallClock): Operation =>
  withElement(play, CLEARING_POSITION, () => clearedAt);
