// A file's tags as everybody will see them. Tags come from strangers: every text is cleaned and cut, every number checked. What no
// tag says is guessed from the names of the file and its folders, and marked as a guess.
import { GENRE_CHARACTERS_MAX, TAG_VALUES_MAX } from '../../../lib/limits.ts';
import type { Guessable } from '../../../lib/music/file-details.ts';
import { isSame } from '../../../lib/music/fold.ts';
import { genresIn } from '../../../lib/music/genre-list.ts';
import type { Tags } from '../../../lib/music/song.ts';
import { isAudiobookGenre, isPodcastGenre } from '../../../lib/playback/resumable.ts';
import { genreOfSigns, namesOfBook, withAudiobookGenre } from '../../library/spoken/signs.ts';
import { cleanText } from './clean-text.ts';
import { type Guess, guessTags, isTrackNumber } from './guess-tags.ts';
import { distinct, NativeTags, SLASHED, type TagNames, tagNames, WITHOUT_ENCODING } from './native-tags.ts';
import type { ParsedTags } from './parse-tags.ts';
import { isBy, isUnknownArtist, keyBeforeBrackets, UNKNOWN_ALBUM, VARIOUS_ARTISTS } from './path-words.ts';
import { datesOf } from './tag-dates.ts';
import { type FileNames, hasDefaultDisc, partOf, positionInPath, positionInTags } from './track-numbers.ts';
import { unknownCdOf } from './unknown-cd.ts';
import { titleWithMovement, titleWithVersion } from '../../library/names.ts';
import { type OwnFolder, ownFolderOf } from '../../library/spoken/own-folder.ts';
import { partNameOf, releaseTypesOf, standInArtistOf, trackVersionOf } from './extended-details.ts';

/** Reads a text again that was taken for Latin-1. */
export type DecodeLatin1 = (bytes: Uint8Array) => string;

const textOf = (type: string, text: string, decode: DecodeLatin1): string =>
  WITHOUT_ENCODING.has(type) && /^[\u0000-\u00ff]*[\u0080-\u00ff][\u0000-\u00ff]*$/.test(text) ? decode(Buffer.from(text, 'latin1')) : text;

/**
 * The names of the main fields. `ids` are those that the parser knows: in ID3v2, Vorbis comments with APE and ID3v1, MP4, ASF, RIFF
 * and AIFF. `others` count if a file has none of them, and may be free-form tags such as 'TXXX:ALBUM ARTIST'.
 */
const FIELDS = {
  title: { ids: /^(TIT2|TT2|TITLE|©nam|INAM|TITL|NAME)$/i, others: [] },
  artist: { ids: /^(TPE1|TP1|ARTIST|©ART|Author|IART|AUTH)$/i, others: [] },
  album: { ids: /^(TALB|TAL|ALBUM|©alb|WM\/AlbumTitle|IPRD|IRPD)$/i, others: [] },
  albumArtist: {
    ids: /^(TPE2|TP2|ALBUM ?ARTIST|aART|WM\/AlbumArtist)$/i,
    others: tagNames('ALBUM_ARTIST WM/AlbumArtist QuodLibet::albumartist'),
  },
  titleSort: {
    ids: /^(TSOT|TST|TITLESORT|sonm|WM\/TitleSortOrder)$/i,
    others: tagNames('TITLESORT TSOT TST XSOT sonm WM/TitleSortOrder SORT_NAME'),
  },
  artistSort: {
    ids: /^(TSOP|TSP|ARTISTSORT|soar|WM\/ArtistSortOrder)$/i,
    others: tagNames('ARTISTSORT TSOP TSP XSOP soar WM/ArtistSortOrder SORT_ARTIST'),
  },
  albumSort: {
    ids: /^(TSOA|TSA|ALBUMSORT|soal|WM\/AlbumSortOrder)$/i,
    others: tagNames('ALBUMSORT TSOA TSA XSOA soal WM/AlbumSortOrder SORT_ALBUM'),
  },
  albumArtistSort: {
    ids: /^(TSO2|TS2|ALBUMARTISTSORT|soaa|WM\/AlbumArtistSortOrder)$/i,
    others: tagNames('ALBUMARTISTSORT TSO2 TS2 soaa WM/AlbumArtistSortOrder SORT_ALBUM_ARTIST'),
  },
};
type Field = keyof typeof FIELDS;

