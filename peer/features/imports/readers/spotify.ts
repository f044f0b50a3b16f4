// Reads the JSON files of Spotify's account export.
import type { Millis, WallClock } from '../../../../lib/time.ts';
import { unescaped } from '../../../user-data/playlists/files/location.ts';
import { type ImportedSong, leftOut } from './records.ts';
import {
  countField,
  type Fields,
  fieldsOf,
  songOf,
  textField,
  playTimeField,
  timeField,
  withDateAdded,
} from './fields.ts';
import { isJsonWith, jsonItems } from './json.ts';
import type { Reader } from './source.ts';

/** Spotify lists every start of a song, but itself counts a play only from this length. */
export const PLAY_MIN_MS: Millis = 30_000;

/** An earlier start is a placeholder, or comes from a device whose clock wasn't set. */
const SPOTIFY_LAUNCH: WallClock = Date.UTC(2008, 0);
/** A smaller difference is only that between the clocks of the device and the server. */
const DELAY_MIN_MS: Millis = 60_000;

/** Spotify logs a play late after a pause or time offline. The device's own timestamp has the real start. */
function startOf(loggedAt: WallClock, offlineTimestamp: unknown): { at: WallClock; delayMs?: Millis } {
  const at = timeField(offlineTimestamp) ?? 0;
  return at >= SPOTIFY_LAUNCH && loggedAt - at > DELAY_MIN_MS ? { at, delayMs: loggedAt - at } : { at: loggedAt };
}

function songInPlaylist({ track, localTrack }: Fields): ImportedSong | undefined {
  const { trackName, artistName, albumName } = fieldsOf(track ?? localTrack);
  if (trackName) return songOf({ title: trackName, artist: artistName, album: albumName });
  // A local file is described only by "spotify:local:artist:album:title:seconds".
  const parts = String(fieldsOf(localTrack).uri ?? '').split(':');
  const [artist, album, title, seconds] = parts.slice(2).map((part) => unescaped(part.replaceAll('+', ' ')));
  return songOf({ title, artist, album, durationMs: countField(seconds) * 1_000 });
}

export const spotifyPlaylists: Reader = {
  format: 'Spotify playlists',
  recognises: (head) => isJsonWith(head, 'playlists', 'items') || /^\s*\{\s*"playlists"\s*:\s*\[\s*\]/.test(head),
  async *read(source) {
    for await (const { item } of jsonItems(source, ['$.playlists.*'])) {
      if (!Array.isArray(item.items)) continue;
      const songs = item.items.map(fieldsOf).flatMap((one) => withDateAdded(songInPlaylist(one), one.addedDate) ?? []);
      for (const one of item.items.map(fieldsOf))
        if (!songInPlaylist(one)) yield leftOut(one.episode || one.audiobook ? 'notMusic' : 'incomplete');
      const isOnlyPodcasts = songs.length === 0 && item.items.length > 0;
      if (isOnlyPodcasts) continue;
      yield { type: 'playlist', name: textField(item.name), description: textField(item.description), songs };
    }
  },
};

export const spotifyLibrary: Reader = {
  format: 'Spotify library',
  recognises: (head) =>
    isJsonWith(head, 'bannedTracks') ||
    (/^\s*\{\s*"(?:tracks|albums)"\s*:\s*\[/.test(head) && isJsonWith(head, 'artist', 'album', 'uri')),
  async *read(source) {
    const paths = ['$.tracks.*', '$.bannedTracks.*', '$.albums.*', '$.artists.*', '$.shows.*'];
    for await (const { section, item } of jsonItems(source, paths)) {
      const artist = textField(item.artist ?? item.name);
      const album = textField(item.album);
      const song = songOf({ title: item.track, artist, album });
      if (section === 'shows') yield { type: 'podcast', name: artist };
      else if (section === 'artists' && artist) yield { type: 'likeArtist', artist };
      else if (section === 'albums' && artist && album) yield { type: 'likeAlbum', artist, album };
      else if (song) yield { type: section === 'tracks' ? 'like' : 'hide', song };
      else yield leftOut('incomplete');
    }
  },
};

export const spotifyHistory: Reader = {
  format: 'Spotify history',
  recognises: (head) =>
    ['trackName', 'podcastName', 'audiobookName'].some((name) => isJsonWith(head, 'endTime', name, 'msPlayed')),
  async *read(source) {
    for await (const { item } of jsonItems(source, ['$.*'])) {
      const song = songOf({ title: item.trackName, artist: item.artistName });
      const end = playTimeField(item.endTime);
      const listenedMs = countField(item.msPlayed);
      if (!song || !end) yield leftOut(item.podcastName || item.audiobookName ? 'notMusic' : 'incomplete');
      else if (listenedMs < PLAY_MIN_MS) yield leftOut('short');
      else yield { type: 'play', song, at: end - listenedMs, listenedMs };
    }
  },
};

export const spotifyExtendedHistory: Reader = {
  format: 'Spotify extended history',
  recognises: (head) => isJsonWith(head, 'ts', 'ms_played', 'master_metadata_track_name'),
  async *read(source) {
    for await (const { item } of jsonItems(source, ['$.*'])) {
      const end = playTimeField(item.ts);
      const listenedMs = countField(item.ms_played);
      const song = songOf({
        title: item.master_metadata_track_name,
        artist: item.master_metadata_album_artist_name,
        album: item.master_metadata_album_album_name,
      });
      if (!song || !end) yield leftOut(item.episode_name || item.audiobook_title ? 'notMusic' : 'incomplete');
      else if (listenedMs < PLAY_MIN_MS) yield leftOut('short');
      else if (item.incognito_mode === true) yield leftOut('private');
      else yield { type: 'play', song, ...startOf(end - listenedMs, item.offline_timestamp), listenedMs };
    }
  },
};
