// The scope of each Subsonic call. The server doesn't start with a call that isn't listed here.
import assert from 'node:assert/strict';
import type { ScopeKind } from '../../../lib/api/route.ts';
import { unsupported } from './unsupported.ts';

const CALLS: Readonly<Record<ScopeKind, readonly string[]>> = {
  chosen: [
    'getAlbumList',
    'getAlbumList2',
    'getArtists',
    'getIndexes',
    'getRandomSongs',
    'getSongsByGenre',
    'getStarred',
    'getStarred2',
    'search',
    'search2',
    'search3',
  ],
  limit: [
    'createPlaylist',
    'deletePlaylist',
    'download',
    'findSonicPath',
    'getAlbum',
    'getAlbumInfo',
    'getAlbumInfo2',
    'getArtist',
    'getArtistImage',
    'getArtistInfo',
    'getArtistInfo2',
    'getBookmarks',
    'getCoverArt',
    'getGenres',
    'getLyrics',
    'getLyricsBySongId',
    'getMusicDirectory',
    'getMusicFolders',
    'getNowPlaying',
    'getPlaylist',
    'getPlaylists',
    'getPlayQueue',
    'getPlayQueueByIndex',
    'getScanStatus',
    'getSimilarSongs',
    'getSimilarSongs2',
    'getSong',
    'getSonicSimilarTracks',
    'getTopSongs',
    'getTranscodeDecision',
    'getTranscodeStream',
    'getUser',
    'getUsers',
    'jukeboxControl',
    'savePlayQueue',
    'savePlayQueueByIndex',
    'setRating',
    'startScan',
    'stream',
    'updatePlaylist',
  ],
  unlimited: ['createBookmark', 'deleteBookmark', 'reportPlayback', 'scrobble', 'star', 'unstar'],
  none: [
    'createInternetRadioStation',
    'deleteInternetRadioStation',
    'getInternetRadioStations',
    'getLicense',
    'getOpenSubsonicExtensions',
    'ping',
    'streamStation',
    'tokenInfo',
    'updateInternetRadioStation',
    ...Object.keys(unsupported),
  ],
};

export function scopeKindOf(call: string): ScopeKind {
  const kind = (Object.keys(CALLS) as ScopeKind[]).find((one) => CALLS[one].includes(call));
  assert(kind, `the call ${call} has no scope`);
  return kind;
}
