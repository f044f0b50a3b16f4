// The signs that a file is an audiobook or a podcast. Other computers see neither its path nor its media kind, and
// older releases know fewer genres, so the scanner marks such a file with a genre that all of them recognise.
import { TAG_VALUES_MAX } from '../../../lib/limits.ts';
import { keyOf } from '../../../lib/music/fold.ts';
import { plainName } from '../../../lib/music/names.ts';
import {
  type AddedGenre,
  COMMON_AUDIOBOOK_GENRES,
  isAudiobookGenre,
  isPodcastGenre,
} from '../../../lib/playback/resumable.ts';
import { hasBackupName } from '../../disks/backup-root.ts';
import { cleanText } from '../../scanner/tags/clean-text.ts';
import { type NativeTags, tagNames } from '../../scanner/tags/native-tags.ts';
import { keyBeforeBrackets } from '../../scanner/tags/path-words.ts';

export interface AudiobookSigns {
  /** The file's path below its music folder. */
  readonly name: string;
  /** The name of the music folder itself. */
  readonly rootName: string | undefined;
  /** The artist, album artist and album in the file's tags. */
  readonly taggedNames: readonly string[];
  readonly releaseTypes: readonly string[];
  /** The MP4 media kind, `stik`. */
  readonly mediaKind: number;
  readonly native: NativeTags;
  /** The genres in the file's tags. */
  readonly genres: readonly string[];
}

const AUDIOBOOK_MEDIA_KIND = 2;
const PODCAST_MEDIA_KIND = 21;
/** Apple's flag in ID3v2 and MP4, and the one that Audiobookshelf writes. */
const PODCAST_FLAG = tagNames('PCST PCS PODCAST');
/** Libation and OverDrive write these. A plain ASIN is no sign, because music albums have one too. */
const BOOK_TAGS = tagNames('AUDIBLE_ASIN OVERDRIVE_MEDIAMARKERS');
const RELEASE_TYPES: ReadonlySet<string> = new Set(['audiobook', 'audio drama'].map(keyOf));
const COMMON_GENRES: ReadonlySet<string> = new Set(COMMON_AUDIOBOOK_GENRES.map(plainName));

/** Folder names leave out genres such as Speech, Spoken Word and Radio Play, which also name artists and albums. */
const AUDIOBOOK_FOLDERS = [
  ...['Audiobook', 'Audiobooks', 'Audio Dramas', 'Radio Dramas', 'Radio Plays'],
  ...['Audiolibro', 'Audiolibros', 'Audiolibri', 'Audiolivro', 'Audiolivros', 'Livre audio', 'Livres audio'],
  ...['Hörbuch', 'Hörbücher', 'Hoerbuch', 'Hoerbuecher', 'Hörspiel', 'Hörspiele', 'Hoerspiel', 'Hoerspiele'],
  ...['Kinderhörbücher', 'Kinderhörspiele', 'Luisterboek', 'Luisterboeken', 'Ljudbok', 'Ljudböcker'],
  ...['Аудиокнига', 'Аудиокниги'],
];

const GENRES_BY_FOLDER: ReadonlyMap<string, AddedGenre> = new Map([
  ...AUDIOBOOK_FOLDERS.map((name) => [keyOf(name), 'Audiobook'] as const),
  ...['Podcast', 'Podcasts', 'Подкасты', 'gPodder'].map((name) => [keyOf(name), 'Podcast'] as const),
]);

/** Also recognises "My Audiobooks" and "Audiobooks (2)". */
export const genreOfFolder = (name: string): AddedGenre | undefined =>
  GENRES_BY_FOLDER.get(keyBeforeBrackets(name).replace(/^my/, ''));

/** The nearest folder decides. One that is named after the file's own artist or album is no sign. */
function genreOfFolders({ name, rootName = '', taggedNames }: AudiobookSigns): AddedGenre | undefined {
  const folders = [rootName, ...name.split(/[\\/]/).slice(0, -1)];

  for (const folder of folders.reverse()) {
    // The disk or folder that holds a backup says nothing about the files in the backup.
    if (hasBackupName(folder)) return undefined;

    const key = keyBeforeBrackets(folder);
    const genre = genreOfFolder(folder);
    if (genre && !taggedNames.some((tagged) => keyBeforeBrackets(tagged) === key)) return genre;
  }
  return undefined;
}

const isCommonGenre = (genre: string): boolean => COMMON_GENRES.has(plainName(genre));
/** Publishers of podcasts use Spoken Word too. */
const isGenreOfBooksOnly = (genre: string): boolean =>
  isCommonGenre(genre) && !isPodcastGenre(genre) && keyOf(genre) !== keyOf('Spoken Word');

/** The genre that a file's path, flags, release type or media kind calls for, if any. */
export function genreOfSigns(signs: AudiobookSigns): AddedGenre | undefined {
  const { name, releaseTypes, mediaKind, native, genres } = signs;
  if (mediaKind === PODCAST_MEDIA_KIND || /^(?:1|true|yes)$/i.test(native.first(PODCAST_FLAG))) return 'Podcast';

  const isAudiobook =
    /\.m4b$/i.test(name) ||
    mediaKind === AUDIOBOOK_MEDIA_KIND ||
    native.first(BOOK_TAGS) !== '' ||
    releaseTypes.some((type) => RELEASE_TYPES.has(keyOf(type))) ||
    genres.some(isGenreOfBooksOnly);
  return isAudiobook ? 'Audiobook' : genreOfFolders(signs);
}

/** Adds Audiobook or Podcast to the genres of a book or episode, unless every release recognises it already.
 *  @param sign a genre that marks the file as a book or podcast, whatever the genres in its tags are */
export function withAudiobookGenre(genres: readonly string[], sign: string | undefined): readonly string[] {
  const reason = sign ?? genres.find(isAudiobookGenre);
  if (reason === undefined) return genres;

  const added: AddedGenre = isPodcastGenre(reason) ? 'Podcast' : 'Audiobook';
  const isMarked = genres.some(isCommonGenre) && (added === 'Audiobook' || genres.some(isPodcastGenre));
  return isMarked ? genres : [...genres.slice(0, TAG_VALUES_MAX - 1), added];
}

interface BookPath {
  readonly name: string;
  /** Whether its folder stands for one book or show. */
  readonly isOwn: boolean;
}

type Names = Readonly<Record<'album' | 'albumArtist' | 'artist' | 'title', string>>;

/** The files in a book's own folder belong together. Any other file is a book by itself, and so is an M4B. */
function albumOfLooseFile({ name, isOwn }: BookPath, title: string): string {
  return isOwn && !/\.m4b$/i.test(name) ? cleanText(name.split(/[\\/]/).at(-2)) : title;
}

/** A folder such as Audiobooks names no author and no book. Every book gets an album, because that is what lists show.
 *  @param tagged the names in the file's tags, which stay as they are */
export function namesOfBook(path: BookPath, shown: Names, tagged: Names): Omit<Names, 'title'> {
  const nameIn = (field: keyof Names): string => tagged[field] || (genreOfFolder(shown[field]) ? '' : shown[field]);
  const album = nameIn('album') || albumOfLooseFile(path, shown.title);
  return { artist: nameIn('artist'), albumArtist: nameIn('albumArtist'), album };
}
