// Backs up likes, ratings and hidden things, whose records have the same fields.
import type { SongId } from '../../lib/ids.ts';
import type { RestoreCount } from '../../lib/user-data-kinds.ts';
import { type Backup, type Fields, type MergeTarget, parse, winnersByKey } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { newest } from './base/merge.ts';
import { checkProfile, type Profile } from './base/profile.ts';
import type { hidden } from './hidden.ts';
import { decodeMark, encodeMark, markKey, parseMarkKey, type Thing } from './marks.ts';
import { checkRating, type ratings } from './rating.ts';
import type { stars } from './star.ts';

export interface MarkRecord extends Required<Thing> {
  readonly type: 'like' | 'rating' | 'hidden';
  readonly profile: Profile;
  /** The rating, or the time at which it was liked or hidden. */
  readonly value: number;
}

interface People {
  readonly hidden: ActionsOf<typeof hidden>;
  readonly ratings: ActionsOf<typeof ratings>;
  readonly stars: ActionsOf<typeof stars>;
}

interface MarkBackupOptions {
  readonly type: MarkRecord['type'];
  readonly register: string;
  readonly countedAs: RestoreCount;
  /** Returns a test for the marks that a restore must leave alone. */
  readonly existing: (target: MergeTarget<People>) => (mark: MarkRecord) => boolean;
}

function parseMark(type: MarkRecord['type'], line: Fields): MarkRecord {
  const mark = {
    type,
    profile: checkProfile(line['profile']),
    what: parse.tag(line['what']) as Thing['what'],
    id: parse.tag(line['id']),
    name: parse.label(line['name']),
    value: type === 'rating' ? checkRating(line['value']) : parse.count(line['value']),
  };
  // This refuses an ID that doesn't fit its kind.
  markKey(type, mark);
  return mark;
}

function markBackup(options: MarkBackupOptions): Backup<People, MarkRecord> {
  const { type, register, countedAs, existing } = options;
  return {
    parsers: { [type]: (line: Fields) => parseMark(type, line) } as Backup<People, MarkRecord>['parsers'],
    // The oldest first, because likes with the same date are listed in the order in which they were written.
    async *export({ people, store }) {
      const all: { readonly record: MarkRecord; readonly lamport: number }[] = [];
      for await (const [key, winners] of winnersByKey(store, register)) {
        const [marked, mark] = [parseMarkKey(register, key), newest(winners, decodeMark)];
        if (!marked || !mark) continue;
        const {
          number: value,
          rest: [name],
        } = mark.record;
        // A recording may have outdated ratings under its other IDs.
        if (type === 'rating' && people.ratings.ratingOf(marked.profile, marked.id) !== value) continue;
        all.push({
          record: { type, ...marked, name: typeof name === 'string' ? name : '', value },
          lamport: mark.lamport,
        });
      }
      for (const { record } of all.sort((a, b) => a.lamport - b.lamport)) yield record;
    },
    merger: (context) => {
      const exists = existing(context);
      return (record) => {
        const { profile, what, name, value } = record;
        const id = what === 'song' ? context.idOf(record.id as SongId) : record.id;
        if (exists({ ...record, id })) {
          if (type === 'rating' && context.people.ratings.ratingOf(profile, id) !== value) context.skip('changedSince');
          if (type === 'hidden' && what === 'album') context.skip('unsupported');
          return [];
        }
        const key = markKey(register, { profile, what, id });
        if (!context.isPending(key)) context.count(countedAs);
        return [
          { key, value: encodeMark({ number: value, rest: what === 'song' && type !== 'hidden' ? [] : [name] }) },
        ];
      };
    },
    songsIn: ({ what, id }) => (what === 'song' ? [id as SongId] : []),
  };
}

export const starBackup = markBackup({
  type: 'like',
  register: 'star',
  countedAs: 'likes',
  existing:
    ({ people }) =>
    ({ profile, id }) =>
      people.stars.at(profile, id) !== undefined,
});

export const ratingBackup = markBackup({
  type: 'rating',
  register: 'rating',
  countedAs: 'ratings',
  existing:
    ({ people }) =>
    ({ profile, id }) =>
      people.ratings.ratingOf(profile, id) !== undefined,
});

export const hiddenBackup = markBackup({
  type: 'hidden',
  register: 'hidden',
  countedAs: 'hidden',
  existing: ({ people, library }) => {
    const idsByProfile = new Map<Profile, ReadonlySet<string>>();
    return ({ profile, what, id }) => {
      const ids = idsByProfile.get(profile) ?? new Set(people.hidden.of(profile).map((thing) => thing.id));
      idsByProfile.set(profile, ids);
      return (
        what === 'album' ||
        ids.has(what === 'song' ? library.recordings.idOf(id as SongId) : (library.artist(id)?.id ?? id))
      );
    };
  },
});
