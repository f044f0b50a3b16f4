// Reads the chapters of a library loan from OverDrive. They are XML in an ID3v2 text frame:
// <Markers><Marker><Name>Chapter 1</Name><Time>0:00.000</Time></Marker>…</Markers>
import sax from 'sax';
import { keyOf } from '../../../lib/music/fold.ts';
import type { TagText } from '../tags/id3v2-texts.ts';

const FRAME = /^TXXX?:OverDrive MediaMarkers$/i;

export interface Marker {
  /** With its indentation. */
  readonly name: string;
  readonly time: string;
}

/** Matches the ends of "Chapter 1 (05:58)" and "Chapter 1, continued", but not that of "The Year (1947)". */
const INNER_SUFFIX = /\(\d+(?::\d\d){1,2}\)$|[([]?\b(?:continued|cont'd|cont\.)[)\]]?$/i;

const chapterNameOf = ({ name }: Marker): string => keyOf(name.trim().replace(INNER_SUFFIX, ''));

/** Whether a marker only stands for a place inside the chapter before it. Real chapters may be indented too, below the
 *  part of the book that they are in, and a title may be "John (3:16)", so one sign alone isn't enough. */
function isInsideChapter(marker: Marker, before: Marker): boolean {
  const hasSuffix = INNER_SUFFIX.test(marker.name.trim());
  const isIndented = /^\s/.test(marker.name);
  const name = chapterNameOf(marker);
  const isRepeated = name === chapterNameOf(before);
  return hasSuffix ? isRepeated || name === '' || (isIndented && /\)\s*$/.test(marker.name)) : isRepeated && isIndented;
}

/** The markers that start chapters. The first always counts, because a file may begin inside a chapter. */
export function overDriveChapterMarkers(texts: readonly TagText[]): Marker[] {
  const markers = markersIn(texts);
  const chapters: Marker[] = [];
  for (const marker of markers) {
    const before = chapters.at(-1);
    if (!before || !isInsideChapter(marker, before)) chapters.push(marker);
  }

  // A file with a single chapter keeps its markers, because only a file with chapters may be a whole book.
  return chapters.length > 1 ? chapters : markers;
}

/** The parser is lenient, because names may have a bare ampersand. It gives the names of elements in upper case. */
function markersIn(texts: readonly TagText[]): Marker[] {
  const xml = texts.find(({ id }) => FRAME.test(id))?.value;
  if (!xml) return [];

  const markers: Marker[] = [];
  const fields = new Map<string, string>();
  let text = '';

  const parser = sax.parser(false);
  parser.ontext = parser.oncdata = (more) => void (text += more);
  parser.onopentag = ({ name }) => {
    if (name === 'MARKER') fields.clear();
    text = '';
  };
  parser.onclosetag = (name) => {
    const time = fields.get('TIME');
    if (name === 'MARKER' && time) markers.push({ name: fields.get('NAME') ?? '', time });
    else fields.set(name, name === 'NAME' ? text : text.trim());
  };

  parser.write(xml);
  return markers;
}
