// Backs up likes, ratings and hidden things, whose records have the same fields.
import type { SongId } from '../../lib/ids.ts';
import type { RestoreCount } from '../../lib/user-data/kinds.ts';
import { type Backup, type Fields, type MergeContext, type MergeTarget, parse, winnersByKey } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { checkProfile, type Profile } from './base/profile.ts';
import type { hidden } from './hidden.ts';
import { encodeMark, markKey, parseMarkKey, storedMarks, type Thing } from './marks.ts';
import { checkRating, type ratings } from './rating.ts';
import type { stars } from './star.ts';

/** These things have types of their own, because older releases skip an unknown type but refuse an unknown `what`. */
const OWN_TYPES = new Map<Thing['what'], MarkRecord['type']>([
  ['genre', 'hiddenGenre'],
  ['computer', 'hiddenComputer'],
  ['playlist', 'hiddenPlaylist'],
]);

export interface MarkRecord extends Required<Thing> {
  readonly type: 'like' | 'rating' | 'hidden' | 'hiddenGenre' | 'hiddenComputer' | 'hiddenPlaylist';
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

function parseMark(type: MarkRecord['type'], register: string, line: Fields): MarkRecord {
  const mark = {
    type,
    profile: checkProfile(line['profile']),
    what: parse.tag(line['what']) as Thing['what'],
    id: parse.tag(line['id']),
    name: parse.label(line['name']),
    value: type === 'rating' ? checkRating(line['value']) : parse.count(line['value']),
  };
  // This refuses an ID that doesn't fit its kind.
  markKey(register, mark);
  return mark;
}

function restoredIdOf(thing: Thing, { idOf, playlistIds, people }: MergeContext<People>): string {
  if (thing.what === 'song') return idOf(thing.id as SongId);
  return playlistIds.get(thing.id) ?? people.hidden.currentId(thing);
}

function markBackup(options: MarkBackupOptions): Backup<People, MarkRecord> {
  const { type, register, countedAs, existing } = options;
  const types = type === 'hidden' ? [type, ...OWN_TYPES.values()] : [type];
  const parsers = types.map((one) => [one, (line: Fields) => parseMark(one, register, line)]);
  return {
    parsers: Object.fromEntries(parsers) as Backup<People, MarkRecord>['parsers'],
    // The oldest first, because likes with the same date are listed in the order in which they were written.
    async *export({ people, store, library }) {
      const all: { readonly record: MarkRecord; readonly lamport: number }[] = [];
      for (const [key, mark] of await storedMarks(store, register)) {
        const marked = parseMarkKey(register, key);
        if (!marked) continue;
        const {
          number: value,
          rest: [name],
        } = mark.record;
        // A recording may have outdated ratings under its other IDs.
        if (type === 'rating' && people.ratings.ratingOf(marked.profile, marked.id) !== value) continue;
        // A library that is rebuilt from retagged files doesn't know an album's former ids.
        const album = type === 'hidden' && marked.what === 'album' ? library.album(marked.id) : undefined;
        all.push({
          record: {
            type: OWN_TYPES.get(marked.what) ?? type,
            ...marked,
            id: album?.id ?? people.hidden.currentId(marked),
            name: album?.name ?? (typeof name === 'string' ? name : ''),
            value,
          },
          lamport: mark.lamport,
        });
      }
      for (const { record } of all.sort((a, b) => a.lamport - b.lamport)) yield record;
    },
    merger: (context) => {
      const exists = existing(context);
      let stored: Set<string> | undefined;
      return async (record) => {
        const { profile, what, name, value } = record;
        const id = restoredIdOf(record, context);
        if (exists({ ...record, id })) {
          if (type === 'rating' && context.people.ratings.ratingOf(profile, id) !== value) context.skip('changedSince');
          return [];
        }
        const key = markKey(register, { profile, what, id });
        if (context.onlyMissing && !stored) {
          // A removed mark leaves its key in the store.
          stored = new Set();
          for await (const [one] of winnersByKey(context.store, register)) stored.add(one);
        }
        if (stored?.has(key) || stored?.has(markKey(register, record))) return [];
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
      if (what === 'song') return ids.has(library.recordings.idOf(id as SongId));
      return ids.has(what === 'album' || what === 'artist' ? (library[what](id)?.id ?? id) : id);
    };
  },
});
