// Declares the key of a register: the register's name, followed by named parts, with a slash before each.
import { isHalfId, isId } from '../ids.ts';

export interface KeyPart<T> {
  write(value: T): string;
  /** @returns undefined if the text is no such part */
  read(text: string): T | undefined;
}

export interface KeyFormat<Parts> {
  readonly of: (parts: Parts) => string;
  /** What all keys with these first parts begin with, including the slash after them. */
  readonly prefix: (firstParts: Partial<Parts>) => string;
  /** @returns undefined for a key of another form, which a newer version may know */
  readonly parse: (key: string) => Parts | undefined;
}

export type PartsOf<Of> = Of extends KeyFormat<infer Parts> ? Parts : never;

/** A part that is written as it is. */
export const textPart = <T extends string>(isValid: (text: string) => boolean): KeyPart<T> => ({
  write: (value) => value,
  read: (text) => (isValid(text) ? (text as T) : undefined),
});

export const anyTextPart: KeyPart<string> = textPart(() => true);
export const idPart = <T extends string>(): KeyPart<T> => textPart(isId);
export const halfIdPart = <T extends string>(): KeyPart<T> => textPart(isHalfId);
export const oneOfPart = <T extends string>(values: readonly T[]): KeyPart<T> =>
  textPart((text) => values.includes(text as T));

/** @param register its name, or a fixed beginning such as `holding/sound`
 *  @param ending a fixed last part, which tells this key from others of the same register */
export function defineKey<Parts extends object>(
  register: string,
  parts: { readonly [Name in keyof Parts]: KeyPart<Parts[Name]> },
  { ending }: { readonly ending?: string } = {},
): KeyFormat<Readonly<Parts>> {
  const entries = Object.entries(parts) as [keyof Parts, KeyPart<Parts[keyof Parts]>][];
  const end = ending === undefined ? '' : `/${ending}`;
  return {
    of(values) {
      let key = register;
      for (const [name, part] of entries) key += `/${part.write(values[name])}`;
      return key + end;
    },
    prefix(values) {
      let prefix = `${register}/`;
      for (const [name, part] of entries) {
        const value = values[name];
        if (value === undefined) break;
        prefix += `${part.write(value as Parts[keyof Parts])}/`;
      }
      return prefix;
    },
    parse(key) {
      if (!key.startsWith(register)) return undefined;
      const texts = key.slice(register.length).split('/');
      if (ending !== undefined && texts.pop() !== ending) return undefined;
      if (texts[0] !== '' || texts.length !== entries.length + 1) return undefined;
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
