// The journeys. Each begins where the one before it ended, and throws unless the right thing is seen and heard.
import type { Api } from '../../lab/api.ts';
import { musicFolder } from '../../lab/music.ts';
import { apiOf } from '../../lab/peers.ts';
import { until } from '../../lab/until.ts';
import { labels } from '../app-parts/labels.ts';
import { ALBUM, BOOK_TITLE, FLAC_TITLE, TITLES, writeBook, writeFlac } from './music.ts';
import { addressOf, type Scene, setWifi } from './scene.ts';
import { ENTER, ESCAPE, type Tab } from './tab.ts';

const NAME = 'Anna';
const PASSWORD = 'seven red boats';
const PLAYLIST_TITLES = '.item-list .song-title';
const IN_MAIN = { within: 'main' };
const IN_PLAYER = { within: '.player' };

async function albumPath(api: Api, album: string): Promise<string> {
  const find = async () => (await api.catalog()).find((song) => song.album === album);
  return `/albums/${(await until(`${album} is known`, find, Boolean)).value?.albumId}`;
}

async function setUp({ tab, ear, kitchen }: Scene): Promise<void> {
  const { url } = await (await apiOf(kitchen)).post<{ readonly url: string }>('/api/login-link', {});
  await tab.open(addressOf(kitchen, url));
  await tab.shows(labels.welcome.found(TITLES.length));
  await tab.type(labels.nameField.yourName, NAME + ENTER);
  await tab.click(labels.welcome.play);
  await ear.hearsMusic();
  await tab.click(labels.common.pause, IN_PLAYER);
  await ear.hearsNothing();
}

async function search({ tab, isIphone }: Scene): Promise<void> {
  if (isIphone) await tab.click(labels.common.search, { within: '.tabs' });
  await tab.type(labels.common.searchLibrary, 'salt and roep');
  await tab.click(ALBUM, { within: '.search-results' });
  await tab.shows(ALBUM, 'main h1');
}

async function play({ tab, ear }: Scene): Promise<void> {
  await tab.click(labels.common.play, IN_MAIN);
  await tab.shows('Kettle', '.playing-song');
  await ear.hears('Kettle');
}

async function next({ tab, ear }: Scene): Promise<void> {
  await tab.click(labels.player.next, IN_PLAYER);
  await tab.shows('Driftwood', '.playing-song');
  await ear.hears('Driftwood');
}

async function seek({ tab, ear, kitchen }: Scene): Promise<void> {
  // WebKitGTK only finds a song's length reliably in a new element that starts out paused, as it does in a new page.
  await tab.click(labels.common.pause, IN_PLAYER);
  await tab.open(addressOf(kitchen, '/playing'));
  await tab.shows('Driftwood', 'main');
  await tab.click(labels.player.position, { across: 0.6 });
  await tab.click(labels.common.play);
  await ear.hears('Driftwood', 'second half');
}

async function useEqualiser({ tab, ear, kitchen, isIphone }: Scene): Promise<void> {
  await tab.open(addressOf(kitchen, '/settings'));
  const { features, unsupported } = labels.settings;
  if (isIphone) return tab.shows(unsupported(Object.values(features).join(', ')));
  await tab.click(labels.common.play, IN_PLAYER);
  await ear.hearsMusic();
  await tab.click(`${labels.settings.bands.treble}: 0 dB`, { across: 0.99 });
  await tab.shows(`${labels.settings.bands.treble}: +9 dB`);
  // Raising the treble lowers everything else, and the tones are low.
  await ear.hearsPeak((peak) => peak > 0.05 && peak < 0.25);
  await tab.click(labels.settings.resetEqualiser);
  await tab.shows(`${labels.settings.bands.treble}: 0 dB`);
  await tab.click(labels.player.volume, { ...IN_PLAYER, across: 0.99 });
  await ear.hearsPeak((peak) => peak > 0.4);
}

async function createPlaylist(tab: Tab, name: string, titles: readonly string[]): Promise<void> {
  await tab.click(labels.playlists.new, IN_MAIN);
  await tab.type(labels.playlists.nameOfPlaylist, name + ENTER);
  await tab.click(labels.playlists.findSongs);
  await tab.type(labels.playlists.findSongs, 'harbour');
  for (const title of titles) {
    await tab.click(title, { within: 'dialog' });
    await tab.shows(title, 'dialog [aria-pressed=true]');
  }
  await tab.press(ESCAPE);
  await tab.lists(PLAYLIST_TITLES, titles);
}

async function hasPlaylist(api: Api, name: string, titles: readonly string[]): Promise<void> {
  async function read(): Promise<string | undefined> {
    const playlist = (await api.playlists()).find((one) => one.name === name);
    return playlist && (await api.playlist(playlist.id)).items.map(({ song }) => song?.title).join();
  }
  await until(`${name} is saved`, read, (saved) => saved === titles.join());
}

