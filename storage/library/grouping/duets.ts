// Finds the artist of an album on which some songs are duets. One credit can't tell "Kit Moss & Una Vale" from
// "Simon & Garfunkel", so a name is only taken apart when the album's other songs show who the artist is.
import { mostUsed, tally } from '../../../lib/music/most-used.ts';
import { plainName } from '../../../lib/music/names.ts';
import type { Credit } from '../table/shared-tags.ts';

/** One song's evidence of who the album's artist is. */
export interface AlbumVote {
  /** The album artist that a song has so far. */
  readonly credit: Credit;
  readonly namesAlbumArtist: boolean;
}

const BETWEEN_PARTNERS = /\s*[,;/]\s*|\s+(?:[&+×x]|and|with|vs\.?)\s+/gi;
/** Bounds the work for a credit that lists a whole orchestra. */
const PARTNERS_MAX = 8;

/** The possible first artists in a name, shortest first: "Earth", "Earth, Wind" and "Earth, Wind & Fire". */
function leadsIn({ credit: { text }, namesAlbumArtist }: AlbumVote): string[] {
  const joints = namesAlbumArtist ? [] : [...text.matchAll(BETWEEN_PARTNERS)].slice(0, PARTNERS_MAX);
  return [...joints.map(({ index }) => text.slice(0, index)), text].filter((name) => name !== '');
}

/** The plain names of everyone who may take part in a song. */
export function partnersIn(song: AlbumVote): string[] {
  const parts = song.namesAlbumArtist ? [] : song.credit.text.split(BETWEEN_PARTNERS, PARTNERS_MAX);
  return [...new Set([...leadsIn(song), ...parts].map(plainName))].filter((name) => name !== '');
}

/** The spelling of the artist that most songs use. If any songs name an album artist, only those count. */
export function nameOf(songs: readonly AlbumVote[]): Credit {
  const counts = new Map<string, number>();
  const named = songs.filter(({ namesAlbumArtist }) => namesAlbumArtist);
  for (const { credit } of named.length > 0 ? named : songs) tally(counts, [credit.text, ...credit.names].join('\0'));

  const [text = '', ...names] = mostUsed(counts).split('\0');
  const [ids] = songs
    .flatMap(({ credit }) => (credit.text === text && credit.ids?.length === names.length ? credit.ids.join() : []))
    .sort();
  return { text, names, ids: ids?.split(',') };
}

/** The artist who takes part in more than half of the songs, alone or in duets. */
export function hostOf(songs: readonly AlbumVote[]): Credit | undefined {
  const counts = new Map<string, number>();
  for (const name of songs.flatMap(partnersIn)) tally(counts, name);

  // Of names with equal counts the longest wins, so that "Simon" never stands for "Simon & Garfunkel".
  const candidates = [...counts]
    .filter(([, count]) => 2 * count > songs.length)
    .sort(([a, ofA], [b, ofB]) => ofB - ofA || b.length - a.length || (a < b ? -1 : 1));

  for (const [host] of candidates) {
    const solos = songs.filter(({ credit }) => plainName(credit.text) === host);
    if (solos.length > 0) return nameOf(solos);

    // Without a solo, a single word may be the surname in "Bach, Johann Christian".
    const spellings = new Map<string, number>();
    for (const lead of songs.flatMap(leadsIn))
      if (plainName(lead) === host && lead.includes(' ')) tally(spellings, lead);
    const text = mostUsed(spellings);
    if (text !== '') return { text, names: [text] };
  }
  return undefined;
}
