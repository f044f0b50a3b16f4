// Declares a line of a backup file: a JSON object whose `type` says which fields it has.
import { TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';

export interface LineFormat<Line> {
  /** Checks a line of a file, and drops the fields of a newer version. @throws PeerError BAD_FILE */
  readonly decode: (line: Readonly<Record<string, unknown>>) => Line;
}

type OptionalNames<T> = { [Name in keyof T]: undefined extends T[Name] ? Name : never }[keyof T];

/** JSON leaves out what is undefined, so an export may leave those fields out too. */
export type Line<Type extends string, T> = Readonly<
  { type: Type } & Omit<T, OptionalNames<T>> & Partial<Pick<T, OptionalNames<T>>>
>;

/** A line is written as the JSON of its type, so its fields need codecs that write a value as it is. */
export function defineLine<const Type extends string, T extends object>(
  type: Type,
  fields: codec.FieldCodecs<T>,
): LineFormat<Line<Type, T>> {
  const object = codec.object(fields);
  return { decode: (line) => codec.failingAs('BAD_FILE', () => ({ type, ...object.decode(line) })) };
}

export const tagField = codec.text(TAG_CHARACTERS_MAX);

/** A name that is made from several tags, such as a list of artists, can be longer than a tag. */
export const labelOf = (name: string): string => name.slice(0, TAG_CHARACTERS_MAX).toWellFormed();

export const labelField = codec.checked((wire) => labelOf(codec.check.text(wire, Infinity)));

/** What a backup says about a song, so that another library can find it. */
export const SONG_TAG_FIELDS = { artist: labelField, title: labelField, album: labelField, durationMs: codec.count };
