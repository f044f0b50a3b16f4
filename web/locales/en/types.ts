// English defines which texts exist. Other languages are typed against it.
import type * as first from './first.ts';
import type * as later from './later.ts';

export type FirstTexts = typeof first;
export type LaterTexts = typeof later;
export type Texts = FirstTexts & LaterTexts;

type Optional<T> = T extends readonly unknown[] | ((...args: never[]) => unknown)
  ? T
  : { [K in keyof T]?: Optional<T[K]> };

/** The texts of a partial language. It may leave out any text, but not part of a list. */
export type PartialTexts = Optional<Texts>;
