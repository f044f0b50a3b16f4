// Reads the playlists of Windows Media Player (WPL) and Zune (ZPL): XML with a <media src="…"> for each song. ZPL also
// has the song's tags as attributes.
import { Entries, type Listing } from './entries.ts';
import { attributesIn, xmlParts } from './xml-parts.ts';

export function readWpl(text: string): Listing {
  const entries = new Entries();
  let name = '';
  let isTitle = false;
  for (const part of xmlParts(text)) {
    if (part.kind === 'text') {
      if (isTitle) name += part.text;
      continue;
    }
    isTitle = part.kind === 'open' && part.name === 'title' && name === '';
    if (part.kind !== 'open' || part.name !== 'media') continue;
    const attributes = attributesIn(part.tag);
    const value = (attribute: string): string => attributes.get(attribute) ?? '';
    entries.add({
      locations: value('src').trim() === '' ? [] : [value('src')],
      title: value('tracktitle'),
      artist: value('trackartist') || value('albumartist'),
      album: value('albumtitle'),
      durationMs: Number.parseInt(value('duration'), 10) || 0,
    });
  }
  return { name, entries };
}
