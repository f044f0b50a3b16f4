// Converts songs, albums and artists to Subsonic's objects. Unknown fields are left out, because some apps fail on an
// empty string, and take an empty date for a star. Integer fields are rounded, because a single fraction makes some
// apps reject the whole response.
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import { bookmarkedMsOf } from '../../library/progress.ts';
import type { AlbumJson, ArtistJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { SongId } from '../../../lib/ids.ts';
import { isAudiobookGenre } from '../../../storage/library/audiobooks.ts';
import type { Library } from '../../../storage/library/library.ts';
import { albumOrOthers, NO_ARTIST, OTHER_SONGS, otherSongsIdOf } from '../../../storage/library/other-songs.ts';
import { UNKNOWN_ARTIST } from '../../../storage/library/tag-path.ts';
import { type Count, UNDATED_BEFORE } from '../../user-data/play.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import type { People } from '../../user-data/user-data.ts';
import { artistImageBase, artistImageUrl } from './artist-images.ts';
import type { Content } from './response.ts';
import { toSubsonicDate } from './format/date.ts';
import type { Call } from './endpoint.ts';
import { toSubsonicCoverId, toSubsonicSongId } from './ids.ts';
import { type LibraryScope, tracksOn } from '../../library/libraries.ts';
import { NO_COVER } from '../../library/placeholder.ts';
import { uniquePathOf } from './song-path.ts';
import { addSongTags } from './song-tags.ts';
import { viewerOf } from './viewer.ts';

/** A known length is at least one second, because some apps drop a song whose duration is 0. */
export const toSubsonicSeconds = (ms: number): number => (ms > 0 ? Math.max(1, Math.round(ms / 1_000)) : 0);

const unlessEmpty = <T extends number | string>(value: T): T | undefined =>
  value === 0 || value === '' ? undefined : value;
export const toSubsonicCover = (cover: string | null | undefined): string =>
  cover ? toSubsonicCoverId(cover) : NO_COVER;
const named = (name: string): Content => ({ name });

/** The person who made the request, and the data from which their likes, ratings and plays are read. */
interface Asker {
  readonly people: People;
  readonly profile: Profile;
  /** The people whose listening this person may see. */
  readonly visible: readonly Profile[];
  readonly library: Library;
  readonly limit: LibraryScope | undefined;
}

type Person = Pick<Asker, 'people' | 'profile'>;

function starredShown({ people, profile }: Person, id: string, storedIds?: readonly SongId[]): string | undefined {
  const at = people.stars.at(profile, id, storedIds);
  return at === undefined ? undefined : toSubsonicDate(at);
}

const ratingShown = ({ people, profile }: Person, id: string, storedIds?: readonly SongId[]): number | undefined =>
  people.ratings.ratingOf(profile, id, storedIds);

/** A person's star and rating for an album or artist. */
export const marksShown = (person: Person, id: string): Content => ({
  starred: starredShown(person, id),
  userRating: ratingShown(person, id),
});

/** The average counts only people whose listening the caller may see, so that it reveals no private rating. */
function averageRatingShown({ people, visible }: Asker, id: string, storedIds: readonly SongId[]): number | undefined {
  let sum = 0;
  let count = 0;
  for (const profile of visible) {
    const rating = people.ratings.ratingOf(profile, id, storedIds);
    if (rating === undefined) continue;
    sum += rating;
    count += 1;
  }
  return count === 0 ? undefined : Math.round((100 * sum) / count) / 100;
}

/** The date of the last play. An imported play count may come without one. */
const playedShown = (count: Count | undefined): string | undefined =>
  count === undefined || count.lastAt < UNDATED_BEFORE ? undefined : toSubsonicDate(count.lastAt);

/** The person's own plays of an album's songs. */
function albumCountOf({ people, profile, library, limit }: Omit<Asker, 'visible'>, id: string): Count | undefined {
  const album = albumOrOthers(library, id);
  let times = 0;
  let lastAt = 0;
  for (const song of album ? tracksOn(library, limit, album) : []) {
    const { id: songId } = song;
    // Most songs have only one id, and passing it saves looking up the others.
    const storedIds = library.recordings.standsAlone(song) && !song.is('reissue') ? [songId] : undefined;
    const count = people.plays.countOf(profile, songId, storedIds);
    if (count === undefined) continue;
    times += count.times;
    lastAt = Math.max(lastAt, count.lastAt);
  }
  return times === 0 ? undefined : { times, lastAt };
}

// The objects below are written without spread syntax, which would make long lists several times slower.

function songShown(asker: Asker, song: SongJson): Content {
  const { artists = [], albumArtists = [], trackLoudness, albumLoudness } = song;
  const albumId = song.albumId ?? otherSongsIdOf(artists[0]?.id);
  const storedIds = asker.library.recordings.storedIds(song.id as SongId);
  const count = asker.people.plays.countOf(asker.profile, song.id as SongId, storedIds);
  const shown = {
    id: toSubsonicSongId(song.id),
    parent: albumId,
    isDir: false,
    title: song.title,
    album: song.album || OTHER_SONGS,
    albumId,
    artist: song.artist || UNKNOWN_ARTIST,
    artistId: artists[0]?.id ?? NO_ARTIST,
    track: unlessEmpty(song.shownTrack ?? song.track),
    discNumber: unlessEmpty(song.shownDisc ?? song.disc),
    year: unlessEmpty(song.year),
    genre: song.genre[0],
    genres: song.genre.map(named),
    coverArt: toSubsonicCover(song.cover),
    size: song.sizeBytes,
    contentType: song.contentType,
    suffix: song.suffix,
    duration: toSubsonicSeconds(song.durationMs),
    bitRate: Math.round(song.bitrate / 1_000),
    bitDepth: unlessEmpty(song.bitsPerSample ?? 0),
    samplingRate: unlessEmpty(song.samplesPerSecond ?? 0),
    channelCount: unlessEmpty(song.channels ?? 0),
    path: uniquePathOf(song, asker.library),
    isVideo: false,
    type: song.genre.some(isAudiobookGenre) ? 'audiobook' : 'music',
    mediaType: 'song',
    created: toSubsonicDate(song.addedAtMs ?? 0),
    starred: starredShown(asker, song.id, storedIds),
    userRating: ratingShown(asker, song.id, storedIds),
    averageRating: averageRatingShown(asker, song.id, storedIds),
    playCount: count?.times,
    played: playedShown(count),
    bookmarkPosition: bookmarkedMsOf(asker.people, asker.profile, song.id as SongId),
    artists,
    displayArtist: unlessEmpty(song.artist),
    albumArtists,
    displayAlbumArtist: unlessEmpty(song.albumArtist),
    displayComposer: unlessEmpty((song.composers ?? []).join(', ')),
    replayGain: {
      trackGain: trackLoudness?.gainDb,
      trackPeak: trackLoudness?.peak || undefined,
      albumGain: albumLoudness?.gainDb,
      albumPeak: albumLoudness?.peak || undefined,
    },
  };
  addSongTags(shown, song);
  return shown;
}

export function albumShown(asker: Omit<Asker, 'visible'>, album: AlbumJson): Content {
  const count = albumCountOf(asker, album.id);
  const artist = album.artists.length > 1 ? album.artists.map(({ name }) => name).join(', ') : album.artist;
  return {
    id: album.id,
    name: album.name,
    artist: artist || UNKNOWN_ARTIST,
    artistId: album.artists[0]?.id ?? NO_ARTIST,
    artists: album.artists,
    displayArtist: unlessEmpty(artist),
    songCount: album.songs,
    duration: toSubsonicSeconds(album.durationMs),
    created: toSubsonicDate(album.addedAtMs),
    year: unlessEmpty(album.year),
    genre: album.genres[0],
    genres: album.genres.map(named),
    coverArt: toSubsonicCover(album.cover),
    starred: starredShown(asker, album.id),
    userRating: ratingShown(asker, album.id),
    playCount: count?.times,
    played: playedShown(count),
    sortName: album.sortName,
    musicBrainzId: album.musicBrainzId,
    moods: album.moods,
    explicitStatus: album.explicitStatus,
    isCompilation: album.isCompilation,
    version: album.version,
    releaseDate: datePartsOf(album.releaseDate),
    originalReleaseDate: datePartsOf(album.originalReleaseDate),
    releaseTypes: album.releaseTypes,
    recordLabels: album.recordLabels?.map(named),
    discTitles: album.discTitles,
  };
}

function datePartsOf(date: string | undefined): Content | undefined {
  if (date === undefined) return undefined;
  const [year, month, day] = date.split('-').map(Number);
  return { year, month, day };
}

function rolesOf({ albums, otherSongs, songs }: ArtistJson): string[] {
  const roles = albums > 0 || otherSongs ? ['albumartist'] : [];
  if (songs > 0) roles.push('artist');
  return roles;
}

/** @param asker undefined leaves out the person's like and rating @param imageBase see `artistImageBase` */
export function artistShown(asker: Person | undefined, artist: ArtistJson, imageBase: string): Content {
  return {
    id: artist.id,
    name: artist.name || UNKNOWN_ARTIST,
    albumCount: artist.albums + (artist.otherSongs ? 1 : 0),
    coverArt: toSubsonicCover(artist.cover),
    artistImageUrl: artistImageUrl(imageBase, artist),
    starred: asker && starredShown(asker, artist.id),
    userRating: asker && ratingShown(asker, artist.id),
    sortName: artist.sortName,
    musicBrainzId: artist.musicBrainzId,
    roles: rolesOf(artist),
  };
}

/** The fields of an album that are left out when it is shown as a folder. */
const NOT_IN_FOLDERS = new Set([
  'isCompilation',
  'version',
  'releaseDate',
  'originalReleaseDate',
  'releaseTypes',
  'recordLabels',
  'discTitles',
]);

/** An album for apps that browse by folder. It keeps two fields that aren't in the specification, because
 *  py-opensonic requires `name` and Chora requires `songCount`. */
export function folderOf(album: Content): Content {
  const folder: Record<string, unknown> = {};
  for (const field in album) if (album[field] !== undefined && !NOT_IN_FOLDERS.has(field)) folder[field] = album[field];
  const { name, artistId } = album;
  return Object.assign(folder, { title: name, album: name, parent: artistId, isDir: true, mediaType: 'album' });
}

async function askerOf(call: Call): Promise<Asker> {
  const { catalog, people } = await call.peer.session();
  const library = await catalog.soFar();

  const viewer = await viewerOf(call);
  const everyone = people.profiles.all().map((person) => person.profile);
  const visible = everyone.filter((person) => viewer.seesListeningOf(person));
  return { people, profile: call.who.profile, library, limit: call.scope.limit, visible };
}

/** For a list of any length. Its songs are converted while the response is being sent. */
export async function songEntries(call: Call, songs: LazyList<SongJson>): Promise<LazyList<Content>> {
  const asker = await askerOf(call);
  return songs.map((song) => songShown(asker, song));
}

/** An album and its songs. */
export async function albumPage(
  call: Call,
  { album, tracks }: { readonly album: AlbumJson; readonly tracks: LazyList<SongJson> },
): Promise<{ readonly album: Content; readonly song: LazyList<Content> | readonly Content[] }> {
  const asker = await askerOf(call);
  return { album: albumShown(asker, album), song: await tracks.map((song) => songShown(asker, song)).unlessShort() };
}

/** Like `songEntries`. Songs that nobody has any more, or that are outside the limit, are left out. */
export const songEntriesOf = async (call: Call, ids: readonly SongId[]): Promise<LazyList<Content>> =>
  songEntries(call, await call.scope.songs.list(ids, { withHolders: false }));

const listConverter =
  <T>(show: (asker: Asker, thing: T) => Content) =>
  async (call: Call, things: readonly T[]): Promise<Content[]> => {
    if (things.length === 0) return [];
    const asker = await askerOf(call);
    return LazyList.from(things)
      .map((thing) => show(asker, thing))
      .toArray();
  };

export const toSubsonicSongs = listConverter(songShown);
export const toSubsonicAlbums = listConverter(albumShown);
export const toSubsonicFolders = listConverter<AlbumJson>((asker, album) => folderOf(albumShown(asker, album)));

export async function artistEntries(call: Call, artists: LazyList<ArtistJson>): Promise<LazyList<Content>> {
  const imageBase = await artistImageBase(call);
  const { people } = await call.peer.session();
  const person = { people, profile: call.who.profile };
  return artists.map((artist) => artistShown(person, artist, imageBase));
}

export const toSubsonicArtists = async (call: Call, artists: readonly ArtistJson[]): Promise<Content[]> =>
  (await artistEntries(call, LazyList.from(artists))).toArray();
