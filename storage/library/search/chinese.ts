// Makes traditional and simplified characters find each other, with OpenCC's table. Ids don't depend on this.
// @ts-expect-error The package has no types for its tables.
import table from 'opencc-js/dict/TSCharacters';

const HAN = /\p{sc=Han}/gu;

let forms: ReadonlyMap<string, string> | undefined;

function simplest(character: string): string {
  forms ??= new Map((table as string).split('|').map((pair) => pair.split(' ') as [string, string]));
  // A few simplified characters are also the traditional form of another.
  const simpler = forms.get(character) ?? character;
  return forms.get(simpler) ?? simpler;
}

export const simplified = (text: string): string => text.replace(HAN, simplest);
