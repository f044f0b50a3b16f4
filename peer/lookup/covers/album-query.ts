// Builds the query for an album's release from its tags. Names that were guessed from paths are left out here, so
// they cannot be sent anywhere.
import { splitDisc } from '../../../lib/music/names.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { ManualGrouping } from '../../../storage/library/manual-grouping.ts';
import { VARIOUS_ARTISTS, withoutGuests } from '../../../storage/library/names.ts';
import { uuidOf } from '../../library/extended-tags-json.ts';
import { matchName } from '../../user-data/playlists/files/match-name.ts';

export interface Track {
  readonly title: string;
  /** 0 when unknown. */
  readonly durationMs: number;
}

/** Unknown texts are empty. The songs and the count are only compared with replies, and are never sent. */
export interface AlbumQuery {
  /** The MusicBrainz ids of the release and of its release group. */
  readonly release: string;
  readonly group: string;
  readonly name: string;
  readonly artist: string;
  readonly songs: readonly Track[];
  /** The least number of tracks that the release has. Some may be missing from the library. */
  readonly tracks: number;
}

type Song = FileDescription & ManualGrouping;

/** The songs' values of a field, without any that may have been guessed from a path. */
function taggedNames(songs: readonly Song[], field: 'album' | 'albumArtist' | 'artist'): string[] {
  // Release 0.1 sends no details, and so doesn't say what it has guessed.
  const tagged = songs.filter(
    ({ details }) => details.addedMs + details.changedMs > 0 && !details.guessed.includes(field),
  );
  // Merging albums gives all songs the names of one of them, which may be the one with the guesses.
  const isCertain = (song: Song): boolean => !song.edition || tagged.length === songs.length;
  return tagged.filter(isCertain).map(({ tags }) => tags[field]);
}

/** The id that more than half of the songs have, or an empty string. A majority is needed because a home-made
 *  compilation keeps the ids of its songs' albums. */
function sharedId(songs: readonly FileDescription[], field: 'release' | 'releaseGroup'): string {
  const ids = songs.map(({ details }) => details.musicBrainz[field]).sort();
  const middle = ids[Math.floor(ids.length / 2)] ?? '';
  return ids.filter((id) => id === middle).length > ids.length / 2 ? uuidOf(middle) : '';
}

/** Some taggers number tracks through all discs, so the numbers of several discs can't be added up. */
const leastTracks = (songs: readonly FileDescription[]): number =>
  songs.reduce((most, { tags, details }) => Math.max(most, tags.track, details.tracks), songs.length);

/** @param shownArtist the album's artist in the library, which may be a guess */
export function albumQuery(songs: readonly Song[], shownArtist: string): AlbumQuery {
  const artists = [...taggedNames(songs, 'albumArtist'), ...taggedNames(songs, 'artist').map(withoutGuests)];
  return {
    release: sharedId(songs, 'release'),
    group: sharedId(songs, 'releaseGroup'),
    name: splitDisc(taggedNames(songs, 'album').find(Boolean) ?? '').album,
    artist: [VARIOUS_ARTISTS, ...artists].find((artist) => matchName(artist) === matchName(shownArtist)) ?? '',
    songs: songs.map(({ tags, durationMs }) => ({ title: tags.title, durationMs })),
    tracks: leastTracks(songs),
  };
}
