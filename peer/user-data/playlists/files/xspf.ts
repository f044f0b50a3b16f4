// Reads XSPF (https://xspf.org/spec), an XML file with a <track> for each song.
import { Entries, type Listing } from './entries.ts';
import { xmlParts } from './xml-parts.ts';

const FIELDS = new Set(['location', 'title', 'creator', 'album', 'tracknum', 'duration']);

export function readXspf(text: string): Listing {
  const entries = new Entries();
  let name = '';
  /** Texts of the track that is being read, by the names of their tags. */
  let track: Map<string, string[]> | undefined;
  let field: string | undefined;
  let value = '';
  /** Whether the reader is inside an <extension>. Programs keep their own data there, under any names. */
  let isExtension = false;
  for (const part of xmlParts(text)) {
    if (part.kind === 'text') {
      if (field !== undefined) value += part.text;
      continue;
    }
    const isOpen = part.kind === 'open';
    if (part.name === 'extension') isExtension = isOpen;
    if (isExtension) continue;
    if (part.name === 'track') {
      if (track !== undefined) entries.add(entryOf(track));
      track = isOpen ? new Map() : undefined;
    } else if (isOpen && FIELDS.has(part.name)) {
      field = part.name;
      value = '';
    } else if (field === part.name) {
      if (track === undefined) name ||= field === 'title' ? value : '';
      else if (!track.get(field)?.push(value)) track.set(field, [value]);
      field = undefined;
    }
  }
  return { name, entries };
}

function entryOf(track: ReadonlyMap<string, readonly string[]>) {
  const first = (field: string): string => track.get(field)?.[0] ?? '';
  return {
    locations: (track.get('location') ?? []).filter((location) => location.trim() !== ''),
    title: first('title'),
    artist: first('creator'),
    album: first('album'),
    track: Number.parseInt(first('tracknum'), 10) || 0,
    durationMs: Number.parseInt(first('duration'), 10) || 0,
  };
}
