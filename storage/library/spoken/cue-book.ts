// Describes a book or podcast that has a cue sheet. The scanner announces the sheet's tracks, as it does for music, but
// the library lists the file, and the tracks are its chapters. Their ids still lead to it (cue-chapters.ts).
import type { Chapter } from '../../../lib/music/extended-tags.ts';
import { type FileDetails, GUESSABLE, type Guessable } from '../../../lib/music/file-details.ts';
import { type FileDescription, framesToMs, type Tags } from '../../../lib/music/song.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import type { Millis } from '../../../lib/time.ts';
import { albumsOfTags, artistIdOf, creditedArtists } from '../names.ts';
import { withBookDetails } from './book-details.ts';

/** A sheet and a file's own chapters may give the same start a little differently. */
const SAME_START_MS: Millis = 1_000;

/** The tracks of one file, in order. */
export type SheetTracks = readonly [FileDescription, ...FileDescription[]];

const isSpoken = ({ tags }: FileDescription): boolean => tags.genre.some(isAudiobookGenre);
const startOf = ({ excerpt }: FileDescription): Millis => framesToMs(excerpt?.startFrames ?? 0);
const isGuessed = ({ details }: FileDescription, field: Guessable): boolean => details.guessed.includes(field);
const distinct = <T>(items: readonly T[]): T[] => [...new Set(items)];

export const isCueBook = (file: FileDescription, tracks: SheetTracks): boolean => [file, ...tracks].some(isSpoken);

/** A book is on the album of its tracks. Its title and number come from the sheet only if the file has none. */
function tagsOf(file: FileDescription, tracks: SheetTracks): { tags: Tags; guessed: Guessable[] } {
  const [first] = tracks;
  const hasOneArtist = tracks.every(({ tags }) => tags.artist === first.tags.artist);
  const artist = hasOneArtist ? first.tags.artist : first.tags.albumArtist || first.tags.artist;
  const { genre } = (tracks.find(isSpoken) ?? file).tags;

  const isOneOfSeveral = first.details.tracks > tracks.length;
  const isNamedAfterAlbum = isGuessed(file, 'title') && !isOneOfSeveral && first.tags.disc === 0;
  const isNumberedBySheet = isOneOfSeveral && (isGuessed(file, 'track') || file.tags.track === 0);
  const title = (isNamedAfterAlbum && first.tags.album) || file.tags.title;
  const track = isNumberedBySheet ? first.tags.track : file.tags.track;

  const guessed = GUESSABLE.filter((field) => {
    if (field === 'title') return isNamedAfterAlbum ? isGuessed(first, 'album') : isGuessed(file, field);
    return field === 'track' ? !isNumberedBySheet && isGuessed(file, field) : isGuessed(first, field);
  });
  return { tags: { ...first.tags, title, track, artist, genre }, guessed };
}

/** The file's own chapters, unless it has none or they didn't all fit into its announcement. */
function chaptersOf({ details }: FileDescription, tracks: SheetTracks): Partial<FileDetails> {
  const isSheetFuller = details.chapters.length === 0 || details.chaptersLeftOut !== undefined;
  if (!isSheetFuller || tracks.length <= Math.max(1, details.chapters.length)) return {};
  return { chapters: tracks.map((track) => ({ startMs: startOf(track), title: track.tags.title })) };
}

/** The albums and artists that the file or its tracks were listed under. Apps store their ids. */
function formerIdsOf(all: readonly FileDescription[]): Pick<FileDetails, 'formerAlbums' | 'formerArtists'> {
  const names = distinct(all.flatMap((each) => [...creditedArtists(each), each.tags.albumArtist]));
  const artists = names.filter((name) => name !== '').map((name) => artistIdOf(name).slice('ar-'.length));
  return {
    formerAlbums: distinct(all.flatMap(({ tags, details }) => [...albumsOfTags(tags), ...details.formerAlbums])),
    formerArtists: distinct([...artists, ...all.flatMap(({ details }) => details.formerArtists)]),
  };
}

/** The book's title and artist may be the sheet's album and album artist, and so have their other readings too. */
function otherReadingsOf(file: FileDescription, [first]: SheetTracks): Pick<FileDetails, 'otherReadings'> {
  const ofSheet = first.details.otherReadings?.flatMap(({ tag, hash }) =>
    tag === 'album' || tag === 'albumArtist' ? { tag: tag === 'album' ? 'title' : 'artist', hash } : [],
  );
  return ofSheet ? { otherReadings: [...(file.details.otherReadings ?? []), ...ofSheet] } : {};
}

/** The file as the library shows it. */
export function describeCueBook(file: FileDescription, tracks: SheetTracks): FileDescription {
  const { tags, guessed } = tagsOf(file, tracks);
  const { details: sheet, tags: first } = tracks[0];
  const { albumArtists, albumArtistSorts, composers, discs, releaseDate, sort, musicBrainz } = sheet;
  const isFirstArtist = tags.artist === first.artist;

  const fromSheet = chaptersOf(file, tracks);
  const { chaptersLeftOut: _, ...withAllChapters } = file.details;
  const details: FileDetails = {
    ...(fromSheet.chapters ? withAllChapters : file.details),
    ...{ guessed, albumArtists, albumArtistSorts, composers, discs, releaseDate },
    ...fromSheet,
    ...formerIdsOf([file, ...tracks]),
    ...otherReadingsOf(file, tracks),
    tracks: tags.track === file.tags.track ? file.details.tracks : sheet.tracks,
    artists: isFirstArtist ? sheet.artists : albumArtists,
    artistSorts: isFirstArtist ? sheet.artistSorts : albumArtistSorts,
    musicBrainz: { ...file.details.musicBrainz, artists: isFirstArtist ? musicBrainz.artists : [] },
    sort: { ...sort, title: file.details.sort.title },
  };
  return { ...file, tags, details: withBookDetails(tags, details) };
}

/** The tags that the tracks give their book, once each. An edit of a track lasts until these change. */
export function sharedTagsOf(tracks: SheetTracks): FileDescription[] {
  const shared = tracks.map((track) => ({ ...track, tags: { ...track.tags, title: '', track: 0 } }));
  return [...new Map(shared.map((track) => [JSON.stringify(track.tags), track])).values()];
}

/** Whether an edit of a track applies to its book. A title names only the chapter. */
export const isEditOfBook = (field: string): boolean => !['title', 'track', 'recording'].includes(field);

/** Names chapters after the tracks that start with them. @param edited the tracks whose titles were edited */
export function withEditedChapters(book: FileDescription, edited: readonly FileDescription[]): FileDescription {
  if (edited.length === 0) return book;

  const renamed = (chapter: Chapter): Chapter => {
    const track = edited.find((each) => Math.abs(startOf(each) - chapter.startMs) < SAME_START_MS);
    return track ? { ...chapter, title: track.tags.title } : chapter;
  };
  return { ...book, details: { ...book.details, chapters: book.details.chapters.map(renamed) } };
}
