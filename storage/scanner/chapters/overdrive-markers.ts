// Reads the chapters of a library loan from OverDrive. They are XML in an ID3v2 text frame:
// <Markers><Marker><Name>Chapter 1</Name><Time>0:00.000</Time></Marker>…</Markers>
import sax from 'sax';
import type { TagText } from '../tags/id3v2-texts.ts';

const FRAME = /^TXXX?:OverDrive MediaMarkers$/i;

export interface Marker {
  readonly name: string;
  readonly time: string;
}

/** The parser is lenient, because names may have a bare ampersand. It gives the names of elements in upper case. */
export function overDriveMarkers(texts: readonly TagText[]): Marker[] {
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
    else fields.set(name, text.trim());
  };

  parser.write(xml);
  return markers;
}
