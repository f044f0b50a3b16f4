// Makes people's text safe to print on one line of a terminal.

/** Controls, line and paragraph separators, and marks that turn the writing direction of the text behind them. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/gu;

export const printable = (text: string): string => text.replace(UNPRINTABLE, ' ');
