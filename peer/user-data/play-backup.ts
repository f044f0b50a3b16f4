// Backs up plays and skips. The settings of a person's history are part of their profile's record.
import type { PlayId, SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import { type Backup, type Fields, parse, winnersByKey } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { isDeleted, newest } from './base/merge.ts';
import { checkProfile, type Profile } from './base/profile.ts';
import { decodePlay, encodePlay, parsePlayKey, playKey, type plays } from './play.ts';

interface PlayRecord {
  readonly type: 'play' | 'skip';
  readonly profile: Profile;
  readonly song: SongId;
  readonly id: PlayId;
  readonly atMs: WallClock;
  readonly listenedMs: number;
}

const parsePlay = (type: PlayRecord['type'], line: Fields): PlayRecord => ({
  type,
  profile: checkProfile(line['profile']),
  song: parse.id(line['song']),
  id: parse.halfId(line['id']),
  atMs: parse.count(line['atMs']),
  listenedMs: parse.count(line['listenedMs']),
});

export const playBackup: Backup<{ readonly plays: ActionsOf<typeof plays> }, PlayRecord> = {
  parsers: { play: (line) => parsePlay('play', line), skip: (line) => parsePlay('skip', line) },
  async *export({ people, store }) {
    for (const type of ['play', 'skip'] as const) {
      for await (const [key, winners] of winnersByKey(store, type)) {
        const parts = parsePlayKey(key, type);
        const play = isDeleted(winners) ? undefined : newest(winners, decodePlay)?.record;
        if (!parts || !play || play.at <= 0 || winners.some((winner) => people.plays.isCleared(winner))) continue;
        const { profile, song, play: id } = parts;
        yield { type, profile, song, id, atMs: play.at, listenedMs: play.listenedMs };
      }
    }
  },
  merger:
    ({ people, idOf, count, skip }) =>
    (record) => {
      const listening = { profile: record.profile, song: idOf(record.song) };
      if (people.plays.isKnown(record.type, listening, record.atMs)) {
        const { profile, song } = listening;
        // An app may have reported an earlier play after the clearing.
        const isShown = (): boolean => people.plays.timesOfRecording(profile, song).includes(record.atMs);
        if (record.atMs <= people.plays.clearedUpTo(profile) && !isShown()) skip('clearedPlays');
        return [];
      }
      count(`${record.type}s`);
      return [{ key: playKey(listening, record.id, record.type), value: encodePlay({ ...record, at: record.atMs }) }];
    },
};
