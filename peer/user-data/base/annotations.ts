// Implements a kind that holds one value for each person and song, album or artist, as bookmarks do. Last write wins,
// including removals. A thing may have values under several of its ids (see stored-ids.ts), and the newest one counts.
// In a kind whose values carry a stamp, the greatest stamp counts as the newest.
import type { Lamport } from '../../../lib/lamport.ts';
import { compareStamps } from '../../../lib/protocol/operation.ts';
import type { KeyFormat } from '../../../lib/records/keys.ts';
import type { ValueFormat } from '../../../lib/records/values.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { defineRegister, type Kind, type UsesStoredIds } from './kind.ts';
import { newest, readable, setWithin, type Winners } from './merge.ts';
import { unchanged } from './move.ts';
import type { NamedProfile, Profile } from './profile.ts';
import type { ThingIds } from './stored-ids.ts';
import type { Writer } from './writer.ts';

export interface Annotation<Id, Fields> {
  /** The song, album or artist. */
  readonly id: Id;
  readonly fields: Fields;
  readonly lamport: Lamport;
  /** 0 in a kind without stamps. */
  readonly stamp: number;
  /** Only a kind with stamps remembers what was removed. */
  readonly isRemoved: boolean;
}

/** By person, and by the id that each is stored under. */
type AllAnnotations<Id, Fields> = Map<Profile, Map<string, Annotation<Id, Fields>>>;

interface AnnotationsOptions<Id, Fields> {
  readonly turnOf: (profile: Profile) => string;
  readonly keyOf: (profile: Profile, id: string) => string;
  readonly value: ValueFormat<Fields>;
  readonly writer: Writer;
  readonly all: () => AllAnnotations<Id, Fields>;
  readonly ids: ThingIds;
}

const latestFirst = (a: Annotation<string, unknown>, b: Annotation<string, unknown>): number =>
  b.stamp - a.stamp || b.lamport - a.lamport || (a.id < b.id ? -1 : 1);

const isKept = ({ isRemoved }: Annotation<string, unknown>): boolean => !isRemoved;

class Annotations<Id extends string, Fields extends object> {
  readonly #options: AnnotationsOptions<Id, Fields>;

  constructor(options: AnnotationsOptions<Id, Fields>) {
    this.#options = options;
  }

  /** @param id any id of the thing */
  get(profile: Profile, id: Id): Fields | undefined {
    return this.#stored(profile, id).find(isKept)?.fields;
  }

  /** The value with the greatest stamp that any computer holds, even if the annotation has been removed. */
  greatest(profile: Profile, id: Id): Annotation<Id, Fields> | undefined {
    const stored = this.#stored(profile, id);
    return stored[0]?.isRemoved && stored.some(isKept) ? { ...stored[0], isRemoved: false } : stored[0];
  }

  /** A person's annotations, the latest first. Each thing is listed once, under the id that the library shows. */
  of(profile: Profile): readonly Annotation<Id, Fields>[] {
    const { all, ids } = this.#options;
    const listed = new Map<Id, Annotation<Id, Fields>>();
    for (const annotation of [...(all().get(profile)?.values() ?? [])].filter(isKept).sort(latestFirst)) {
      const id = ids.shown(annotation.id) as Id;
      if (!listed.has(id)) listed.set(id, id === annotation.id ? annotation : { ...annotation, id });
    }
    return [...listed.values()];
  }

  /** Replaces a person's annotation of a thing, under whichever ids it is stored.
   *  @param change gets the current fields once the catalog has settled, and returns null to remove the annotation */
  write(who: NamedProfile, id: Id, change: (before: Fields | undefined) => Fields | null): Promise<Acknowledgement> {
    return this.update(who, () => this.changesFor(who.profile, id, change));
  }

  /** Writes the changes that `plan` returns as one batch, after the person's earlier writes are shown. */
  update(who: NamedProfile, plan: () => Promise<readonly Change[]>): Promise<Acknowledgement> {
    const { turnOf, writer } = this.#options;
    return writer.inTurn(turnOf(who.profile), async () => {
      await writer.settledRecordings();
      const changes = await plan();
      const addsAny = changes.some(({ value }) => value !== null);
      return writer.write([...(addsAny ? writer.introduce(who) : []), ...changes]);
    });
  }

