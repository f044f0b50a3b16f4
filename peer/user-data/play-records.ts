// The keys and the value of plays and skips (play.ts).
import type { PlayId, SongId } from '../../lib/ids.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, halfIdPart, idPart } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import type { WallClock } from '../../lib/time.ts';
import { withField } from './base/move.ts';
import { profileInKey } from './base/profile.ts';

const KEY_PARTS = { profile: profileInKey, song: idPart<SongId>(), play: halfIdPart<PlayId>() };

export const PLAY_KEY = defineKey('play', KEY_PARTS);
export const SKIP_KEY = defineKey('skip', KEY_PARTS);
export const HEARD_KEYS = { play: PLAY_KEY, skip: SKIP_KEY } as const;

/** A play or a skip. */
export const PLAY = defineValue({
  /** Wall time at the beginning, for people and for statistics by the day. Merging ignores it. */
  at: codec.count,
  listenedMs: codec.count,
});

export type PlayRecord = codec.Decoded<typeof PLAY>;

/** The same value as a clearing sees it, which also hides a play whose length is damaged. */
export const PLAY_AFTER_CLEARING = defineValue(
  {
    at: codec.count,
    listenedMs: codec.unchecked,
    /** The time of a clearing that came before the play, although its time is not earlier. Most plays have none. */
    afterClearingMs: codec.checked((wire) => (typeof wire === 'number' ? wire : 0)),
  },
  { least: 2 },
);

/** @param clearedAt the time of a clearing that must not hide this play */
export const encodePlay = (play: PlayRecord, clearedAt: WallClock = 0): Value =>
  clearedAt > 0 && play.at <= clearedAt
    ? PLAY_AFTER_CLEARING.encode({ ...play, afterClearingMs: clearedAt })
    : PLAY.encode(play);

/** Marks a stored play as one that the clearing at this time must not hide. */
export const despiteClearing = (play: Operation, clearedAt: WallClock): Operation =>
  withField(play, PLAY_AFTER_CLEARING, 'afterClearingMs', () => clearedAt);
