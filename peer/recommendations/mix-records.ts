// Mixes as registers, so that a house sees the same ones on every machine and keeps them when their maker is off.
//
// `holding/mix/<profile>/<number>` ->
//   [edition, kind, about, times, [song 16, …], [song 16 that others are like, …]]
import { checker } from '../../lib/check.ts';
import { decodeTuple, encode } from '../../lib/codec.ts';
import { idToBytes, type SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import { type Profile, profilePart } from '../user-data/base/profile.ts';
import type { Mix } from './mixes.ts';

/** Kinds by their numbers in a record. New ones are appended. */
const KINDS = ['artist', 'forgotten', 'together', 'new', 'genre'] as const;
export const EDITION_CHARACTERS_MAX = 64;

const check = checker('BAD_OPERATION');

export const mixPrefix = (profile: Profile): string => `holding/mix/${profilePart(profile)}/`;
export const mixKey = (profile: Profile, number: number): string => `${mixPrefix(profile)}${number}`;

export const encodeMix = (edition: string, { kind, about, times, songs, like }: Mix): Value =>
  encode([
    edition,
    KINDS.indexOf(kind),
    about.slice(0, TAG_CHARACTERS_MAX),
    times,
    songs.map(idToBytes),
    like.map(idToBytes),
  ]);

/** Undefined for mixes of newer versions. */
export function decodeMix(value: Value): { readonly edition: string; readonly mix: Mix } | undefined {
  const songsIn = (ids: unknown): SongId[] => check.list(ids).map((song) => check.id<SongId>(song));
  try {
    const [edition, kind, about, times, songs, like] = decodeTuple(value, 6);
    const mix = {
      kind: KINDS[check.count(kind)] ?? check.fail('a mix'),
      about: check.text(about, TAG_CHARACTERS_MAX),
      times: check.count(times),
      songs: songsIn(songs),
      like: songsIn(like),
    };
    return { edition: check.text(edition, EDITION_CHARACTERS_MAX), mix };
  } catch {
    return undefined;
  }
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
