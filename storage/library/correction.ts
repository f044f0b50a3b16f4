// Tags that people put right for the whole house. Files keep theirs; the library shows the corrected ones.
import type { Tags } from '../../lib/music/song.ts';
import { albumsOfTags } from './names.ts';
import type { Song } from './song-view.ts';

export type Correction = Partial<Pick<Tags, 'title' | 'artist' | 'album' | 'track' | 'year'> & { /** Id of a picture. */ readonly cover: string }>;

/** Where corrections come from. */
export interface Corrections {
  of(song: Song['id']): Correction | undefined;
}

/** The tags of its files still find the song in a search. */
export function corrected(song: Song, correction: Correction | undefined): Song {
  if (correction === undefined) return song;
  const { cover, ...fields } = correction;
  const { shown } = song;
  const { tags: before, details } = shown.description;
  const tags = { ...before, ...fields };
  // the artist of the song was that of the album too
  if (fields.artist !== undefined && before.albumArtist === before.artist) tags.albumArtist = fields.artist;
  const isMoved = tags.album !== before.album || tags.albumArtist !== before.albumArtist || tags.artist !== before.artist;
  const description = {
    ...shown.description,
    tags,
    details: {
      ...details,
      ...(cover !== undefined && { cover: { id: cover, place: 'tags' as const } }),
      ...(isMoved && { formerAlbums: [...albumsOfTags(before), ...details.formerAlbums] }),
      ...(fields.artist !== undefined && { artists: [], albumArtists: [] }),
      sort: {
        ...details.sort,
        ...(fields.title !== undefined && { title: '' }),
        ...(fields.artist !== undefined && { artist: '', albumArtist: '' }),
        ...(fields.album !== undefined && { album: '' }),
      },
    },
  };
  return { ...song, shown: { ...shown, description } };
}
