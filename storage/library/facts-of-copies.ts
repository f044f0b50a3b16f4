// Copies of one file may lie in different folders, of which only some name its series or hold a cover file. A single
// description stands for all of them, so it takes these facts from the others, whatever their order.
import type { FileDescription } from '../../lib/music/song.ts';

const leastOf = <T>(values: readonly T[]): T | undefined =>
  values.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))[0];

/** @param all may include descriptions of other files, which are ignored */
export function withFactsOfCopies(file: FileDescription, all: readonly FileDescription[]): FileDescription {
  const copies = all.filter((each) => each.file === file.file).map(({ details }) => details);
  const impliedSeries = leastOf(copies.flatMap((copy) => copy.impliedSeries ?? []));
  const unusedCover = leastOf(copies.flatMap((copy) => copy.unusedCover ?? []));
  if (!impliedSeries && !unusedCover) return file;

  return {
    ...file,
    details: { ...file.details, ...(impliedSeries && { impliedSeries }), ...(unusedCover && { unusedCover }) },
  };
}
