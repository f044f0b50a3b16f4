// Actions for songs, in the menu of each song and of a selection.
import type { SongJson } from '../../../lib/api/songs.ts';
import type { InsertPlace } from '../../../lib/music/queue-edits.ts';
import { songsToQueue } from '../../../lib/playback/next.ts';
import { isGuest, session } from '../../api/session.ts';
import { startSongRadio } from '../../state/player/radio.ts';
import { common, radio, songMenu as words } from '../../locales/texts.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { linkItem, type MenuItem } from '../../components/menu.tsx';
import { openSheet } from '../../components/sheet.tsx';
import { showError, showToast } from '../../components/toast.tsx';
import { addSongs, takeBackPicks } from '../../state/player/edit-queue.ts';
import { hide, isHidden, isLiked, setLiked, recordingOf, unhide } from '../../state/library/marks.ts';
import { copyLinkItem } from '../../state/copy-link.ts';
import { runOrExplain } from '../../components/needs-computer.tsx';
import { isSongOutOfReach } from '../../components/download-mark.tsx';

export function enqueue(songs: readonly SongJson[], where: InsertPlace, message: (count: number) => string): void {
  const playable = songsToQueue(songs, isHidden).songs.filter((song) => !isSongOutOfReach(song));
  if (playable.length === 0 && songs.length > 0) showToast(common.notDownloadedMore);
  else addSongs(playable, where, message(playable.length));
}

export const playNext = (songs: readonly SongJson[]): void => enqueue(songs, 'next', words.isNext);
export const addToQueue = (songs: readonly SongJson[]): void => enqueue(songs, 'queue', words.isInQueue);

const adding = lazyModule(() => import('../playlists/add-sheet.tsx'));
const correcting = lazyModule(() => import('../song-details/correct-sheet.tsx'));
const details = lazyModule(() => import('../song-details/details-sheet.tsx'));
const deleting = lazyModule(() => import('../trash/delete-sheet.tsx'));

/** A small phone shows this many items without scrolling. */
const ITEMS_MAX = 11;

/** Opens the dialog that adds songs to a playlist. */
export async function addToPlaylist(songs: readonly SongJson[]): Promise<void> {
  const { addSheet } = await adding();
  openSheet(addSheet(songs));
}

/** Opens the dialog that corrects tags for everyone. */
export async function correct(songs: readonly SongJson[]): Promise<void> {
  const { correctSheet } = await correcting();
  openSheet(correctSheet(songs));
}

/** Edit info is rarely needed, so it is in Details for one song, and in the menu only for several. */
function editItems(songs: readonly SongJson[]): MenuItem[] {
  if (isGuest.value || songs.length === 0 || songs.some(({ isStation }) => isStation)) return [];
  return [{ icon: 'pen', text: words.correct, key: 'E', act: () => correct(songs) }];
}

/** Deleting files needs the login that changes this computer's music folders. */
export function deleteItems(songs: readonly SongJson[]): MenuItem[] {
  const act = async (): Promise<void> => openSheet(await (await deleting()).deleteSheet(songs));
  return session.value?.machine ? [{ icon: 'file', text: words.deleteFile, act }] : [];
}

function hideItems(songs: readonly SongJson[]): MenuItem[] {
  if (isGuest.value) return [];
  if (songs.every(isHidden)) return [{ icon: 'play', text: words.playAgain, act: () => unhide(songs) }];
  return [{ icon: 'close', text: words.never, act: () => hide(songs, () => takeBackPicks(songs)) }];
}

function saveItems(songs: readonly SongJson[]): MenuItem[] {
  if (isGuest.value) return [];
  const ids = songs.map(recordingOf);
  const areLiked = ids.every(isLiked);
  const text = areLiked ? words.loveNoMore : common.love;
  return [
    { icon: 'heart', text, key: 'L', worksOffline: true, act: () => setLiked('songs', ids, !areLiked) },
    { icon: 'list', text: words.addToPlaylist, key: 'A', worksOffline: true, act: () => addToPlaylist(songs) },
  ];
}

export const goToArtistItem = (id: string): MenuItem =>
  linkItem({ icon: 'artist', text: words.goToArtist, worksOffline: true, href: `/artists/${id}` });

function radioAndGoToItems(song: SongJson): MenuItem[] {
  const album = song.albumId;
  const artist = song.artists?.[0]?.id;
  const items: MenuItem[] = [{ icon: 'radio', text: radio.fromIt, act: () => startSongRadio(song) }];
  if (album)
    items.push(linkItem({ icon: 'album', text: words.goToAlbum, worksOffline: true, href: `/albums/${album}` }));
  if (artist) items.push(goToArtistItem(artist));
  return items;
}

/** Menu items for one song or several. Guests get those that change nothing.
 *  @param listItems up to two actions of the list that the songs are in */
export function songMenuOf(songs: readonly SongJson[], listItems: readonly MenuItem[] = []): MenuItem[] {
  const [song] = songs;
  if (song === undefined) return [...listItems];
  const items: MenuItem[] = [
    { icon: 'playNext', text: words.playNext, key: 'N', worksOffline: true, act: () => playNext(songs) },
    { icon: 'addToQueue', text: words.addToQueue, worksOffline: true, act: () => addToQueue(songs) },
  ];
  if (songs.some(({ isStation }) => isStation)) return [...items, ...listItems];
  items.push(...saveItems(songs), ...listItems);
  if (songs.length > 1) return [...items, ...editItems(songs), ...hideItems(songs)];

  items.push(...radioAndGoToItems(song), ...hideItems(songs));
  const copyLink = copyLinkItem(`/songs/${song.id}`);
  const deletion = deleteItems(songs);
  // Details has Copy link too, so a full menu can do without it.
  if (items.length + deletion.length < ITEMS_MAX - 1) items.push(copyLink);
  const showDetails = async (): Promise<void> =>
    openSheet((await details()).songDetailsSheet(song, [...editItems(songs), copyLink]));
  return [...items, { icon: 'info', text: words.details, act: showDetails }, ...deletion];
}

/** Does what a key of the menu says, for the songs that are chosen. */
export function songKeys(event: KeyboardEvent, songs: readonly SongJson[]): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const item = [...songMenuOf(songs), ...editItems(songs)].find(({ key }) => key === event.key.toUpperCase());
  if (item === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  Promise.resolve(runOrExplain(item)).catch(showError);
}
