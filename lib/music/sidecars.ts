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

type SidecarDetails = Pick<FileDetails, 'artistPicture' | 'cover' | 'lyricsFile' | 'unusedCover'>;

/** The ids of the files beside a song that belong to it. Each is empty if there is no such file. */
export function sidecarIdsOf(details: SidecarDetails): Record<'artistPicture' | 'cover' | 'lyrics', string> {
  const { artistPicture, cover, lyricsFile, unusedCover = '' } = details;
  return {
    cover: cover?.place === 'folder' ? cover.id : unusedCover,
    artistPicture: artistPicture && artistPicture.place !== 'tags' ? artistPicture.id : '',
    lyrics: lyricsFile,
  };
}

export const companionsOf = (details: SidecarDetails): string[] =>
  Object.values(sidecarIdsOf(details)).filter((id) => id !== '');
