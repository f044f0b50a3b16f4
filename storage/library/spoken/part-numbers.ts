// The number of a part in the name of a book or of one of its files: "The Weir (Part 1 of 2)", "Dome, Pt. II".
// Music doesn't use this, because "Hits, Part 2" is an album of its own.
const WORDS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const ROMAN = ['i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix', 'x'];

const WORD_FOR_PART = '(?:part|pt\\.?|teil|partie|parte|deel|del|часть)';
const NUMBER = `[ #._-]?(\\d{1,3})|[ _-](${[...WORDS, ...ROMAN].join('|')})`;
const TOTAL = '(?: ?(?:of|von|de|sur|van|av|из|/) ?\\d{1,3})?';
const PARTS = [
  new RegExp(`(?<![\\p{L}\\p{N}])${WORD_FOR_PART}(?:${NUMBER})${TOTAL}(?![\\p{L}\\p{N}])`, 'iu'),
  /(?<![\p{L}\p{N}])(\d{1,3}) ?(?:of|von|\/) ?\d{1,3}(?=[)\]]?$)/iu,
];

/** The brackets and punctuation that stood around a part's number. */
const LEFTOVERS = /^[\s,:;.–—-]+|\s*(?:\(\s*\)|\[\s*\])|(?<![\s,:;–—-])[\s,:;–—-]+$/g;

export interface SplitPart {
  /** The name without the part, unless nothing else is left of it. */
  readonly name: string;
  /** 0 if the name has none. */
  readonly part: number;
}

export function splitPart(name: string): SplitPart {
  const pattern = PARTS.find((each) => each.test(name));
  if (!pattern) return { name, part: 0 };

  const [, digits, word = ''] = pattern.exec(name) ?? [];
  const spelled = Math.max(WORDS.indexOf(word.toLowerCase()), ROMAN.indexOf(word.toLowerCase())) + 1;
  const rest = name.replace(pattern, '').replace(LEFTOVERS, '').trim();
  return { name: rest || name, part: Number(digits ?? spelled) };
}
