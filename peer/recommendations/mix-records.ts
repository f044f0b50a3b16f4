// Stores mixes as replicated registers, so that a house sees the same ones on every machine, and keeps them when the
// machine that made them is offline.
import type { SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import * as codec from '../../lib/records/codecs.ts';
import { anyTextPart, defineKey } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import { profileInKey } from '../user-data/base/profile.ts';
import type { Mix } from './mixes.ts';

/** Kinds by their numbers in a record. New ones are appended. */
const KINDS = ['artist', 'forgotten', 'together', 'new', 'genre'] as const;
export const EDITION_CHARACTERS_MAX = 64;

export const MIX_KEY = defineKey('holding/mix', { profile: profileInKey, number: anyTextPart });

/** A name that is longer than a tag is shortened when it is written. */
const aboutField: codec.Codec<string> = {
  ...codec.text(TAG_CHARACTERS_MAX),
  encode: (about) => about.slice(0, TAG_CHARACTERS_MAX),
};
const songsField: codec.Codec<readonly SongId[]> = codec.list(codec.binaryId<SongId>());

/** A Mix, and the edition that it belongs to, which names the day and the person's history settings. */
export const MIX = defineValue({
  edition: codec.text(EDITION_CHARACTERS_MAX),
  kind: codec.indexIn(KINDS),
  about: aboutField,
  times: codec.count,
  songs: songsField,
  like: songsField,
});

/** Undefined for mixes of newer versions. */
export function decodeMix(value: Value): { readonly edition: string; readonly mix: Mix } | undefined {
  try {
    const { edition, ...mix } = MIX.decode(value);
    return { edition, mix };
  } catch {
    return undefined;
  }
}

export interface MixesOfEdition {
  readonly edition: string;
  readonly mixes: readonly Mix[];
}

/** Every edition of which some mixes are left. @param operations all registers of one person's mixes */
export function editionsIn(operations: readonly Operation[]): MixesOfEdition[] {
  const editions = new Set(operations.flatMap(({ value }) => (value && decodeMix(value)?.edition) ?? []));
  return Array.from(editions, (edition) => ({ edition, mixes: mixesOf(edition, operations) ?? [] }));
}

/** The mixes of one edition. Two machines may have made some at once: the latest ones count, and none of the others.
 *  @param operations all registers of one person's mixes
 *  @returns undefined if nobody made any */
export function mixesOf(edition: string, operations: readonly Operation[]): readonly Mix[] | undefined {
  const makers = new Map<Operation['origin'], { readonly mixes: Mix[]; latest: number }>();
  for (const { origin, value, lamport } of operations) {
    const read = value && decodeMix(value);
    if (!read || read.edition !== edition) continue;
    const maker = makers.get(origin) ?? { mixes: [], latest: 0 };
    maker.mixes.push(read.mix);
    maker.latest = Math.max(maker.latest, lamport);
    makers.set(origin, maker);
  }
  const [newest] = [...makers].sort((a, b) => b[1].latest - a[1].latest || (a[0] < b[0] ? -1 : 1));
  return newest?.[1].mixes;
}
