// The recordings that a person has finished: parts of books, episodes and other long recordings.
// The keys are below `bookmark`, so they count as listening too.
import type { SongId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, idPart } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Change } from '../replication/transaction.ts';
import { defineAnnotations } from './base/annotations.ts';
import { defineLine } from './base/backup-line.ts';
import type { Backup } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { type Profile, profileField, profileInKey } from './base/profile.ts';
import { placeIdsOf } from './base/stored-ids.ts';
import type { bookmarks } from './bookmark.ts';
import type { profiles } from './profiles.ts';
import { StoredMarks } from './stored-marks.ts';

const FINISHED_KEY = defineKey('bookmark', { profile: profileInKey, song: idPart<SongId>() }, { ending: 'finished' });

const FINISHED = defineValue({ finishedAt: codec.count });

const FINISHED_LINE = defineLine('finished', {
  profile: profileField,
  song: codec.hexId<SongId>(),
  finishedAtMs: codec.count,
});

export interface Finished {
  readonly song: SongId;
  readonly finishedAt: WallClock;
}

export const finished = defineAnnotations(
  {
    register: 'bookmark',
    about: 'song',
    key: FINISHED_KEY,
    value: FINISHED,
    stampOf: ({ finishedAt }) => finishedAt,
    idsOf: placeIdsOf,
  },
  (stored) => ({
    /** @param song any id of the recording @returns undefined if the person hasn't finished it */
    timeOf: (profile: Profile, song: SongId): WallClock | undefined => stored.get(profile, song)?.finishedAt,

    greatest: (profile: Profile, song: SongId) => stored.greatest(profile, song),

    /** A person's finished recordings, the latest first. Each is listed once, under the id that stands for it. */
    of: (profile: Profile): readonly Finished[] =>
      stored
        .of(profile)
        .map(({ id, fields }) => ({ song: id, finishedAt: fields.finishedAt }))
        .sort((a, b) => b.finishedAt - a.finishedAt),

    /** The changes that mark a recording as finished, or as unfinished for null. Write them with `bookmarks.update`. */
    changesFor: (profile: Profile, song: SongId, finishedAt: WallClock | null): Promise<readonly Change[]> =>
      stored.changesFor(profile, song, () => (finishedAt === null ? null : { finishedAt })),
  }),
);

interface People {
  readonly bookmarks: ActionsOf<typeof bookmarks>;
  readonly finished: ActionsOf<typeof finished>;
  readonly profiles: ActionsOf<typeof profiles>;
}

export const finishedBackup: Backup<People, codec.Decoded<typeof FINISHED_LINE>> = {
  parsers: { finished: FINISHED_LINE.decode },
  *export({ people }) {
    for (const { profile } of people.profiles.all()) {
      const recut = new StoredMarks(people, profile, people.recordings()).inRecutBooks();
      const stored = people.finished.of(profile).filter(({ song }) => !recut.has(song));
      const inRecutBooks = [...recut].flatMap(([song, { finishedAt }]) => (finishedAt ? { song, finishedAt } : []));

      for (const { song, finishedAt } of [...stored.toReversed(), ...inRecutBooks])
        yield { type: 'finished', profile, song: people.recordings().idToStore(song), finishedAtMs: finishedAt };
    }
  },
  merger:
    ({ people, library, idOf, count, skip }) =>
    ({ profile, song: savedId, finishedAtMs: finishedAt }) => {
      const song = idOf(savedId);
      if (people.finished.timeOf(profile, song) !== undefined) return [];
      if (new StoredMarks(people, profile, library.recordings).hasFromOtherCut(song, finishedAt)) return [];

      const bookmark = people.bookmarks.get(profile, song);
      const isBeingHeardAgain = bookmark !== undefined && bookmark.positionMs > 0 && bookmark.changedAt > finishedAt;
      if (isBeingHeardAgain) {
        skip('changedSince');
        return [];
      }

      count('finished');
      return [{ key: FINISHED_KEY.of({ profile, song }), value: FINISHED.encode({ finishedAt }) }];
    },
};
