// Names a song that has no title of its own after its track in a cue sheet.
import { GUESSABLE, type Guessable } from '../../../lib/music/file-details.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { namesInCredit } from '../tags/credits.ts';
import { tagsInSheet } from './describe-tracks.ts';
import type { CueTrack } from './sheet.ts';

/**
 * The sheet replaces guesses, but never a tag. Its values count as guesses too, so that an edit of the untagged song
 * still applies (library/replaced-tags.ts). The genre is left alone, because it can't be marked as a guess.
 * @returns the same object if the song has a title, or the sheet has none for it
 */
export function namedBySheet(song: FileDescription, track: CueTrack | undefined): FileDescription {
  const { tags, details } = song;
  const sheet = track && tagsInSheet(track);
  if (!sheet?.title || !details.guessed.includes('title')) return song;

  const isTagged = (field: Guessable): boolean => Boolean(tags[field]) && !details.guessed.includes(field);
  // An album artist that only some of an album's songs have could split that album.
  const isOpen = (field: Guessable): boolean => !isTagged(field) && !(field === 'albumArtist' && isTagged('album'));
  const taken = GUESSABLE.filter((field) => sheet[field] && isOpen(field));

  return {
    ...song,
    tags: { ...tags, ...Object.fromEntries(taken.map((field) => [field, sheet[field]])) },
    details: {
      ...details,
      guessed: GUESSABLE.filter((field) => taken.includes(field) || details.guessed.includes(field)),
      ...(taken.includes('artist') && { artists: namesInCredit(sheet.artist) }),
      ...(taken.includes('albumArtist') && { albumArtists: namesInCredit(sheet.albumArtist) }),
    },
  };
}
