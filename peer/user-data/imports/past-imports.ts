// The records of past imports. A record consists of parts, each written in one batch with the data that it describes.
// Every part repeats the header, so whatever has arrived of an import can be listed and undone.
import { encode } from '../../../lib/codec.ts';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { type PeerId, randomHalfId } from '../../../lib/ids.ts';
import { type ImportCounts, importCounts } from '../../../lib/user-data/import-counts.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Operation, Value } from '../../../lib/protocol/operation.ts';
import type * as codec from '../../../lib/records/codecs.ts';
import type { PartsOf } from '../../../lib/records/keys.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Change } from '../../replication/transaction.ts';
import { winnersByKey } from '../base/backup.ts';
import { defineKind, defineRegister } from '../base/kind.ts';
import { readable, setOrDelete, setWithin, type Winners } from '../base/merge.ts';
import { type Move, subjectOf } from '../base/move.ts';
import { parseProfilePart, type Profile, profilePart } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';
import { type Entry, isListening, isWaitingEntry, isWaitingMarkEntry, isWaitingPlayEntry } from './entries.ts';
import { encodePart, ENTRIES, type Header, PART, PART_KEY } from './part-records.ts';
import { currentVersions, mergeEntries, overruledEntries, rankOf } from './part-versions.ts';

export interface PastImport extends Header {
  readonly profile: Profile;
  readonly id: string;
  readonly added: ImportCounts;
}

export interface Part extends PastImport {
  readonly part: string;
  readonly entries: readonly Entry[];
}

export interface StoredPart extends Part {
  readonly lamport: Lamport;
}

export interface CurrentPart extends StoredPart {
  /** The logical time at which it was first written. */
  readonly rank: Lamport;
}

/** A part that may need more work: it has entries that wait for their music, or a rewrite that may have lost. */
export interface ChangingPart {
  readonly key: string;
  readonly profile: Profile;
  readonly isWaiting: boolean;
  readonly origins: readonly PeerId[];
  /** The computers whose rewrites another one may have overruled. */
  readonly contested: readonly PeerId[];
}

type PartKey = PartsOf<typeof PART_KEY>;

interface Index {
  /** The parts of each import. Their entries stay on the disk. */
  readonly imports: Map<string, Map<string, PastImport>>;
  readonly changing: Map<string, ChangingPart>;
}

/** Leaves room for the header. */
export const ENTRIES_BYTES_MAX = VALUE_BYTES_MAX - 2_048;
/** The most that a waiting mark can grow when it becomes an ordinary one. Waiting plays and dates only shrink. */
const MARK_GROWTH_BYTES = 96;

export const rewrittenPart = (part: CurrentPart): Change => ({
  key: PART_KEY.of(part),
  value: encodePart(part, part.rank),
});

type PartVersion = codec.Decoded<typeof PART> & { readonly operation: Operation };

function versionsIn(winners: Winners): { current: PartVersion[]; rewrites: PartVersion[] } {
  const all = winners.flatMap((operation) => {
    const decoded = operation.value && readable(operation.value, PART.decode);
    return decoded ? { ...decoded, operation } : [];
  });
  const deletions = winners.filter(({ value }) => value === null);
  return { current: currentVersions(all, deletions), rewrites: all.filter(({ rewriteOf }) => rewriteOf !== undefined) };
}

function mergedPart(key: string, versions: readonly PartVersion[]): StoredPart | undefined {
  const named = PART_KEY.parse(key);
  const [newest] = versions;
  if (!named || !newest) return undefined;
  const lists = versions.map(({ entries }) => readable(entries, ENTRIES.decode) ?? []);
  return {
    ...named,
    ...newest.header,
    added: newest.added,
    entries: mergeEntries(lists),
    lamport: newest.operation.lamport,
  };
}

async function winnersUnder(writer: Writer, prefix: string): Promise<Winners> {
  const winners: Operation[] = [];
  for await (const some of writer.registers(prefix)) winners.push(...some);
  return winners;
}

/** A part as another network gets it: without cleared plays, and unaffected by an earlier clearing there.
 *  @throws PeerError */
function movedPart(value: Value, clearedAt: { readonly from: WallClock; readonly to: WallClock }): Value {
  const { header, added, entries, rewriteOf } = PART.decode(value);
  const isCleared = header.clearedAt !== clearedAt.from;
  if (!isCleared && clearedAt.from === clearedAt.to) return value;
  const kept = ENTRIES.decode(entries).filter((entry) => !isCleared || !isListening(entry));
  return encodePart({ ...header, clearedAt: clearedAt.to, added, entries: kept }, rewriteOf);
}

const moveImport: Move = (operation, to) => {
  const clearedAt = to.clearingsOf(parseProfilePart(subjectOf(operation)) as Profile);
  const value = operation.value && readable(operation.value, (part) => movedPart(part, clearedAt));
  return value === undefined ? undefined : { ...operation, value };
};

