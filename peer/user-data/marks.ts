// Marks: a person's likes, ratings and hidden flags on songs, albums and artists. Last write wins, whichever computer
// wrote it. A tombstone removes the mark.
//
// A recording may have marks under several of its ids, and the newest one counts. A tombstone ends only the mark under
// its own id: in older versions, unliking the MP3 of a song after liking its FLAC meant tidying up a duplicate.
//
// `<kind>/<profile>/<song, album, artist or genre>/<id>` -> [number, …]
import { setImmediate } from 'node:timers/promises';
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { PeerError } from '../../lib/errors.ts';
import { isId, type SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineKind, defineRegister, type Facts, type Kind, type Said } from './base/kind.ts';
import { newest, setWithin } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import { type NamedProfile, parseProfilePart, type Profile, profilePart } from './base/profile.ts';
import { allIdsOf } from './base/song-relations.ts';
import type { Writer } from './base/writer.ts';

export interface Thing {
  readonly what: 'song' | 'album' | 'artist' | 'genre';
  readonly id: string;
  /** Name of an album, artist or genre, for display when nobody has songs of it any more. Songs keep none. */
  readonly name?: string;
}

type Marked = Thing & { readonly profile: Profile };

export interface Mark {
  /** A rating, or the wall time of a star by which lists are ordered. Merging ignores it. */
  readonly number: number;
  /** The name of an album or artist, then elements that a newer version wrote. An edit keeps these. */
  readonly rest: readonly unknown[];
}

export type MarkedThing = Required<Thing> & Mark & { readonly lamport: Lamport };
type AllMarks = Map<Profile, Map<string, MarkedThing>>;

export interface MarkKind<Actions> {
  /** First part of the keys. */
  readonly kind: string;
  /** Checks the number of a mark. Default: a wall time. */
  check?(number: unknown): number;
  /** The fields that follow the number in a song's first mark. Default: none. */
  readonly restOfSongs?: readonly unknown[];
  /** The number as the event log shows it. */
  facts(number: number): Facts;
  /** The sentence of the event log. */
  words(profile: string, thing: string, said: Said): string;
  actions(marks: Marks): Actions;
}

const check = checker('BAD_OPERATION');
/** Things marked before the event loop gets its turn. */
const THINGS_PER_TURN = 1_000;
const PREFIXES = { song: '', album: 'al-', artist: 'ar-', genre: 'ge-' } as const;

/** A genre can be hidden, but not liked or rated. */
const isThing = (kind: string, { what, id }: Thing): boolean =>
  (what !== 'genre' || kind === 'hidden') &&
  Object.hasOwn(PREFIXES, what) &&
  id.startsWith(PREFIXES[what]) &&
  isId(id.slice(PREFIXES[what].length));

/** @throws PeerError BAD_ID for an id of another kind of thing */
export function markKey(kind: string, { profile, what, id }: Marked): string {
  if (!isThing(kind, { what, id })) throw new PeerError('BAD_ID', `invalid ${what} ID`);
  return `${kind}/${profilePart(profile)}/${what}/${id}`;
}

/** Undefined for marks of other things, which a newer version may know. They are kept here, and not shown. */
export function parseMarkKey(kind: string, key: string): Marked | undefined {
  const [first, part, what, id = '', more] = key.split('/');
  const thing = { what, id } as Thing;
  if (first !== kind || more !== undefined || !isThing(kind, thing)) return undefined;
  const profile = parseProfilePart(part);
  return profile && { profile, ...thing };
}

export const encodeMark = ({ number, rest }: Mark): Value => encode([number, ...rest]);

/** @throws PeerError BAD_OPERATION */
export function decodeMark(value: Value, checked: (number: unknown) => number = check.count): Mark {
  const [number, ...rest] = check.list(decode(value, { bytesMax: VALUE_BYTES_MAX, code: 'BAD_OPERATION' }), 1);
  return { number: checked(number), rest };
}

