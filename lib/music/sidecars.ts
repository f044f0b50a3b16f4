// Companions of music are the files beside it that belong to it: the picture of an album or artist, the lyrics of a
// song. Each has an id by its content, so whoever receives one can check it.
import type { FileDetails } from './file-details.ts';
import { contentId } from '../ids.ts';

/** Equal pictures are one cover, in tags and beside the music. */
export const coverId = (picture: Uint8Array): string => contentId<string>('cover', picture);
export const lyricsId = (file: Uint8Array): string => contentId<string>('lyrics', file);

/** Differs from the cover id of the same picture, so that nothing can take an artist's picture for a cover. */
export const artistPictureId = (picture: Uint8Array): string => contentId<string>('artist-picture', picture);

export const isCompanion = (id: string, bytes: Uint8Array): boolean =>
  [coverId, lyricsId, artistPictureId].some((idOf) => idOf(bytes) === id);

/** Ids of everything that lies beside a file and belongs to it. */
export function companionsOf(details: Pick<FileDetails, 'artistPicture' | 'cover' | 'lyricsFile'>): string[] {
  const { artistPicture, cover, lyricsFile } = details;
  const pictures = [cover, artistPicture].flatMap((picture) => (picture && picture.place !== 'tags' ? picture.id : []));
  return lyricsFile === '' ? pictures : [...pictures, lyricsFile];
}
