// The ids of a song's companions: its cover, its artist's picture and its lyrics file. Each id is a hash of the
// content, so a computer that receives a companion can check it.
import type { FileDetails } from './file-details.ts';
import { contentId } from '../ids.ts';

/** Identical pictures have the same id, whether they are embedded in tags or are files beside the music. */
export const coverId = (picture: Uint8Array): string => contentId<string>('cover', picture);
export const lyricsId = (file: Uint8Array): string => contentId<string>('lyrics', file);

/** Differs from the cover id of the same picture, so that nothing can take an artist's picture for a cover. */
export const artistPictureId = (picture: Uint8Array): string => contentId<string>('artist-picture', picture);

/** Whether these bytes are the cover, lyrics or artist picture that has this id. */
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
