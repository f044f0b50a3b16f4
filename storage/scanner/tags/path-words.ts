// Folder names and bracketed words that carry no information about a song. Add those of your language.
import { fold, isSame, keyOf } from '../../../lib/music/fold.ts';

/** Ignores the suffix in "New Folder (2)" and "Unknown Album (12-3-2009 4-11-32 PM)". */
export const keyBeforeBrackets = (name: string): string => keyOf(name.split(' (')[0] as string);
const keys = (names: string): ReadonlySet<string> => new Set(names.split(', ').map(keyOf));

/** Folder names that are neither an artist nor an album. */
export const GENERIC_FOLDERS = keys(
  'music, my music, musik, meine musik, musique, musica, muziek, muzyka, музыка, 音乐, 音楽, 음악, songs, lieder, chansons, canciones, ' +
    'mp3, mp3s, flac, m4a, aac, ogg, wav, wma, audio, albums, alben, artists, künstler, itunes, itunes media, itunes music, youtube, ' +
    'downloads, download, téléchargements, descargas, загрузки, new folder, neuer ordner, nouveau dossier, nueva carpeta, nuova cartella, ' +
    'nova pasta, новая папка, untitled folder, misc, rips, library, media, cds, bonus, extras',
);
/** Further names of folders that often hold songs of unrelated albums. */
export const MIXED_FOLDERS = keys(
  'singles, tracks, mixed, miscellaneous, other, others, random, inbox, varios, divers, sonstiges, разное',
);
const DISC_NUMBER = /(?:[ .#_-]| - )?(\d{1,2})(?!\d)/.source;
const PART_WORDS = 'part|teil|partie|parte|deel';
/** The folder of one disc of an album: "CD1", "Disc.2", "CD 4 - Live", "Part 2", but not "Disco 80s". */
export const DISC = new RegExp(`^(?:cd|dis[ck]|disque|disco(?! ?[5-9]\\d)|диск|${PART_WORDS})${DISC_NUMBER}`, 'i');
/** Disc folders whose name may also be that of a whole album. */
export const PART = new RegExp(`^(?:${PART_WORDS})${DISC_NUMBER}`, 'i');
/** Matches the album "Dome, Part 2". */
export const PART_IN_NAME = new RegExp(`(?<!\\p{L})(?:${PART_WORDS}|pt\\.?)${DISC_NUMBER}`, 'iu');
/** Genre folders that group artists. Directly above a song, the same word is an album: Queen made one called "Jazz". */
export const GENRES = keys(
  'rock, pop, jazz, blues, metal, punk, folk, country, classical, klassik, classique, electronic, techno, house, hip hop, rap, soul, reggae, indie',
);
export const UNKNOWN_ARTIST = keys(
  'unknown artist, unknown, unbekannter künstler, unbekannter interpret, artiste inconnu, artista desconocido, artista sconosciuto, неизвестный исполнитель',
);
const UNKNOWN_CD = keys(
  'unknown album, unbekanntes album, album inconnu, álbum desconocido, album sconosciuto, неизвестный альбом',
);
export const UNKNOWN_ALBUM: ReadonlySet<string> = new Set([...UNKNOWN_CD, ...keys('unsorted, unsortiert, non album')]);
/** Whether this is a ripper's name for a CD that it didn't recognise. */
export const isUnknownCd = (name: string): boolean => UNKNOWN_CD.has(keyBeforeBrackets(name));
export const isUnknownArtist = (name: string): boolean => UNKNOWN_ARTIST.has(keyBeforeBrackets(name));
/** The album artist of a compilation, as iTunes and most players write it. */
export const VARIOUS_ARTISTS = 'Various Artists';
export const VARIOUS = keys(
  'various artists, various, va, compilations, compilation, soundtracks, verschiedene interpreten, diverse, artistes divers, varios artistas, artisti vari',
);

export const withoutGuests = (artist: string): string =>
  artist.split(/,| (?:feat|ft|featuring|with|and|&|x|vs)[. ]/i)[0] as string;
/** Whether a song's artist is this one, alone or with guests. */
export const isBy = (credit: string, artist: string): boolean =>
  isSame(credit, artist) || isSame(withoutGuests(credit), artist);

const FILE_WORDS = keys(
  'flac, mp3, alac, aac, web, cd, vinyl, lp, lossless, v0, v2, kbps, kbit, khz, bit, 16bit, 24bit, 320kbps, 256kbps, 192kbps, 128kbps, ' +
    'official, officiel, oficial, ufficiale, offizielles, music, video, musikvideo, videoclip, clip, audio, lyric, lyrics, visualizer, visualiser, hd, hq, 4k',
);

/** YouTube ids mix lowercase and capitals in a way that no eleven-letter word does. */
const isVideoId = (text: string): boolean => /^[\w-]{11}$/.test(text) && /[a-z].*[A-Z]/.test(text);

/** Whether bracketed text only describes the file: "[FLAC 24bit]", "(Official Video)", "[dQw4w9WgXcQ]". */
export function isFileAnnotation(bracketed: string): boolean {
  const words = fold(bracketed).split(/[^\p{L}\p{N}]+/u);
  return (
    isVideoId(bracketed) ||
    (words.some((word) => FILE_WORDS.has(word)) && words.every((word) => FILE_WORDS.has(word) || /^\d*$/.test(word)))
  );
}
