// Extra information about an artist or album. Other servers get it from the internet; ours comes from the library.
// An unknown id isn't refused, because some apps ask about everything that they list and stop at an error.
import type { ArtistJson } from '../../../lib/api/library.ts';
import type { SongId } from '../../../lib/ids.ts';
import { SUGGESTIONS_MAX } from '../../../lib/limits.ts';
import { toArtistJson } from '../../library/album-json.ts';
import { NO_COVER } from '../../library/placeholder.ts';
import { artistImageBase, artistImageUrl } from './artist-images.ts';
import type { Content } from './response.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { exampleIdOf } from './folders.ts';
import { parseSubsonicId } from './ids.ts';
import { suggestedTo } from './music-folders.ts';
import { toSubsonicArtists } from './to-subsonic.ts';

/** The specification's default for `count`. */
const SIMILAR_ARTISTS = 20;
/** Several of the similar songs are usually by the same artist. */
const SONGS_PER_ARTIST = 3;

/** In pixels. The web app uses the same sizes, so they share their thumbnails. */
const IMAGE_SIDES = { small: 96, medium: 320, large: 800 } as const;

/** The protocol also accepts the id of one of the artist's songs or albums. */
async function artistIdIn(call: Call): Promise<string | undefined> {
  const { scope, parameters } = call;
  const thing = parseSubsonicId(await exampleIdOf(call, parameters.text('id')));
  if (thing?.kind === 'song') return (await scope.songs.get(thing.id as SongId))?.artists?.[0]?.id;
  if (thing?.kind === 'album') return (await scope.library.album(thing.id))?.album.artists[0]?.id;
  return thing?.kind === 'artist' ? thing.id : undefined;
}

/** As in the web app, these are the artists of the songs that are most like one of this artist's songs. */
async function similarArtists(call: Call, id: string, count: number): Promise<ArtistJson[]> {
  const { catalog, suggestions } = await call.peer.session();
  const { library, limit } = call.scope;
  const [seed] = (await (await library.songsOfArtist(id, { limit: 1, offset: 0 }))?.songs.toArray()) ?? [];
  if (seed === undefined || count === 0) return [];

  const query = { limit: Math.min(SUGGESTIONS_MAX, count * SONGS_PER_ARTIST), ...suggestedTo(call) };
  // A suggestion has the reason `rest` if nothing in particular links it to the seed, and it has no genre.
  const close = (await suggestions.similar(seed.id as SongId, query)).filter(({ reason }) => reason.kind !== 'rest');
  const ids = new Set(close.flatMap(({ song }) => song.artists?.[0]?.id ?? []));
  ids.delete(id);

  const all = await catalog.library();
  const artists = [...ids].flatMap((other) => all.artist(other) ?? []);
  return artists.slice(0, count).map((artist) => toArtistJson(artist, all, limit));
}

/** Navic requires all three addresses, so an artist without a picture gets one that shows a cover or the placeholder. */
async function imageUrls(call: Call, artist: ArtistJson | undefined): Promise<Content> {
  const base = await artistImageBase(call);
  const url = artist === undefined ? base + NO_COVER : (artistImageUrl(base, artist) ?? base + artist.id);
  return {
    smallImageUrl: `${url}&size=${IMAGE_SIDES.small}`,
    mediumImageUrl: `${url}&size=${IMAGE_SIDES.medium}`,
    largeImageUrl: `${url}&size=${IMAGE_SIDES.large}`,
  };
}

async function artistInfo(call: Call): Promise<Content> {
  const count = call.parameters.maybeWhole('count') ?? SIMILAR_ARTISTS;
  const id = await artistIdIn(call);
  const page = id === undefined ? null : await call.scope.library.artist(id);
  const images = await imageUrls(call, page?.artist);
  if (page === null) return { ...images, similarArtist: [] };

  const similar = await similarArtists(call, page.artist.id, count);
  return {
    musicBrainzId: page.artist.musicBrainzId,
    ...images,
    similarArtist: await toSubsonicArtists(call, similar),
  };
}

/** The protocol also accepts the id of one of the album's songs. */
async function albumInfo(call: Call): Promise<Content> {
  const { scope, parameters } = call;
  const thing = parseSubsonicId(await exampleIdOf(call, parameters.text('id')));
  const id = thing?.kind === 'song' ? (await scope.songs.get(thing.id as SongId))?.albumId : thing?.id;
  const page = id?.startsWith('al-') ? await scope.library.album(id) : null;
  return { albumInfo: { musicBrainzId: page?.album.musicBrainzId } };
}

export const info: Endpoints = {
  getAlbumInfo: albumInfo,
  getAlbumInfo2: albumInfo,
  getArtistInfo: async (call) => ({ artistInfo: await artistInfo(call) }),
  getArtistInfo2: async (call) => ({ artistInfo2: await artistInfo(call) }),
};
