// When a player gives up.
import t from 'tap';
import { STATION_OUTAGE_MS_MAX } from '../../../lib/limits.ts';
import { afterFailure, type Failure, type Streak } from '../../../lib/playback/failures.ts';

const SONG = { genre: ['Folk'], durationMs: 180_000 };
const SET = { genre: ['House'], durationMs: 3_600_000 };
const BOOK = { genre: ['Audiobook'], durationMs: 60_000 };
const STATION = { genre: [], durationMs: 0, isStation: true };

/** The reactions to failures in a row, each of another entry unless it names one. */
function reactionsTo(failures: readonly Partial<Failure>[]): string {
  let streak: Streak | undefined;
  const reactions = failures.map((failure, entry) => {
    const result = afterFailure({ song: SONG, entry, atMs: 0, hasNext: true, ...failure }, streak);
    streak = result.streak;
    return result.reaction;
  });
  return reactions.join(' ');
}

const times = (count: number, failure: Partial<Failure>): Partial<Failure>[] => Array(count).fill(failure);
const station = (atMs: number, entry = 0): Partial<Failure> => ({ song: STATION, entry, atMs });

const CASES: readonly (readonly [string, readonly Partial<Failure>[], string])[] = [
  ['the third song in a row pauses, and Play starts afresh', times(4, {}), 'skip skip pause skip'],
  ['a song on repeat pauses when it comes round', times(2, { entry: 7 }), 'skip pause'],
  [
    'offline songs are skipped until one comes round',
    [...times(4, { isOffline: true }), { isOffline: true, entry: 0 }],
    'skip skip skip skip pause',
  ],
  [
    'other encodings are tried first, and count once',
    [...times(3, { hasOtherVersion: true }), {}],
    'retry retry retry skip',
  ],
  ['a book is never skipped', [{ song: BOOK }, { song: BOOK, isOffline: true }], 'pause pause'],
  ['long music is skipped only for another song', [{ song: SET }, { song: SET, hasNext: false }], 'skip pause'],
  ['a final failure pauses at once', [{ isFinal: true }, { ...station(0), isFinal: true }], 'pause pause'],
  ["a group's primary device stops skipping for good", times(4, { turn: 0 }), 'skip skip stop stop'],
  [
    "a group's other devices never skip, and nobody skips its book",
    [{ turn: 1 }, { song: BOOK, turn: 0 }],
    'stop stop',
  ],
  [
    'a station is tried until its outage has lasted too long',
    [0, 1, 2, STATION_OUTAGE_MS_MAX + 1].map((ms) => station(ms)),
    'retry retry retry pause',
  ],
  ['another station has an outage of its own', [station(0), station(STATION_OUTAGE_MS_MAX + 1, 1)], 'retry retry'],
];

for (const [claim, failures, expected] of CASES) t.test(claim, async (t) => t.equal(reactionsTo(failures), expected));