  /** The changes that `write` would make, for use in `update`. */
  async changesFor(profile: Profile, id: Id, change: (before: Fields | undefined) => Fields | null): Promise<Change[]> {
    const { keyOf, value, ids } = this.#options;
    const newId = await ids.toStore(id);
    const stored = this.#stored(profile, id).filter(isKept);
    const fields = change(stored[0]?.fields);
    const replaced = stored.filter((annotation) => annotation.id !== newId);

    // Removals go first. Otherwise two computers that each move an annotation to another id could erase both.
    return [
      ...replaced.map((annotation) => ({ key: keyOf(profile, annotation.id), value: null })),
      { key: keyOf(profile, newId), value: fields && value.encode(fields) },
    ];
  }

  /** The annotations under all ids of a thing, starting with the one that counts. */
  #stored(profile: Profile, id: Id): readonly Annotation<Id, Fields>[] {
    const own = this.#options.all().get(profile);
    if (own === undefined) return [];
    const stored: Annotation<Id, Fields>[] = [];
    for (const each of this.#options.ids.all(id)) {
      const annotation = own.get(each);
      if (annotation) stored.push(annotation);
    }
    return stored.length > 1 ? stored.sort(latestFirst) : stored;
  }
}

interface Formats<About, Parts, Fields> {
  readonly register: string;
  /** The part of the key that names the song, album or artist. The only other part is `profile`. */
  readonly about: About;
  readonly key: KeyFormat<Parts>;
  /** A move to another network copies the value as it is, so it must name no person and no playlist. */
  readonly value: ValueFormat<Fields>;
  readonly stampOf?: ((fields: Fields) => number) | undefined;
  /** Its writes take turns with all others that name this. Default: with the same person's in this register. */
  readonly turn?: string;
  /** Relates the ids of a thing in another way than stored-ids.ts does for most kinds. */
  readonly idsOf?: (writer: Writer) => ThingIds;
}

/** Merges what the computers have written under one key. */
function merged<Id extends string, Fields>(
  id: Id,
  winners: Winners,
  { value, stampOf }: Pick<Formats<string, unknown, Fields>, 'stampOf' | 'value'>,
): Annotation<Id, Fields> | undefined {
  const latest = newest(winners, value.decode);
  if (!stampOf) return latest && { id, fields: latest.record, lamport: latest.lamport, stamp: 0, isRemoved: false };

  const all = winners
    .toSorted((a, b) => compareStamps(b, a))
    .flatMap(({ value: written, lamport }) => {
      const fields = written === null ? undefined : readable(written, value.decode);
      return fields ? [{ id, fields, lamport, stamp: stampOf(fields), isRemoved: latest === undefined }] : [];
    });
  return all.toSorted((a, b) => b.stamp - a.stamp)[0];
}

export function defineAnnotations<
  About extends string,
  Parts extends { readonly profile: Profile } & Readonly<Record<About, string>>,
  Fields extends object,
  Actions,
>(
  { register, about, key, value, stampOf, turn, idsOf }: Formats<About, Parts, Fields>,
  actions: (annotations: Annotations<Parts[About], Fields>, writer: Writer) => Actions,
): Kind<AllAnnotations<Parts[About], Fields>, Actions> & UsesStoredIds {
  const keyOf = (profile: Profile, id: string): string => key.of({ profile, [about]: id } as Parts);
  const turnOf = (profile: Profile): string => turn ?? `${register} ${profile}`;
  return {
    usesStoredIds: true,
    registers: {
      [register]: defineRegister<AllAnnotations<Parts[About], Fields>, Parts>({
        parts: key.parse,
        move: unchanged,
        put: (all, parts, winners) => {
          const id = parts[about];
          setWithin(all, parts.profile, id, merged(id, winners, { value, stampOf }));
        },
      }),
    },
    empty: () => new Map(),
    actions: (writer, all, ids) =>
      actions(new Annotations({ turnOf, keyOf, value, writer, all, ids: idsOf?.(writer) ?? ids }), writer),
  };
}
