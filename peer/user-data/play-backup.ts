// Backs up plays and skips. The settings of a person's history are part of their profile's record.
import type { PlayId, SongId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineLine } from './base/backup-line.ts';
import { type Backup, winnersByKey } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { isDeleted, newest } from './base/merge.ts';
import { profileField } from './base/profile.ts';
import { decodePlay, encodePlay, HEARD_KEYS } from './play-records.ts';
import type { plays } from './play.ts';

const LINE_FIELDS = {
  profile: profileField,
  song: codec.hexId<SongId>(),
  id: codec.hexHalfId<PlayId>(),
  atMs: codec.count,
  listenedMs: codec.count,
};

const PLAY_LINE = defineLine('play', LINE_FIELDS);
const SKIP_LINE = defineLine('skip', LINE_FIELDS);

type SavedPlay = codec.Decoded<typeof PLAY_LINE | typeof SKIP_LINE>;

export const playBackup: Backup<{ readonly plays: ActionsOf<typeof plays> }, SavedPlay> = {
  parsers: { play: PLAY_LINE.decode, skip: SKIP_LINE.decode },
  async *export({ people, store }) {
    for (const type of ['play', 'skip'] as const) {
      for await (const [key, winners] of winnersByKey(store, type)) {
        const parts = HEARD_KEYS[type].parse(key);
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
      const key = HEARD_KEYS[record.type].of({ ...listening, play: record.id });
      return [{ key, value: encodePlay({ ...record, at: record.atMs }) }];
    },
};
