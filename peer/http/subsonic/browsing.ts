// Calls that open one artist, album, song or folder, and the lists of all artists and genres.
import type { ArtistJson, ArtistPageJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { LazyList } from '../../../lib/collections/lazy-list.ts';
import { isAudiobookGenre } from '../../../lib/playback/resumable.ts';
import { PeerError } from '../../../lib/errors.ts';
import { artistIdOf as artistIdNamed } from '../../../storage/library/names.ts';
import { NO_ARTIST, otherSongsIdOf } from '../../../storage/library/other-songs.ts';
import { UNKNOWN_ARTIST } from '../../../storage/library/tag-path.ts';
import { musicOutside } from '../../library/folders/music-outside.ts';
import { scopeKey } from '../../library/libraries.ts';
import { artistImageBase } from './artist-images.ts';
import { artistIndex, hasAlbums, unknownArtistIn } from './artist-index.ts';
import type { Content } from './response.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { isFolderId, isPartOf, openTree, partSuffixOf, type Tree } from './folder-ids.ts';
import { exampleIdOf, folderDirectory, topChildrenOf, topSongsOf } from './folders.ts';
import { attributesOf } from './format/xml.ts';
import { albumIdOf, artistIdOf, songIdOf, parseSubsonicId } from './ids.ts';
import {
  albumPage,
  artistEntries,
  toSubsonicAlbums,
  toSubsonicArtists,
  toSubsonicFolders,
  toSubsonicSongs,
} from './to-subsonic.ts';
import { FOLDER, musicFolders } from './music-folders.ts';
import { Written } from '../body/parts.ts';
import { rankedSongs } from '../routes/library.ts';
import { found } from '../shared.ts';

/** Articles that the order of names leaves out. */
const IGNORED_ARTICLES = 'The El La Los Las Le Les';
const ALL = { limit: Number.MAX_SAFE_INTEGER, offset: 0 };
const TOP_SONGS = 50;

async function artistsOfAlbums(call: Call, { view }: Tree): Promise<LazyList<ArtistJson>> {
  const { catalog } = await call.peer.session();
  const { artists } = await call.scope.library.within({ ...call.scope, listed: view.scope }).lazyArtists('', ALL);
  const unknown = LazyList.from([unknownArtistIn(await catalog.library(), view.scope)]);
  const isListed = (artist: ArtistJson): boolean => hasAlbums(artist) && musicOutside(view).isListed(artist.id);
  return artists.concat(unknown).mapSlices((some) => some.filter(isListed));
}

const indexFor = async (call: Call, shown?: Tree): Promise<Written> =>
  new Written(await artistIndex(call, call.format.kind === 'xml' ? 'xml' : 'json', await artistImageBase(call), shown));

/** Lists the top shown folders and their songs, and the artists of all other music, unless the app already has them. */
async function indexes(call: Call): Promise<Content> {
  const tree = await openTree(call);
  const { view, chosen } = tree;

  // The addresses of pictures differ from app to app, and must not count as a change.
  const contents = await artistIndex(call, 'json', '', tree);
  if (!view.isEmpty) contents.push(Buffer.from(view.digest));
  // Another limit can change what the entries hold without changing the entries.
  contents.push(Buffer.from(scopeKey(call.scope.limit)));

  const { changeTimes } = await call.peer.session();
  // Each person has their own index, because it includes their likes and ratings.
  const list = chosen.length > 0 ? `library/${chosen.join('-')}` : 'artists';
  const lastModified = await changeTimes.of(`${list}/${call.who.profile}`, contents);
  const fields = { ignoredArticles: IGNORED_ARTICLES, lastModified };
  if (Number(call.parameters.maybeText('ifModifiedSince')) >= lastModified) return { indexes: fields };

  const index = await indexFor(call, tree);
  return { indexes: { ...fields, index, ...(!view.isEmpty && { child: await topSongsOf(call, tree) }) } };
}

async function albumWithSongs(call: Call, id: string): ReturnType<typeof albumPage> {
  return albumPage(call, found(await call.scope.library.album(id, { withHolders: false }), 'album'));
}

type ArtistWithAlbums = Pick<ArtistPageJson, 'albums' | 'artist'>;

async function unknownArtist(call: Call): Promise<ArtistWithAlbums> {
  const query = { words: '', order: 'name', seed: 0, otherSongs: true, artist: NO_ARTIST, ...ALL } as const;
  const { catalog } = await call.peer.session();
  const { albums } = await call.scope.library.albums(query);
  return { artist: unknownArtistIn(await catalog.library(), call.scope.listed), albums };
}

/** An artist's own albums. A guest artist has none, and gets the albums that they appear on, so that their page is not
 *  empty. */
async function artistWithAlbums(call: Call, id: string): Promise<ArtistWithAlbums> {
  if (id === NO_ARTIST) return unknownArtist(call);
  const { library } = call.scope;
  const { artist, albums, appearsOn } = found(await library.artist(id), 'artist');
  const others = artist.otherSongs ? await library.album(otherSongsIdOf(id)) : null;
  const own = others ? [...albums, others.album] : albums;
  return { artist, albums: own.length > 0 ? own : appearsOn };
}

/** A music folder holds the shown folders, and the artists of all other music. */
async function musicFolder(call: Call, id: number): Promise<Content> {
  const { name } =
    id === FOLDER.id
      ? FOLDER
      : found(
          (await musicFolders(call)).find((one) => one.id === id),
          'folder',
        );
  const tree = await openTree(call, id === FOLDER.id ? [] : [id]);
  const entryIdOf = (artist: string): string => (isPartOf(tree, artist) ? artist + partSuffixOf(tree) : artist);

  const artists = await artistEntries(call, await artistsOfAlbums(call, tree));
  const child = artists.map(({ name, albumCount: _, roles: _roles, artistImageUrl: _url, ...artist }) => ({
    ...artist,
    id: entryIdOf(artist['id'] as string),
    title: name,
    artist: name,
    isDir: true,
  }));
  return { id: String(id), name, child: (await topChildrenOf(call, tree)).concat(child) };
}

/** Lists a folder for apps that browse by folders. An artist holds albums, and an album holds songs. */
async function directory(call: Call, id: string): Promise<Content> {
  if (isFolderId(id)) return folderDirectory(call, id);
  if (/^\d+$/.test(id)) return musicFolder(call, Number(id));

  const thing = parseSubsonicId(id);
  if (thing?.kind === 'album') {
    const { album, song } = await albumWithSongs(call, thing.id);
    return { id: album['id'], name: album['name'], parent: album['artistId'], child: song };
  }
  if (thing?.kind !== 'artist') throw new PeerError('NOT_FOUND', 'there is no such folder');
  const { artist, albums } = await artistWithAlbums(call, thing.id);
  const name = artist.name || UNKNOWN_ARTIST;
  return { id: artist.id, name, parent: String(FOLDER.id), child: await toSubsonicFolders(call, albums) };
}

/** The songs of an artist that this house plays most, then the others, without those that the listener hides. */
async function topSongs(call: Call): Promise<readonly SongJson[]> {
  const { peer, scope, parameters, who } = call;
  const count = parameters.maybeWhole('count') ?? TOP_SONGS;
  const id = parameters.maybeText('id') ?? artistIdNamed(parameters.maybeText('artist') ?? '');
  const ranked = (await rankedSongs({ core: peer, scope }, id, who.profile)).map(({ song }) => song);
  return ranked.filter(({ genre }) => !genre.some(isAudiobookGenre)).slice(0, count);
}

export const browsing: Endpoints = {
  getArtists: async (call) => ({ artists: { ignoredArticles: IGNORED_ARTICLES, index: await indexFor(call) } }),
  getIndexes: indexes,
  getArtist: async (call) => {
    const id = artistIdOf(await exampleIdOf(call, call.parameters.text('id')));
    const { artist, albums } = await artistWithAlbums(call, id);
    const [shown] = await toSubsonicArtists(call, [artist]);
    return { artist: { ...shown, albumCount: albums.length, album: await toSubsonicAlbums(call, albums) } };
  },
  getAlbum: async (call) => {
    const { album, song } = await albumWithSongs(call, albumIdOf(call.parameters.text('id')));
    // Clementine drops the whole library if an album has any child element other than a song.
    const details = call.parameters.maybeText('c') === 'Clementine' ? attributesOf(album) : album;
    return { album: { ...details, song } };
  },
  getSong: async (call) => {
    const song = found(await call.scope.songs.get(songIdOf(call.parameters.text('id'))), 'song');
    return { song: (await toSubsonicSongs(call, [song]))[0] };
  },
  getMusicDirectory: async (call) => ({ directory: await directory(call, call.parameters.text('id')) }),
  getGenres: async (call) => {
    const { genres } = await call.scope.library.genres('', ALL);
    return {
      genres: {
        genre: genres.map(({ name, songs, albums }) => ({ value: name, songCount: songs, albumCount: albums })),
      },
    };
  },
  getTopSongs: async (call) => ({ topSongs: { song: await toSubsonicSongs(call, await topSongs(call)) } }),
};
