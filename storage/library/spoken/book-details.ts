// Decides who narrates a book, and which series it belongs to. Taggers made for music have no fields for either, so
// people borrow the composer, artist and movement tags. In music and podcasts those keep their usual meanings.
import { CONTRIBUTORS_MAX } from '../../../lib/limits.ts';
import type { Series } from '../../../lib/music/extended-tags.ts';
import type { FileDetails } from '../../../lib/music/file-details.ts';
import type { Tags } from '../../../lib/music/song.ts';
import { isAudiobookGenre, isPodcastGenre } from '../../../lib/playback/resumable.ts';
import { isVarious } from '../names.ts';
import { wordsOf } from '../search/words.ts';

/** The values of the tags that name a narrator or a series. */
export interface BookTags {
  readonly narrators: readonly string[];
  readonly series: Series | undefined;
  readonly impliedSeries: Series | undefined;
}

const NARRATOR = 'narrator';
const READ_BY = /^(?:(?:read|narrated) by|narrators?:|gelesen von|(?:leído|narrado) por|lu par) +/i;
const BETWEEN_NAMES = /, +| +(?:&|and) +/;

/** "Nell Ash, Rob Birch" are two people, while "Ash, Nell" is one. */
function peopleIn(credit: string): string[] {
  const text = credit.replace(READ_BY, '');
  const parts = text.split(BETWEEN_NAMES);
  return parts.every((part) => part.includes(' ')) ? parts : [text];
}

/** Whether one credit contains the other, as "Quill, Ona" and "Ona Quill & Bo Tamm" both do for "Ona Quill". */
function overlap(a: string, b: string): boolean {
  const [shorter = [], longer = []] = [a, b].map((text) => wordsOf(text).words).sort((x, y) => x.length - y.length);
  return shorter.every((word) => longer.includes(word));
}

function borrowedNarrators(
  { artist, albumArtist }: Tags,
  { composers, artists, guessed }: FileDetails,
): readonly string[] {
  const areBothTagged = !guessed.includes('artist') && !guessed.includes('albumArtist');
  const isArtistNarrator = areBothTagged && !isVarious(albumArtist) && !overlap(artist, albumArtist);
  if (!isArtistNarrator) return composers;

  // Those who tag the narrator as the artist often tag the author as the composer.
  const others = composers.filter((name) => !overlap(name, albumArtist));
  if (others.length > 0) return others;
  return artists.length > 0 ? artists : [artist];
}

/** The book tags that a description still has, for when an edit of the genre turns music into a book or back. */
function announcedTags({ contributors, series, impliedSeries, movements: [movement] }: FileDetails): BookTags {
  return {
    narrators: contributors.filter(({ role }) => role === NARRATOR).map(({ name }) => name),
    series: series ?? (movement && { name: movement.name, part: String(movement.number || '') }),
    impliedSeries,
  };
}

export const isBook = ({ genre }: Tags): boolean => genre.some(isAudiobookGenre) && !genre.some(isPodcastGenre);

/** A file's details with its narrators and series if it is a book, and without them if it isn't. */
export function withBookDetails(tags: Tags, details: FileDetails, read = announcedTags): FileDetails {
  const others = details.contributors.filter(({ role }) => role !== NARRATOR);
  if (!isBook(tags)) {
    if (!details.series && !details.impliedSeries && others.length === details.contributors.length) return details;
    const { series: _, impliedSeries: __, ...rest } = details;
    return { ...rest, contributors: others };
  }

  const { narrators, series, impliedSeries } = read(details);
  const names = new Set((narrators.length > 0 ? narrators : borrowedNarrators(tags, details)).flatMap(peopleIn));
  const contributors = [...Array.from(names, (name) => ({ role: NARRATOR, name })), ...others];
  return {
    ...details,
    contributors: contributors.slice(0, CONTRIBUTORS_MAX),
    ...(series ? { series } : impliedSeries && { impliedSeries }),
  };
}
