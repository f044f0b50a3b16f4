// Actions for songs, in the menu of each song and of a selection.
import type { SongJson } from '../../../lib/api/songs.ts';
import { isGuest } from '../../api/session.ts';
import { startSongRadio } from '../../state/player/radio.ts';
import { common, radio, songMenu as words } from '../../locales/texts.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { navigate } from '../../components/navigate.ts';
import { openSheet } from '../../components/sheet.tsx';
import { showError, showToast } from '../../components/toast.tsx';
import { addSongs, removeEntries } from '../../state/player/edit-queue.ts';
import { queue } from '../../state/player/now.ts';
import { lastUsed } from '../../state/playlists/last-used.ts';
import { hide, isHidden, isLiked, setLiked, recordingOf, unhide } from '../../state/library/marks.ts';
import { copyLinkItem } from '../../state/copy-link.ts';
import { runOrExplain } from '../../components/needs-computer.tsx';
import { isSongOutOfReach } from '../../components/download-mark.tsx';

function enqueue(songs: readonly SongJson[], where: 'next' | 'queue', message: (count: number) => string): void {
  const playable = songs.filter((song) => !isSongOutOfReach(song));
  if (playable.length === 0 && songs.length > 0) showToast(common.notDownloadedMore);
  else addSongs(playable, where, message(playable.length));
}

export const playNext = (songs: readonly SongJson[]): void => enqueue(songs, 'next', words.isNext);
export const addToQueue = (songs: readonly SongJson[]): void => enqueue(songs, 'queue', words.isInQueue);

const adding = lazyModule(() => import('../playlists/add-sheet.tsx'));
const making = lazyModule(() => import('../../state/playlists/edit-playlists.ts'));
const correcting = lazyModule(() => import('../song-details/correct-sheet.tsx'));
const details = lazyModule(() => import('../song-details/details-sheet.tsx'));
const downloading = lazyModule(() => import('../song-details/download.ts'));

/** A phone's menu would get too long with Download, so it is only in the details dialog there. */
const phone = matchMedia('(max-width: 700px)');

function detailItems(song: SongJson): MenuItem[] {
  const show: MenuItem = {
    icon: 'info',
    text: isGuest.value ? words.details : words.detailsAndRating,
    act: async () => openSheet((await details()).songDetailsSheet(song)),
  };
  if (phone.matches) return [show];
  return [show, { icon: 'file', text: words.download, act: async () => (await downloading()).download(song) }];
}

/** Opens the dialog that adds songs to a playlist. */
export async function addToPlaylist(songs: readonly SongJson[]): Promise<void> {
  const { addSheet } = await adding();
  openSheet(addSheet(songs));
}

/** Adds songs to the playlist that was used last. */
async function addToLast(songs: readonly SongJson[]): Promise<void> {
  const { addChosen } = await making();
  if (lastUsed.value !== null) await addChosen(lastUsed.value, songs);
}

/** Opens the dialog that corrects tags for everyone. */
export async function correct(songs: readonly SongJson[]): Promise<void> {
  const { correctSheet } = await correcting();
  openSheet(correctSheet(songs));
}

/** Hides songs, also from what is playing. */
async function neverPlay(songs: readonly SongJson[]): Promise<void> {
  await hide(songs);
  const hidden = new Set(songs.map(recordingOf));
  removeEntries(queue.peek().entries.flatMap(({ id, song }) => (hidden.has(recordingOf(song)) ? [id] : [])));
}

/** Menu items for one song or several. Guests get those that change nothing. */
export function songMenuOf(songs: readonly SongJson[]): MenuItem[] {
  const [song] = songs;
  if (song === undefined) return [];
  const ids = songs.map(recordingOf);
  const areLoved = ids.every(isLiked);
  const artist = songs.length === 1 ? song.artists?.[0] : undefined;
  const queueing: MenuItem[] = [
    { icon: 'playNext', text: words.playNext, key: 'N', worksOffline: true, act: () => playNext(songs) },
    { icon: 'addToQueue', text: words.addToQueue, worksOffline: true, act: () => addToQueue(songs) },
  ];
  if (songs.some(({ isStation }) => isStation)) return queueing;
  return [
    ...queueing,
    ...(songs.length === 1 ? [{ icon: 'radio', text: radio.fromIt, act: () => startSongRadio(song) } as const] : []),
    ...(isGuest.value
      ? []
      : ([
          {
            icon: 'heart',
            text: areLoved ? words.loveNoMore : common.love,
            key: 'L',
            worksOffline: true,
            act: () => setLiked('songs', ids, !areLoved),
          },
          { icon: 'list', text: words.addToPlaylist, key: 'A', worksOffline: true, act: () => addToPlaylist(songs) },
          ...(lastUsed.value === null
            ? []
            : [
                {
                  icon: 'list',
                  text: words.addTo(lastUsed.value.name),
                  worksOffline: true,
                  act: () => addToLast(songs),
                } as const,
              ]),
        ] satisfies MenuItem[])),
    ...(songs.length === 1 && song.albumId != null
      ? [
          {
            icon: 'album',
            text: words.goToAlbum,
            worksOffline: true,
            act: () => navigate(`/albums/${song.albumId}`),
          } as const,
        ]
      : []),
    ...(artist === undefined
      ? []
      : [
          {
            icon: 'artist',
            text: words.goToArtist,
            worksOffline: true,
            act: () => navigate(`/artists/${artist.id}`),
          } as const,
        ]),
    ...(songs.length === 1 ? [copyLinkItem(`/songs/${song.id}`), ...detailItems(song)] : []),
    ...(isGuest.value
      ? []
      : ([
          { icon: 'pen', text: words.correct, key: 'E', act: () => correct(songs) },
          songs.every(isHidden)
            ? { icon: 'play', text: words.playAgain, act: () => unhide(songs) }
            : { icon: 'close', text: words.never, act: () => neverPlay(songs) },
        ] satisfies MenuItem[])),
  ];
}

/** Does what a key of the menu says, for the songs that are chosen. */
export function songKeys(event: KeyboardEvent, songs: readonly SongJson[]): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const item = songMenuOf(songs).find(({ key }) => key === event.key.toUpperCase());
  if (item === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  Promise.resolve(runOrExplain(item)).catch(showError);
}