const nameIn = ({ what }: Thing, [name]: readonly unknown[]): string =>
  what !== 'song' && typeof name === 'string' ? name : '';

const latestFirst = (a: MarkedThing, b: MarkedThing): number => b.lamport - a.lamport || (a.id < b.id ? -1 : 1);

/** The marks of one kind, for its commands and queries. */
export class Marks {
  readonly #kind: MarkKind<unknown>;
  readonly #writer: Writer;
  readonly #marks: () => AllMarks;

  constructor(kind: MarkKind<unknown>, writer: Writer, marks: () => AllMarks) {
    this.#kind = kind;
    this.#writer = writer;
    this.#marks = marks;
  }

  /** The mark of a thing. A song has that of its recording, and an album keeps its mark when edits change its id.
   *  @param storedIds those of a song, if the caller has already looked them up */
  get(profile: Profile, id: string, storedIds?: readonly SongId[]): MarkedThing | undefined {
    return this.#stored(profile, id, storedIds)[0];
  }

  /** Marked things of a person, the latest first. Each is listed once, under its current id and name. */
  of(profile: Profile, only?: Thing['what']): readonly MarkedThing[] {
    const things = [...(this.#marks().get(profile)?.values() ?? [])].filter(({ what }) => what === (only ?? what));
    const listed = new Map<string, MarkedThing>();
    for (const thing of things.sort(latestFirst)) {
      const current = this.#asListed(profile, thing);
      if (!listed.has(current.id)) listed.set(current.id, current);
    }
    // Imports and restores write marks long after their dates. Those with one date stay in the order of writing.
    const isDated = this.#kind.check === undefined;
    return isDated ? [...listed.values()].sort((a, b) => b.number - a.number) : [...listed.values()];
  }

  /** All ids of the recordings that a person has marked, in no particular order. */
  songIdsOf(profile: Profile): readonly SongId[] {
    const ids = new Set<SongId>();
    const { recordings } = this.#writer;
    for (const { what, id } of this.#marks().get(profile)?.values() ?? [])
      if (what === 'song') for (const each of allIdsOf(id as SongId, recordings)) ids.add(each);
    return [...ids];
  }

  /** Marks some things.
   *  @param numberOf gets the wall time, and the number that the thing has already
   *  @throws PeerError NOT_FOUND for songs that nobody has */
  put(
    who: NamedProfile,
    things: readonly Thing[],
    numberOf: (now: WallClock, before: number | undefined) => number,
  ): Promise<Acknowledgement> {
    return this.#write(who, things, ({ what, id, name }, before) => {
      if (what === 'song') this.#writer.checkSongs([id as SongId]);
      const rest = before?.rest ?? this.#kind.restOfSongs ?? [];
      return encodeMark({
        number: numberOf(this.#writer.wall(), before?.number),
        rest: what === 'song' ? rest : [name ?? before?.name ?? '', ...rest.slice(1)],
      });
    });
  }

  /** Removes marks. A tombstone of this machine also ends a mark that another machine wrote, because it is newer. */
  remove(who: NamedProfile, things: readonly Thing[]): Promise<Acknowledgement> {
    return this.#write(who, things, () => null);
  }

  #asListed(profile: Profile, thing: MarkedThing): MarkedThing {
    if (thing.what === 'song') {
      const id = this.#writer.recordings.idOf(thing.id as SongId);
      return id === thing.id ? thing : { ...thing, id };
    }
    if (thing.what === 'genre') return thing;
    const { id, name } = this.#writer.albumOrArtist(thing.id) ?? thing;
    // Albums that were merged may each have a mark, and the list must agree with `get` about which one counts.
    return { ...(this.get(profile, id) ?? thing), id, name };
  }

  /** All ids of an album or artist, starting with the current one. A client may still use a former id. */
  #albumOrArtistIds(id: string): readonly string[] {
    if (id.startsWith(PREFIXES.genre)) return [id];
    const current = this.#writer.albumOrArtist(id)?.id ?? id;
    return [current, ...this.#writer.formerAlbums(current)];
  }

  /** The marks under all ids of a thing, starting with the one that counts. */
  #stored(profile: Profile, id: string, storedIds?: readonly SongId[]): readonly MarkedThing[] {
    const marks = this.#marks().get(profile);
    if (marks === undefined) return [];
    const isSong = storedIds !== undefined || isId(id);
    const ids = isSong ? (storedIds ?? this.#writer.recordings.storedIds(id as SongId)) : this.#albumOrArtistIds(id);
    // Every entry of a list is looked up here, and few have a mark.
    if (!ids.some((each) => marks.has(each))) return [];
    const found = ids.flatMap((each) => marks.get(each) ?? []);
    return isSong ? found.sort(latestFirst) : found;
  }

  #write(
    who: NamedProfile,
    things: readonly Thing[],
    valueOf: (thing: Thing, before: MarkedThing | undefined) => Value | null,
  ): Promise<Acknowledgement> {
    return this.#writer.inTurn(`${this.#kind.kind} ${who.profile}`, async () => {
      const recordings = await this.#writer.settledRecordings();
      const keyOf = (thing: Thing): string => markKey(this.#kind.kind, { ...who, ...thing });
      const values = new Map<string, Value>();
      // A thing keeps a single mark, so that an older computer, which knows no recordings, can remove it.
      const removed = new Set<string>();
      for (const [i, thing] of things.entries()) {
        if (i % THINGS_PER_TURN === THINGS_PER_TURN - 1) await setImmediate();
        const key = keyOf(thing.what === 'song' ? { ...thing, id: recordings.idToStore(thing.id as SongId) } : thing);
        const stored = this.#stored(who.profile, thing.id);
        const value = valueOf(thing, stored[0]);
        for (const mark of stored) removed.add(keyOf(mark));
        if (value !== null) values.set(key, value);
        else if (stored.length === 0) removed.add(key);
      }
      // Tombstones go first. Otherwise two computers that each move a mark to another id could erase both.
      return this.#writer.write([
        ...(values.size > 0 ? this.#writer.introduce(who) : []),
        ...[...removed].filter((key) => !values.has(key)).map((key) => ({ key, value: null })),
        ...[...values].map(([key, value]) => ({ key, value })),
      ]);
    });
  }
}