async function editPlaylist({ tab, kitchen, attic }: Scene): Promise<void> {
  await tab.open(addressOf(kitchen, '/playlists'));
  await createPlaylist(tab, 'Mornings', TITLES);
  await tab.drag(labels.songList.move('Low Tide'), labels.songList.move('Kettle'));
  await tab.lists(PLAYLIST_TITLES, ['Low Tide', 'Kettle', 'Driftwood']);
  await tab.click(labels.songMenu.moreAbout('Kettle'));
  await tab.click(labels.playlists.takeOut);
  await tab.lists(PLAYLIST_TITLES, ['Low Tide', 'Driftwood']);
  await hasPlaylist(await apiOf(attic), 'Mornings', ['Low Tide', 'Driftwood']);
}

async function surviveKill({ tab, ear, kitchen, attic, isIphone }: Scene): Promise<void> {
  // The song is new, because a phone has stored those that were in its queue.
  await writeFlac(musicFolder(attic.host));
  await (await apiOf(attic)).post('/api/folders/rescan', {});
  await tab.open(addressOf(kitchen, await albumPath(await apiOf(kitchen), FLAC_TITLE)));
  await tab.until('the page knows attic', 'return sessionStorage.machines', (known: string) => known.includes('attic'));
  await tab.click(labels.common.play, IN_MAIN);
  await ear.hears(FLAC_TITLE);
  await kitchen.process.kill('SIGKILL');
  await ear.hears(FLAC_TITLE, 'first half');
  await tab.shows(FLAC_TITLE, '.player[data-computer=attic]');
  // WebKitGTK often finds no length for a song that it opens again, and then can't seek.
  if (isIphone) return;
  await tab.click(labels.player.position, { across: 0.6 });
  await ear.hears(FLAC_TITLE, 'second half');
}

async function hearBook({ tab, ear, attic, isIphone }: Scene): Promise<void> {
  const api = await apiOf(attic);
  await writeBook(musicFolder(attic.host));
  await api.post('/api/folders/rescan', {});
  await tab.open(addressOf(attic, `${await albumPath(api, BOOK_TITLE)}#listener=${NAME}`));
  await tab.click(labels.common.play, IN_MAIN);
  await ear.hears(BOOK_TITLE);

  await tab.click(labels.player.open);
  await tab.click(`${labels.player.speed}: 1×`);
  await tab.click('1.5×');
  await tab.finds(`${labels.player.speed}: 1.5×`);
  // The ear knows the book by its pitch.
  await ear.hears(BOOK_TITLE, 'first half');
  // WebKitGTK often finds no length for a song, and then can't seek.
  if (isIphone) return;

  await tab.click(labels.player.next);
  await ear.hears(BOOK_TITLE, 'second half');
  await tab.shows('second half', '.playing-song');
  await tab.click(labels.player.stepBack(15));
  await ear.hears(BOOK_TITLE, 'first half');
}

async function goAway({ tab, ear, attic }: Scene): Promise<void> {
  const api = await apiOf(attic);
  await tab.open(addressOf(attic, `${await albumPath(api, ALBUM)}#listener=${NAME}`));
  await tab.click(labels.downloads.download);
  // WebKit caches the page through a frame, which is removed once it has loaded.
  const isStored = 'return "offline-player" in localStorage && !document.querySelector("iframe")';
  await tab.until('the app is stored', isStored, Boolean);
  await tab.finds(labels.common.downloaded, 'main');
  setWifi('down');
  await tab.openInNewTab(addressOf(attic));
  await ear.hearsNothing();
  await tab.click(ALBUM);
  await tab.click(labels.common.play, IN_MAIN);
  await ear.hears('Kettle');
  await tab.click(labels.frame.library);
  await tab.click(labels.common.playlistsPage);
  await createPlaylist(tab, 'On the train', ['Driftwood']);
  setWifi('up');
  await hasPlaylist(api, 'On the train', ['Driftwood']);
}

async function logIn({ tab, ear, attic }: Scene): Promise<void> {
  const api = await apiOf(attic);
  const album = await albumPath(api, ALBUM);
  await api.post('/api/network/close', { owner: { name: NAME, password: PASSWORD } });
  await tab.openInNewTab(addressOf(attic, album));
  await ear.hearsNothing();
  await tab.type(labels.login.name, NAME);
  await tab.type(labels.login.password, PASSWORD + ENTER);
  await tab.click(labels.common.play, IN_MAIN);
  await ear.hears('Kettle');
}

export const JOURNEYS: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  'the first page leads to music': setUp,
  'a misspelt search finds the album': search,
  'the album plays': play,
  'Next plays the next song': next,
  'a click on the seek bar jumps into the song': seek,
  'the equaliser works, or Settings says that it is missing': useEqualiser,
  'a playlist is filled, reordered and trimmed': editPlaylist,
  'a FLAC song plays on when its computer is killed': surviveKill,
  'a book plays faster at its own pitch, and moves by chapter and by step': hearBook,
  'a download plays in a new tab away from home, and a new playlist syncs later': goAway,
  'a person logs in to a private house, and arrives at the album of their link': logIn,
};
