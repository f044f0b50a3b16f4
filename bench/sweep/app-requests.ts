// Makes requests for every Subsonic call. A call ignores the parameters that it doesn't know, so all get the same ones,
// and an id that suits their name.
import { APP_MIXES } from '../../lib/music/mix-keys.ts';
import { internetRadio } from '../../peer/features/stations/subsonic.ts';
import { ENDPOINTS } from '../../peer/http/subsonic/endpoints.ts';
import { toSubsonicPlaylistId, toSubsonicSongId } from '../../peer/http/subsonic/ids.ts';
import type { AppPath } from '../scale/requests.ts';
import { type LeftOut, mapValues, type SweepRequest } from './request.ts';
import { RETRIED_SEARCHES, type Samples, SEARCH_WORD } from './samples.ts';

type Values = Readonly<Record<string, string | number>>;

const ALBUM_LISTS =
  'random newest highest frequent recent alphabeticalByName alphabeticalByArtist starred byYear byGenre';
const SYNC_PAGE = 500;

function idFor(call: string, { song, album, artist, longPlaylist }: Samples): string {
  if (/Playlist/.test(call)) return toSubsonicPlaylistId(longPlaylist);
  if (/Artist|SimilarSongs2/.test(call)) return artist.id;
  return /Album|Directory/.test(call) ? album : toSubsonicSongId(song);
}

function variantsOf(call: string, { album, podcast, smartPlaylists }: Samples): Readonly<Record<string, Values>> {
  if (call.startsWith('getAlbumList'))
    return Object.fromEntries(ALBUM_LISTS.split(' ').map((type) => [type, { type }]));
  const sync = { query: '', songCount: SYNC_PAGE, songOffset: SYNC_PAGE, albumCount: 0, artistCount: 0 };
  const mixes = Object.fromEntries(APP_MIXES.entries().map(([id, kind]) => [`mix ${kind}`, id]));
  const listed: Record<string, Record<string, Values>> = {
    getPlaylist: {
      xml: { f: 'xml' },
      ...mapValues({ ...smartPlaylists, ...mixes }, (id) => ({ id: toSubsonicPlaylistId(id) })),
    },
    getStarred2: { xml: { f: 'xml' } },
    getAlbum: { podcast: { id: podcast } },
    search3: { sync, ...mapValues(RETRIED_SEARCHES, (query) => ({ query })) },
    setRating: { album: { id: album } },
  };
  return { '': {}, ...listed[call] };
}

export function appRequests(samples: Samples, app: AppPath): (SweepRequest | LeftOut)[] {
  const song = toSubsonicSongId(samples.song);
  const common = {
    query: SEARCH_WORD,
    any: SEARCH_WORD,
    artist: samples.artist.name,
    genre: samples.genre.name,
    fromYear: 2005,
    toYear: 2012,
    startSongId: song,
    endSongId: toSubsonicSongId(samples.songs.at(-1) as string),
    mediaId: song,
    mediaType: 'song',
    rating: 4,
    position: 1_000,
    action: 'status',
  };

  return Object.keys({ ...ENDPOINTS, ...internetRadio }).flatMap((call): (SweepRequest | LeftOut)[] => {
    if (call === 'deletePlaylist') return [{ name: call, reason: 'would take away what other requests need' }];
    return Object.entries(variantsOf(call, samples)).map(([variant, given]) => ({
      name: `${call} ${variant}`.trim(),
      isWrite: !/^(get|search|find|ping|stream|download$|tokenInfo)/.test(call),
      prepare(index: number) {
        const playlist = call === 'updatePlaylist' && { playlistId: idFor(call, samples), songIdToAdd: song };
        const created = call.startsWith('create') && {
          name: `App ${index}`,
          songId: song,
          streamUrl: `http://radio.invalid/app${index}`,
        };
        const parameters = { ...common, id: idFor(call, samples), ...playlist, ...created, ...given };
        return { method: 'GET', path: app(call, parameters) };
      },
    }));
  });
}
