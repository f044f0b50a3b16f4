/** Surrounds the parts of a text that are shown in bold. */
export const STRONG = '\u0001';

export const strong = (text: string): string => STRONG + text + STRONG;