const ALBUM_ARTIST_LISTS = tagNames('ALBUMARTISTS WM/AlbumArtists DISCOGS_ALBUM_ARTISTS');
const DISCOGS_ALBUM_ARTISTS = tagNames('DISCOGS_ALBUM_ARTISTS');

export const otherNamesOf = (field: Field): TagNames => FIELDS[field].others;

interface FieldTexts {
  readonly texts: readonly string[];
  readonly joint: string;
}

export class TagTexts {
  readonly native: NativeTags;
  readonly #parsed: ParsedTags;
  readonly #decode: DecodeLatin1;

  constructor(parsed: ParsedTags, decode: DecodeLatin1) {
    this.native = new NativeTags(parsed, decode);
    this.#parsed = parsed;
    this.#decode = decode;
  }

  /** All texts of a field, in the file's order, under whichever name the file has it. */
  all(field: Field): FieldTexts {
    const usual = this.#underUsualName(field);
    return usual.texts[0] ? usual : { texts: distinct(this.native.find(FIELDS[field].others).texts), joint: ', ' };
  }

  hasUsualName(field: Field): boolean {
    return Boolean(this.#underUsualName(field).texts[0]);
  }

  /** The parser keeps the last of repeated tags and its own join of names; what a person wrote first is what is meant. */
  #underUsualName(field: Field): FieldTexts {
    const value = this.#parsed.common[field];
    if (value === undefined) return { texts: [], joint: '' };
    for (const [type, tags] of Object.entries(this.#parsed.native)) {
      const source = tags.find((tag) => tag.value === value && FIELDS[field].ids.test(tag.id));
      if (source === undefined) continue;
      const texts = tags
        .filter((tag) => tag.id === source.id && typeof tag.value === 'string')
        // Several values in one text are parted by NUL.
        .flatMap((tag) => textOf(type, tag.value as string, this.#decode).split('\0'))
        .map((text) => cleanText(text))
        .filter((text) => text !== '');
      return { texts: [...new Set(texts)].slice(0, TAG_VALUES_MAX), joint: SLASHED.has(type) ? '/' : ', ' };
    }

    // The parser makes up a missing credit by joining a list of names. Where releases up to 0.9 didn't, that would make
    // edits lapse. Of the lists of album artists, they only read the first name in that of Discogs.
    if (field === 'artist' && this.#hasIgnoredArtistList()) return { texts: [], joint: '' };
    if (field === 'albumArtist' && this.native.first(ALBUM_ARTIST_LISTS) !== '')
      return { texts: this.native.find(DISCOGS_ALBUM_ARTISTS).texts.slice(0, 1), joint: ', ' };
    return { texts: [cleanText(value)], joint: ', ' };
  }

  #hasIgnoredArtistList(): boolean {
    const { asf = [], 'ID3v2.2': id3 = [] } = this.#parsed.native;
    return [...asf, ...id3].some(({ id }) => /^(TXX:(DISCOGS_)?)?ARTISTS$/i.test(id));
  }

  first(field: Field): string {
    return this.all(field).texts[0] ?? '';
  }

  /** Several names in one text, as lists show them. */
  joined(field: Field): string {
    const { texts, joint } = this.all(field);
    return cleanText(texts.join(joint));
  }
}

/** Whether the tags say of what they are tags: enough to list a file whose audio is cut off. */
export const saySomething = ({ common }: ParsedTags): boolean => [common.title, common.artist, common.album].some((text) => cleanText(text) !== '');

export interface TagsShown {
  readonly tags: Tags;
  readonly guessed: readonly Guessable[];
  /** Only for a book or an episode. */
  readonly spoken: OwnFolder | undefined;
}

const NO_GUESS: Guess = { title: '', artist: '', album: '', albumArtist: '', track: 0, disc: 0, year: 0 };

/** What the names of a file and its folders add to its tags. */
function guessBeside(said: Omit<Tags, 'genre'>, names: FileNames, isInBook = false): Guess {
  const guess = guessNames(said, names);
  return (said.album === '' && !isInBook) || said.title === '' ? guess : { ...guess, ...positionInPath(said, names) };
}

function guessNames(said: Omit<Tags, 'genre'>, { name, folder }: FileNames): Guess {
  if (said.title !== '' && said.artist !== '' && said.album !== '') return NO_GUESS;
  const guess = guessTags(name, folder.songNames, { partsAreDiscs: partOf(name, said) > 0 });
  if (said.album === '' && said.artist === '') return guess;
  // Folders are believed about the album only where they agree about the artist: a tagged single lies in any folder.
  const owner = guess.albumArtist || guess.artist;
  if (said.album === '' && guess.album !== '' && (owner === VARIOUS_ARTISTS || isBy(said.artist, owner))) {
    return { ...guess, albumArtist: isSame(said.artist, owner) ? '' : owner };
  }
  const { title, artist, track, disc } = guess;
  return { ...NO_GUESS, title, artist, ...(said.title === '' && { track, disc }) };
}

/** Rippers without a database write "Track 1", "Unknown Artist" and "Unknown Album (12.3.2009)". Such words count as no tags. */
const withoutPlaceholder = (text: string, isPlaceholder: (text: string) => boolean): string => (isPlaceholder(text) ? '' : text);
const isUnknownAlbum = (name: string): boolean => UNKNOWN_ALBUM.has(keyBeforeBrackets(name));

export function genresOf(values: readonly unknown[]): string[] {
  const texts = values.slice(0, TAG_VALUES_MAX).filter((value) => typeof value === 'string');
  const lists = texts.flatMap((text) => text.split('\0', TAG_VALUES_MAX)).map((text) => cleanText(text));
  const genres = lists.flatMap(genresIn);
  return distinct(genres.map((genre) => cleanText(genre, GENRE_CHARACTERS_MAX)));
}

export function tagsOf(parsed: ParsedTags, texts: TagTexts, names: FileNames): TagsShown {
  const { common } = parsed;
  const { track, disc } = positionInTags(parsed, texts.native, names.name);
  const title = texts.first('title');
  const said = {
    title: withoutPlaceholder(title, isTrackNumber),
    artist: withoutPlaceholder(texts.joined('artist'), isUnknownArtist),
    album: withoutPlaceholder(texts.first('album'), isUnknownAlbum),
    albumArtist: withoutPlaceholder(texts.joined('albumArtist'), isUnknownArtist),
    track,
    disc,
    year: datesOf(texts.native).year,
  };

  const signs = {
    name: names.name,
    rootName: names.rootName,
    taggedNames: [said.artist, said.albumArtist, said.album],
    releaseTypes: releaseTypesOf(texts.native),
    mediaKind: Number(common.stik),
    native: texts.native,
    genres: genresOf(common.genres ?? []),
  };
  const genre = withAudiobookGenre(signs.genres, genreOfSigns(signs));
  const isEpisode = genre.some(isPodcastGenre);
  const spoken = genre.some(isAudiobookGenre) ? ownFolderOf(names.name, { isEpisode }) : undefined;

  const guess = guessBeside(said, spoken?.isInSubfolder ? { ...names, name: spoken.name } : names, spoken?.isOwn);
  // "Track 1" is still better than the name of a file, unless that name is a numbered song's.
  const shownTitle = said.title || (guess.track === 0 && title) || guess.title;
  const part = spoken?.disc || (said.album === '' ? 0 : partOf(names.name, said));
  const shown = {
    title: shownTitle,
    artist: said.artist || guess.artist,
    album: said.album || guess.album || unknownCdOf({ tag: texts.first('album'), title: shownTitle, path: names.name }),
    albumArtist: said.albumArtist || (common.compilation === true ? VARIOUS_ARTISTS : guess.albumArtist),
    track: said.track || guess.track,
    disc: (hasDefaultDisc(parsed, texts.native) && part) || said.disc || guess.disc || part,
    year: said.year || guess.year,
  };

  if (spoken) Object.assign(shown, namesOfBook(spoken, shown, said));
  else {
    shown.title = titleWithMovement(shown.title, partNameOf(texts.native));
    shown.artist ||= standInArtistOf(texts.native);
  }

  // An album artist under an unusual name gives way to edits, which were made without it (library/correction.ts).
  const isUnusual = (field: Guessable): boolean => field === 'albumArtist' && said[field] !== '' && !texts.hasUsualName('albumArtist');
  return {
    tags: { ...shown, title: cleanText(titleWithVersion(shown.title, trackVersionOf(texts.native))), genre },
    guessed: (Object.keys(said) as Guessable[]).filter((field) => shown[field] !== said[field] || isUnusual(field)),
    spoken,
  };
}
