// Backs up likes, ratings and hidden things, whose records have the same fields.
import { setImmediate } from 'node:timers/promises';
import type { SongId } from '../../lib/ids.ts';
import * as codec from '../../lib/records/codecs.ts';
import type { RestoreCount } from '../../lib/user-data/kinds.ts';
import { defineLine, labelField, tagField } from './base/backup-line.ts';
import { type Backup, type Fields, type MergeContext, type MergeTarget, winnersByKey } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { type Profile, profileField } from './base/profile.ts';
import type { hidden } from './hidden.ts';
import { firstMark, MARK, MARK_KEYS, type Marked, type MarkRegister, ratingField, type Thing } from './mark-records.ts';
import { storedMarks } from './marks.ts';
import type { ratings } from './rating.ts';
import type { stars } from './star.ts';

type MarkType = 'like' | 'rating' | 'hidden' | 'hiddenGenre' | 'hiddenComputer' | 'hiddenPlaylist';

/** These things have types of their own, because older releases skip an unknown type but refuse an unknown `what`. */
const OWN_TYPES = new Map<Thing['what'], MarkType>([
  ['genre', 'hiddenGenre'],
  ['computer', 'hiddenComputer'],
  ['playlist', 'hiddenPlaylist'],
]);

const defineMarkLine = (type: MarkType) =>
  defineLine(type, {
    profile: profileField,
    // `parserOf` checks these two together.
    what: tagField as codec.Codec<Thing['what']>,
    id: tagField,
    name: labelField,
    // The rating, or the time at which it was liked or hidden.
    value: type === 'rating' ? ratingField : codec.count,
  });

export type MarkRecord = codec.Decoded<ReturnType<typeof defineMarkLine>>;

const MARKS_PER_TURN = 1_000;

interface People {
  readonly hidden: ActionsOf<typeof hidden>;
  readonly ratings: ActionsOf<typeof ratings>;
  readonly stars: ActionsOf<typeof stars>;
}

interface MarkBackupOptions {
  readonly type: MarkType;
  readonly register: MarkRegister;
  readonly countedAs: RestoreCount;
  /** Returns a test for the marks that a restore must leave alone. */
  readonly existing: (target: MergeTarget<People>) => (mark: MarkRecord) => boolean;
}

function parserOf(type: MarkType, register: MarkRegister): (line: Fields) => MarkRecord {
  const format = defineMarkLine(type);
  return (line) => {
    const mark = format.decode(line);
    // This refuses an ID that doesn't fit its kind.
    MARK_KEYS[register].of(mark);
    return mark;
  };
}

function restoredIdOf(thing: Thing, { idOf, playlistIds, people }: MergeContext<People>): string {
  if (thing.what === 'song') return idOf(thing.id as SongId);
  return playlistIds.get(thing.id) ?? people.hidden.currentId(thing);
}

const ACTIONS = { star: 'stars', rating: 'ratings', hidden: 'hidden' } as const;

/** The ids and names under which a mark is backed up. A library that is rebuilt from the backup may not know an album's
 *  former ids, nor which of its halves a mark was meant for. */
function subjectsOf(
  marked: Required<Marked>,
  register: MarkRegister,
  { people, library }: Pick<MergeTarget<People>, 'library' | 'people'>,
): readonly { readonly id: string; readonly name: string }[] {
  const albums = marked.what === 'album' ? library.albumsUnder(marked.id) : [];
  if (albums.length > 1) return people[ACTIONS[register]].albumsMarkedUnder(marked.profile, marked.id);
  if (albums.length === 1 && register === 'hidden') return albums;
  return [{ id: people.hidden.currentId(marked), name: marked.name }];
}

function markBackup(options: MarkBackupOptions): Backup<People, MarkRecord> {
  const { type, register, countedAs, existing } = options;
  const types = type === 'hidden' ? [type, ...OWN_TYPES.values()] : [type];
  const parsers = types.map((one) => [one, parserOf(one, register)]);
  return {
    parsers: Object.fromEntries(parsers) as Backup<People, MarkRecord>['parsers'],
    // The oldest first, because likes with the same date are listed in the order in which they were written.
    async *export({ people, store, library }) {
      const all: { readonly record: MarkRecord; readonly lamport: number }[] = [];
      let read = 0;
      for (const [key, mark] of await storedMarks(store, register)) {
        if (++read % MARKS_PER_TURN === 0) await setImmediate();
        const marked = MARK_KEYS[register].parse(key);
        if (!marked) continue;
        const value = mark.record.number;
        const name = MARK.readLater(mark.record, 'name') ?? '';
        for (const subject of subjectsOf({ ...marked, name }, register, { people, library })) {
          // A recording may have outdated ratings under its other IDs.
          if (type === 'rating' && people.ratings.ratingOf(marked.profile, subject.id) !== value) continue;
          all.push({
            record: { type: OWN_TYPES.get(marked.what) ?? type, ...marked, id: subject.id, name: subject.name, value },
            lamport: mark.lamport,
          });
        }
      }
      for (const { record } of all.sort((a, b) => a.lamport - b.lamport)) yield record;
    },
    merger: (context) => {
      const exists = existing(context);
      let stored: Set<string> | undefined;
      const restore = async (record: MarkRecord, id: string) => {
        const { profile, what, value } = record;
        if (exists({ ...record, id })) {
          if (type === 'rating' && context.people.ratings.ratingOf(profile, id) !== value) context.skip('changedSince');
          return [];
        }
        const key = MARK_KEYS[register].of({ profile, what, id });
        if (context.onlyMissing && !stored) {
          // A removed mark leaves its key in the store.
          stored = new Set();
          for await (const [one] of winnersByKey(context.store, register)) stored.add(one);
        }
        if (stored?.has(key) || stored?.has(MARK_KEYS[register].of(record))) return [];
        if (!context.isPending(key)) context.count(countedAs);
        return [{ key, value: MARK.encode(firstMark(register, record, value)) }];
      };

      return async (record) => {
        const halves = record.what === 'album' ? context.library.albumsUnder(record.id) : [];
        if (halves.length < 2) return restore(record, restoredIdOf(record, context));

        const changes = [];
        for (const { id, name } of halves) changes.push(...(await restore({ ...record, name }, id)));
        return changes;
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
      const ids = idsByProfile.getOrInsertComputed(
        profile,
        () => new Set(people.hidden.of(profile).map((thing) => thing.id)),
      );
      if (what === 'song') return ids.has(library.recordings.idOf(id as SongId));
      return ids.has(what === 'album' || what === 'artist' ? (library[what](id)?.id ?? id) : id);
    };
  },
});
