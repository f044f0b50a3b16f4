// Joins the releases (pairs of an artist and an album name) that are one album. Exports name each song's artist, so a
// compilation arrives as many releases.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { namesIn } from '../../user-data/playlists/files/artist-names.ts';
import { nameInIds } from '../../user-data/playlists/files/match-name.ts';
import { isLiveAlbum } from '../../../lib/music/title-notes.ts';
import { byText, type Release } from './releases.ts';

/** An album name needs this many artists to count as a compilation. */
const ARTISTS_MIN = 3;
/** Shorter names, such as "Freedom" or "Let Go", are often shared by chance. */
const LETTERS_MIN = 10;
const WORDS_MIN = 3;
/** Releases that repeat more of each other's titles are covers, or recordings of one classical work. */
const DISTINCT_TITLES_MIN = 0.75;

const COMMON_WORDS = [
  '\\d+(?:th)?|i+|a|all|and|of|the|de|lo|album|ep|vol|volume|series|songs|singles?|sessions?|recordings|remixes|demos?',
  'greatest|super|hits|very|best|essentials?|definitive|ultimate|complete|gold|platinum|collection|anthology|classics',
  'century|masters|millennium|early|years|b|sides|rarities|love|merry|christmas|acoustic|original|soundtrack',
  'spotify|itunes|bbc|peel|unknown|untitled|self|titled|number|ones|grandes|exitos|mejor',
];
const COMMON_WORD = new RegExp(`^(?:${COMMON_WORDS.join('|')})$`);

/** Whether unrelated albums are unlikely to share this name, unlike "Greatest Hits". */
function isDistinctive(album: string): boolean {
  const words = (album.match(/[\p{Letter}\p{Mark}\p{Number}]+/gu) ?? []).map(nameInIds);
  if (isLiveAlbum(album) || words.every((word) => COMMON_WORD.test(word))) return false;
  return words.length >= WORDS_MIN || (words.length > 1 && words.join('').length >= LETTERS_MIN);
}

function isCompilation(namesakes: readonly Release[]): boolean {
  const album = namesakes[0]?.album ?? '';
  if (!isDistinctive(album)) return false;
  const songs = new Map(namesakes.flatMap((release) => [...release.songs]));
  const titles = groupBy(songs.values(), ({ title }) => nameInIds(title));
  const titleTracks = titles.get(nameInIds(album)) ?? [];
  return titleTracks.length < 2 && titles.size > DISTINCT_TITLES_MIN * songs.size;
}

/** Without an album, "A, B" and "A & B" are one artist, and "A" is another. */
const artistOf = ({ album, artist, artistKey }: Release): string =>
  (album === '' && namesIn(artist).join()) || artistKey;

export function groupByAlbum(releases: Iterable<Release>): Release[][] {
  const sorted = [...releases].sort((a, b) => byText(a.id, b.id));
  return [...groupBy(sorted, ({ album }) => nameInIds(album)).values()].flatMap((namesakes) => {
    const byArtist = [...groupBy(namesakes, artistOf).values()];
    return byArtist.length >= ARTISTS_MIN && isCompilation(namesakes) ? [namesakes] : byArtist;
  });
}
