// Reads the chapters of a Matroska or WebM file.
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { ID, type Segment } from '../formats/matroska.ts';

const NANOSECONDS_PER_MS = 1e6;

/** A file may have several editions of its chapters. Those that are nested in a chapter play as part of it. */
export function matroskaChapters({ metadata }: Segment): Chapter[] {
  const editions = metadata.first(ID.chapters).all(ID.editionEntry);
  const edition = editions.find((one) => one.integer(ID.editionFlagDefault) === 1) ?? editions[0];

  return (edition?.all(ID.chapterAtom) ?? [])
    .filter((atom) => atom.integer(ID.chapterFlagHidden) !== 1 && atom.integer(ID.chapterFlagEnabled) !== 0)
    .map((atom) => ({
      startMs: (atom.integer(ID.chapterTimeStart) ?? 0) / NANOSECONDS_PER_MS,
      title: atom.first(ID.chapterDisplay).text(ID.chapString),
    }));
}