export function defineMarks<Actions>(kind: MarkKind<Actions>): Kind<AllMarks, Actions> {
  const read = (value: Value): Mark => decodeMark(value, kind.check);
  return defineKind({
    registers: {
      [kind.kind]: defineRegister<AllMarks, Marked>({
        parts: (key) => {
          const marked = parseMarkKey(kind.kind, key);
          return marked && { ...marked, ...(marked.what === 'song' && { song: marked.id }) };
        },
        move: unchanged,
        put: (marks, { profile, what, id }, winners) => {
          const mark = newest(winners, read);
          const name = nameIn({ what, id }, mark?.record.rest ?? []);
          setWithin(marks, profile, id, mark && { what, id, name, ...mark.record, lamport: mark.lamport });
        },
        facts: (value, thing) => {
          const { number, rest } = read(value);
          const name = nameIn(thing, rest);
          return { ...kind.facts(number), ...(name !== '' && { [thing.what]: name }) };
        },
        sentence: {
          needs: ['profile', 'what', 'id'],
          words: async ({ profile = '', what = '', id = '', ...names }, said) =>
            kind.words(
              profile,
              what === 'song' ? await said.names.song(id) : `${what} ${names[what] ?? id.slice(0, 11)}`,
              said,
            ),
        },
      }),
    },
    empty: (): AllMarks => new Map(),
    actions: (writer, marks) => kind.actions(new Marks(kind, writer, marks)),
  });
}
