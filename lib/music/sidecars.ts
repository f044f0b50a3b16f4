// Companions of music are the files beside it that belong to it: the picture of an album, the lyrics of a song. Each
// has an id by its content, so whoever receives one can check it.
import type { FileDetails } from './file-details.ts';
import { contentId } from '../ids.ts';

/** Equal pictures are one cover, in tags and beside the music. */
export const coverId = (picture: Uint8Array): string => contentId<string>('cover', picture);
export const lyricsId = (file: Uint8Array): string => contentId<string>('lyrics', file);

export const isCompanion = (id: string, bytes: Uint8Array): boolean => coverId(bytes) === id || lyricsId(bytes) === id;

/** Ids of everything that lies beside a file and belongs to it. */
export const companionsOf = ({ cover, lyricsFile }: Pick<FileDetails, 'cover' | 'lyricsFile'>): string[] =>
  [cover?.place === 'folder' ? cover.id : '', lyricsFile].filter((id) => id !== '');
