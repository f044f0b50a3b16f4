// Declares the key of a register: the register's name, followed by named parts, with a slash before each.
import { isHalfId, isId } from '../ids.ts';

export interface KeyPart<T> {
  write(value: T): string;
  /** @returns undefined if the text is no such part */
  read(text: string): T | undefined;
}

export interface KeyFormat<Parts> {
  readonly of: (parts: Parts) => string;
  /** @returns undefined for a key of another form, which a newer version may know */
  readonly parse: (key: string) => Parts | undefined;
}

export type PartsOf<Of> = Of extends KeyFormat<infer Parts> ? Parts : never;

/** A part that is written as it is. */
export const textPart = <T extends string>(isValid: (text: string) => boolean): KeyPart<T> => ({
  write: (value) => value,
  read: (text) => (isValid(text) ? (text as T) : undefined),
});

export const idPart = <T extends string>(): KeyPart<T> => textPart(isId);
export const halfIdPart = <T extends string>(): KeyPart<T> => textPart(isHalfId);
export const oneOfPart = <T extends string>(values: readonly T[]): KeyPart<T> =>
  textPart((text) => values.includes(text as T));

export function defineKey<Parts extends object>(
  register: string,
  parts: { readonly [Name in keyof Parts]: KeyPart<Parts[Name]> },
): KeyFormat<Readonly<Parts>> {
  const entries = Object.entries(parts) as [keyof Parts, KeyPart<Parts[keyof Parts]>][];
  return {
    of: (values) => [register, ...entries.map(([name, part]) => part.write(values[name]))].join('/'),
    parse(key) {
      const texts = key.split('/');
      if (texts[0] !== register || texts.length !== entries.length + 1) return undefined;
      const values = {} as Parts;
      let position = 1;
      for (const [name, part] of entries) {
        const value = part.read(texts[position++] as string);
        if (value === undefined) return undefined;
        values[name] = value;
      }
      return values;
    },
  };
}