function inGroups(entries: readonly Entry[]): Entry[][] {
  const groups: Entry[][] = [];
  let bytes = Infinity;
  for (const entry of entries) {
    const size = encode(entry).byteLength + (isWaitingMarkEntry(entry) ? MARK_GROWTH_BYTES : 0);
    if (bytes + size > ENTRIES_BYTES_MAX) {
      groups.push([]);
      bytes = 0;
    }
    groups.at(-1)?.push(entry);
    bytes += size;
  }
  return groups;
}

/** Waiting entries get parts of their own, because only those are ever rewritten. A rewrite drops the types that its
 *  release doesn't know, so types from different releases never share a part. */
function sectionOf(entry: Entry): string {
  if (!isWaitingEntry(entry)) return 'settled';
  if (entry.type === 'waitingDate') return 'dates';
  return isWaitingPlayEntry(entry) || entry.type === 'waitingLike' ? 'plays and likes' : 'ratings and hidden songs';
}

/** The changes that add entries and counts to an import's record. They must follow the changes that they describe. */
export function partChanges(past: PastImport, entries: readonly Entry[]): Change[] {
  const groups = [...groupBy(entries, sectionOf).values()].flatMap(inGroups);
  if (groups.length === 0) groups.push([]);
  return groups.map((group, i) => {
    const part = { ...past, part: randomHalfId(), entries: group, added: i === 0 ? past.added : importCounts() };
    return { key: PART_KEY.of(part), value: encodePart(part) };
  });
}

/** Reads the records of a person's imports one part at a time, in the order of their keys. */
export async function* readParts(writer: Writer, profile: Profile): AsyncGenerator<StoredPart> {
  for await (const [key, winners] of winnersByKey(writer, `import/${profilePart(profile)}`)) {
    const part = mergedPart(key, versionsIn(winners).current);
    if (part) yield part;
  }
}

const oldestFirst = (a: PastImport, b: PastImport): number => a.atMs - b.atMs || a.id.localeCompare(b.id);
const addUp = (a: PastImport, b: PastImport): PastImport => ({
  ...(a.files.length > 0 ? a : b),
  added: importCounts((name) => a.added[name] + b.added[name]),
});

function putPart({ imports, changing }: Index, named: PartKey, winners: Winners): void {
  const { profile, id, part } = named;
  const { current, rewrites } = versionsIn(winners);
  const [newest] = current;
  setWithin(imports, `${id} ${profile}`, part, newest && { ...newest.header, added: newest.added, profile, id });

  const key = PART_KEY.of(named);
  const isWaiting = newest?.isWaiting ?? false;
  const origins = current.map(({ operation }) => operation.origin);
  const contested = rewrites.flatMap((one) => (one === newest ? [] : one.operation.origin)).sort();
  const mayChange = isWaiting || contested.length > 0;
  setOrDelete(changing, key, mayChange ? { key, profile, isWaiting, origins, contested } : undefined);
}

export const pastImports = defineKind({
  registers: {
    import: defineRegister<Index, PartKey>({
      parts: PART_KEY.parse,
      move: moveImport,
      put: putPart,
    }),
  },
  empty: (): Index => ({ imports: new Map(), changing: new Map() }),
  actions: (writer, index) => ({
    /** For the code that compares these records with the registers of other kinds, and changes both together. */
    writer,

    /** Everybody's imports, the newest first. */
    all: (): PastImport[] =>
      Array.from(index().imports.values(), (parts) => [...parts.values()].reduce(addUp)).sort((a, b) =>
        oldestFirst(b, a),
      ),

    has: ({ profile, id, part }: PartKey): boolean => index().imports.get(`${id} ${profile}`)?.has(part) ?? false,

    changing: (): ChangingPart[] => [...index().changing.values()],

    /** Importing, undoing and resolving take turns, since each works from a snapshot of the person's plays. */
    inTurn: <T>(profile: Profile, work: () => Promise<T>): Promise<T> => writer.inTurn(`import ${profile}`, work),

    /** Reads one part. `overruled` has the entries that this computer resolved in it, but that no longer count. */
    async read(key: string): Promise<{ current?: CurrentPart; overruled?: StoredPart }> {
      const { current, rewrites } = versionsIn(await winnersUnder(writer, key));
      const merged = mergedPart(key, current);

      const ownRewrites = rewrites.filter((one) => one !== current[0] && one.operation.origin === writer.self);
      const own = mergedPart(key, ownRewrites);
      const entries = overruledEntries(own?.entries ?? [], merged?.entries ?? []);

      return {
        ...(merged && { current: { ...merged, rank: rankOf(current[0] as PartVersion) } }),
        ...(own && (entries.length > 0 || !merged) && { overruled: { ...own, entries } }),
      };
    },

    /** Reads the records of a person's imports, the oldest first. */
    async partsOf(profile: Profile): Promise<StoredPart[]> {
      const parts: StoredPart[] = [];
      for await (const part of readParts(writer, profile)) parts.push(part);
      return parts.sort(oldestFirst);
    },
  }),
});
