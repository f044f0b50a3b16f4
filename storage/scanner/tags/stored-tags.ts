// Completes a reading that the parser gave up on with what an earlier reading of the same bytes has stored. Otherwise
// an update of the parser could empty a song's tags, and take it out of its album.
import { GUESSABLE, type FileDetails, type Guessable } from '../../../lib/music/file-details.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';

/**
 * These details don't come from the tags, or name something that has to be read from the file whenever it is shown.
 * The new reading alone decides them, so a cover that is out of reach gives way to a picture beside the file.
 */
const NEVER_KEPT: ReadonlySet<string> = new Set<keyof FileDetails>([
  'artistPicture',
  'cover',
  'formerAlbums',
  'formerArtists',
  'guessed',
  'guestPicture',
  'hasLyrics',
  'lyricsFile',
  'nameNumbers',
  'otherReadings',
  'unusedCover',
]);

const isEmpty = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).every(isEmpty) : !value;

const isTagged = ({ tags, details }: FileDescription, field: Guessable): boolean =>
  Boolean(tags[field]) && !details.guessed.includes(field);

const isBook = ({ tags }: FileDescription): boolean => tags.genre.some(isAudiobookGenre);

/** Stored guesses aren't kept, so a file whose tags an earlier release has lost gets all that can be read now. */
export function withStoredTags(read: FileDescription, stored: FileDescription | undefined): FileDescription {
  if (stored?.file !== read.file) return read;

  const untagged = GUESSABLE.filter((field) => !isTagged(read, field));
  const hasLostTags = untagged.some((field) => isTagged(stored, field));
  // A folder can make a file a book, and it must stop being one when it is moved out.
  if (!hasLostTags && isBook(stored) && !isBook(read)) return read;

  // An empty field is kept with the others, because a guess from a folder's name could move the song to another album.
  const lost = hasLostTags ? untagged.filter((field) => !stored.details.guessed.includes(field)) : [];
  const tags = {
    ...read.tags,
    ...Object.fromEntries(lost.map((field) => [field, stored.tags[field]])),
    genre: read.tags.genre.length > 0 ? read.tags.genre : stored.tags.genre,
  };

  const lostDetails = Object.entries(stored.details).filter(
    ([name]) => !NEVER_KEPT.has(name) && isEmpty(read.details[name as keyof FileDetails]),
  );
  const details = {
    ...read.details,
    ...Object.fromEntries(lostDetails),
    // The names in a credit belong to that credit, whether it is a tag or a guess.
    artists: (lost.includes('artist') ? stored : read).details.artists,
    albumArtists: (lost.includes('albumArtist') ? stored : read).details.albumArtists,
    guessed: read.details.guessed.filter((field) => !lost.includes(field)),
  };

  // Without the audio's sample rate, the parser hasn't reached its codec either.
  const { codec, suffix } = read.details.samplesPerSecond === 0 ? stored : read;
  return { ...read, tags, details, codec, suffix };
}
