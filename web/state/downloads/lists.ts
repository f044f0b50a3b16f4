// Fetches a download's current songs. They must come from a computer, since songs missing from the list are deleted.
import type { HiddenJson } from '../../../lib/api/hidden.ts';
import type { AlbumPageJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { HTTP_PAGE_ALBUMS_MAX, HTTP_PAGE_SONGS_MAX as limit, HTTP_SONGS_MAX } from '../../../lib/limits.ts';
import { allowedVersions } from '../../../lib/playback/allowed-versions.ts';
import { askComputer } from '../../api/client.ts';
import { NoResponseError } from '../../api/machines.ts';
import { isStored } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import { downloads as words } from '../../locales/later-texts.ts';
import type { Download } from '../../storage/downloads.ts';
import { isAmong, recordingOf } from '../library/marks.ts';
import { setAside } from './moved-lists.ts';
import { isAtHome, type Owner } from './owner.ts';
import { type SongRow, withWithheld } from './withheld.ts';

interface Row {
  /** Null while the library lacks the song. */
  readonly song: SongJson | null;
  readonly songId?: string;
  readonly otherIds?: readonly string[];
  readonly item?: NonNullable<Download['items']>[number];
}

interface Page {
  readonly about: Pick<Download, 'name' | 'album' | 'playlist' | 'mix' | 'isGone'>;
  readonly rows: readonly Row[];
}

const albumPage = ({ album, tracks }: AlbumPageJson): Page => ({
  about: { name: album.name, album },
  rows: tracks.map((song) => ({ song })),
});

/** A list that the house no longer has. A folder loses its name, because it may have been hidden. */
export const asGone = (list: Download): Download => ({
  ...list,
  ...(list.href.startsWith('/folders/') && { name: words.goneFolder }),
  isGone: true,
});

async function pageOf({ href, name, isGone, songs: stored }: Download, offset: number): Promise<Page> {
  const [, kind, id = ''] = href.split('/');
  if (kind === 'playlists') {
    const { items, ...playlist } = await askComputer('GET /api/playlists/:id', {
      params: { id },
      query: { offset, limit },
    });
    const rows = items.map(({ song, ...item }) => ({ song, songId: item.songId, item }));
    return { about: { name: playlist.name, playlist }, rows };
  }
  if (kind === 'mixes') {
    const mix = await askComputer('GET /api/mixes/:id', { params: { id }, query: { profile: profile.peek() } });
    return { about: { name, mix }, rows: mix.suggestions.slice(offset, offset + limit) };
  }
  if (kind === 'liked') {
    const { stars } = await askComputer('GET /api/stars', { query: { profile: profile.peek(), offset, limit } });
    return { about: { name }, rows: stars };
  }
  if (kind === 'folders') {
    const query = { folder: id || undefined, offset, limit };
    const { total, songs } = await askComputer('GET /api/tree/songs', { query });
    // Hiding makes other folders go but only empties the top one, whose download keeps its songs as theirs do.
    const kept = total === 0 ? stored.slice(offset, offset + limit) : songs;
    const back = isGone && id ? await askComputer('GET /api/tree', { query: { folder: id, limit: 1 } }) : undefined;
    const about = { name: back?.folder.name ?? name, ...(total === 0 && { isGone: true }) };
    return { about, rows: kept.map((song) => ({ song })) };
  }
  return albumPage(await askComputer('GET /api/albums/:id', { params: { id } }));
}

/** The songs that a download had before its house was rebuilt from a backup, and that the house hasn't listed again. */
function awaitedRows({ songs, items, awaited, mix }: Download, listed: readonly Row[]): Row[] {
  // A mix has other songs every day, so it only keeps its old ones until there are new ones.
  const ids = new Set(mix && listed.length > 0 ? [] : awaited);
  const back = new Set(listed.flatMap(({ song }) => (song ? [song.id, recordingOf(song)] : [])));
  for (const { songId } of listed) if (songId) back.add(songId);
  return songs.flatMap((song, i) => (isAmong(song, ids) && !isAmong(song, back) ? { song, item: items?.[i] } : []));
}

/** A hand-made playlist and Liked Songs still name the songs outside a limit, so whatever they don't name was removed.
 *  Liked Songs doesn't name the clean versions that replace explicit songs. */
function membershipTest({ href }: Download, { about }: Page, listed: readonly Row[], hidden: HiddenJson) {
  const ids = new Set(listed.flatMap(({ item, songId = '', otherIds = [] }) => item?.id ?? [songId, ...otherIds]));
  return ({ song, item }: SongRow): boolean => {
    if (about.playlist && !about.playlist.rules) return !item || ids.has(item.id);
    return href !== '/liked' || Boolean(hidden.explicitOff) || isAmong(song, ids);
  };
}

/** Fetches the list as it is now, without the songs that the listener has hidden or turned off. A stored song that has
 *  left the library stays while the list names it, because this may be its last copy. */
export async function currentList(download: Download, hidden: HiddenJson, firstPage?: Page): Promise<Download> {
  const first = firstPage ?? (await pageOf(download, 0));
  const pages = [first];
  // An album comes whole.
  while (!first.about.album && pages.at(-1)?.rows.length === limit)
    pages.push(await pageOf(download, pages.length * limit));

  const hiddenIds = new Set(hidden.songs);
  const stored = new Map<string | undefined, SongJson>();
  for (const song of download.songs) if (isStored(song.id)) stored.set(song.id, song).set(recordingOf(song), song);

  const listed = pages.flatMap((page) => page.rows);
  const awaited = awaitedRows(download, listed);
  const known = [...listed, ...awaited]
    .map(({ song, songId, item }) => ({ song: song ?? stored.get(songId), item }))
    .flatMap(({ song, item }) => (song ? { song, item } : []));
  const all = await withWithheld(known, download, membershipTest(download, first, listed, hidden));
  const rows = all.filter(({ song }) => !isAmong(song, hiddenIds));

  const songs = rows.map(({ song }) => song);
  const allowed = hidden.explicitOff
    ? await allowedVersions(songs, (ids) =>
        askComputer('POST /api/explicit/check', { body: { profile: profile.peek(), songs: ids } }),
      )
    : songs;

  return {
    // A renamed album has a new id.
    href: first.about.album ? `/albums/${first.about.album.id}` : download.href,
    ...first.about,
    ...(awaited.length > 0 && { awaited: awaited.flatMap(({ song }) => song?.id ?? []) }),
    songs: allowed.filter((song) => song !== null),
    items: rows.flatMap(({ item }, i) => (allowed[i] && item) ?? []),
  };
}

/** Like `currentList`, but follows a list to its new address. An album that was split becomes a download for each
 *  half. */
export async function currentLists(download: Download, hidden: HiddenJson): Promise<Download[]> {
  if (download.href.startsWith('/albums/')) return currentAlbums(download, hidden);

  const first = await pageOf(download, 0);
  // A smart playlist is emptied when the library in its rules ends, and then keeps its songs like a deleted one.
  const usesLibrary = JSON.stringify(first.about.playlist?.rules)?.includes('"field":"library"');
  if (usesLibrary && first.rows.length === 0 && download.songs.length > 0) return [{ ...download, isGone: true }];

  // A playlist that was restored from the trash has a new address.
  const href = first.about.playlist ? `/playlists/${first.about.playlist.id}` : download.href;
  return [await currentList({ ...download, href }, hidden, first)];
}

/** An album is found by its songs, because its id may have changed or passed to another album. */
async function currentAlbums(download: Download, hidden: HiddenJson): Promise<Download[]> {
  const id = download.formerAlbumId ?? download.href.replace('/albums/', '');
  const step = Math.ceil(download.songs.length / HTTP_SONGS_MAX);
  const body = { id, songs: download.songs.filter((_, i) => i % step === 0).map((song) => song.id) };
  const { found, isIdTaken } = await askComputer('POST /api/albums/find', { body });
  const [first, ...otherHalves] = found.map(albumPage);
  if (!first) return [{ ...(isIdTaken ? setAside(download) : download), isGone: true }];

  const others = await Promise.all(otherHalves.map((page) => currentList({ ...download, songs: [] }, hidden, page)));
  const moved = new Set(others.flatMap(({ songs }) => songs.map((song) => song.id)));
  const songs = download.songs.filter((song) => !isAmong(song, moved));
  return [await currentList({ ...download, songs }, hidden, first), ...others];
}

/** Stores the listener's likes, playlists and settings. Where an optional request fails, the stored answer stays.
 *  @returns what the listener has hidden */
export async function rememberListener(who: Owner): Promise<HiddenJson> {
  const query = { profile: profile.peek() };
  const before = await who.store.get('remembered', '');
  const [hidden, liked, placements, genres, playlists, autoplay] = await Promise.all([
    askComputer('GET /api/hidden', { query }),
    askComputer('GET /api/stars/ids', { query }).catch(() => undefined),
    askComputer('GET /api/playlists/placements', { query }).catch(() => before?.placements),
    askComputer('GET /api/genres', { query: { limit: HTTP_PAGE_ALBUMS_MAX } }).catch(() => before?.genres),
    askComputer('GET /api/playlists', { query: { countSmart: false } }).catch(() => before?.playlists),
    askComputer('GET /api/autoplay', { query }).catch(() => before?.autoplay),
  ]);

  if (!(await isAtHome(who))) throw new NoResponseError(undefined);
  // A device with no space left must still update its lists, because that may free space.
  await Promise.all([
    who.store.set('remembered', '', { hidden, placements, genres, playlists, autoplay }),
    liked && who.store.set('liked', '', [...liked.songs, ...liked.albums, ...liked.artists]),
  ]).catch(console.warn);
  return hidden;
}
