// The steps of the random walk. Their choices depend only on the seed, never on what the page shows.
import type { Locator } from 'playwright-core';
import { oneOf } from '../../fixtures/effort.ts';
import { until } from '../../lab/until.ts';
import type { MadeAlbum } from '../app-parts/house.ts';
import { sampleOf } from './walk-silence.ts';
import { CHANGING, comeHome, COUNTED, KEPT, setLink, titlesOf, type World } from './walk-world.ts';

export type Step = (world: World) => Promise<void>;

const step =
  (text: string, run: (world: World) => unknown): Step =>
  async (world) => {
    world.steps.push(text);
    await run(world);
  };

const rowOf = ({ phone }: World, title: string): Locator => phone.page.locator('main .song', { hasText: title });

async function openDownloaded(world: World, album: MadeAlbum): Promise<void> {
  await world.phone.go(world.house.albumPath(album.name));
  // People tap to change pages. Without that, taps on two pages' first rows can form a double tap, which rows ignore.
  await world.phone.page.getByRole('heading', { name: album.name, level: 1 }).tap();
  for (const title of titlesOf(album)) await rowOf(world, title).locator('.download-mark').waitFor();
}

async function playRow(world: World, title: string): Promise<void> {
  await rowOf(world, title).locator('.song-title').tap();
  await world.phone.hears(title);
}

const heartOf = (world: World, title: string): Locator =>
  rowOf(world, title).locator(`.love[aria-pressed=${world.likes.has(title)}]`);

const downloadedAlbum = ({ random, hasChangingAlbum }: World): MadeAlbum =>
  oneOf(random, hasChangingAlbum ? [KEPT, CHANGING] : [KEPT]);

const playSong: Step = async (world) => {
  const album = downloadedAlbum(world);
  const title = oneOf(world.random, titlesOf(album));
  world.steps.push(`tap "${title}"`);
  await openDownloaded(world, album);
  await playRow(world, title);
};

const shuffleAlbum: Step = async (world) => {
  const { phone, steps } = world;
  const album = downloadedAlbum(world);
  steps.push(`open "${album.name}"`);
  await openDownloaded(world, album);
  // If a song of this album were still playing, it could be mistaken for the result.
  if ((await sampleOf(phone)).playing in album.songs) await togglePlayer(world);
  steps.push('tap Shuffle');
  await phone.tap('Shuffle');
  await phone.hears(...titlesOf(album));
};

const queueAndSkip: Step = async (world) => {
  const { phone, random, steps } = world;
  const title = oneOf(random, ['Beech', 'Cedar']);
  steps.push(`tap "Alder", choose Play next for "${title}", and tap Next`);
  await openDownloaded(world, KEPT);
  await playRow(world, 'Alder');
  await rowOf(world, title).locator('[aria-haspopup=menu]').tap();
  await phone.page.getByRole('menuitem', { name: 'Play next' }).tap();
  await phone.page.locator('.player').getByRole('button', { name: 'Next' }).tap();
  await phone.hears(title);
};

const togglePlayer = step('tap Play or Pause', async (world) => {
  const player = world.phone.page.locator('.player');
  const title = await player.locator('.playing-song strong').innerText();
  const wasPlaying = await player.getByRole('button', { name: 'Pause' }).isVisible();
  await player.getByRole('button', { name: /^(Play|Pause)$/ }).tap();
  if (title in CHANGING.songs && !world.hasChangingAlbum) return;
  await world.phone.hears(wasPlaying ? '' : title);
});

const toggleLike: Step = async (world) => {
  const { phone, likes, random, steps } = world;
  const title = oneOf(random, titlesOf(KEPT));
  steps.push(`${likes.has(title) ? 'unlike' : 'like'} "${title}"`);
  await openDownloaded(world, KEPT);
  await heartOf(world, title).waitFor({ state: 'attached' });
  await rowOf(world, title).locator('[aria-haspopup=menu]').tap();
  await phone.page.getByRole('menuitem', { name: likes.has(title) ? 'Remove from Liked Songs' : /^Like/ }).tap();
  if (!likes.delete(title)) likes.add(title);
  await heartOf(world, title).waitFor({ state: 'attached' });
};

const listenThrough = (meanwhile?: Step): Step =>
  step('listen to all of "Jingle"', async (world) => {
    await openDownloaded(world, COUNTED);
    await playRow(world, 'Jingle');
    await meanwhile?.(world);
    await world.phone.hears('News');
    world.plays += 1;
  });

const CUTS: readonly Step[] = [
  step('connections are refused', (world) => setLink(world, 'refuse')),
  step('packets are dropped', (world) => setLink(world, 'drop')),
  step('all responses are lost', (world) => setLink(world, 'pass', 'all')),
];
const loseConfirmations = step('responses to changes are lost', (world) => setLink(world, 'pass', 'reports'));
export const returnHome = step('come home', comeHome);

/** A like that the phone sent again later would undo this. */
const likeElsewhere: Step = async (world) => {
  const { house, likes, random, steps } = world;
  await returnHome(world);
  const title = oneOf(random, titlesOf(KEPT));
  steps.push(`${likes.has(title) ? 'unlike' : 'like'} "${title}" on the computer`);
  if (!likes.delete(title)) likes.add(title);
  await house.api('stars', { songs: [house.songId(title)], starred: likes.has(title) });
  await openDownloaded(world, KEPT);
  await heartOf(world, title).waitFor({ state: 'attached' });
};

const changeDownload: Step = async (world) => {
  const { house, phone, steps } = world;
  world.hasChangingAlbum = !world.hasChangingAlbum;
  if (world.hasChangingAlbum) {
    await returnHome(world);
    steps.push(`download "${CHANGING.name}"`);
    return phone.download(house.albumPath(CHANGING.name));
  }
  steps.push(`remove the download of "${CHANGING.name}"`);
  await phone.go('/downloads');
  await phone.tap(`Remove download of ${CHANGING.name}`);
  const confirmation = phone.page.getByRole('button', { name: 'Remove', exact: true });
  const heading = phone.page.locator('.downloads h2', { hasText: CHANGING.name });
  const hasResponded = async () => (await confirmation.isVisible()) || heading.isHidden();
  await until('the app asks, or removes the download', hasResponded, Boolean);
  if (await confirmation.isVisible()) await confirmation.tap();
  await heading.waitFor({ state: 'hidden' });
};

/** Taps a song that may not be stored, before the app can know that it is away. */
const tapWhileLeaving: Step = async (world) => {
  const { house, phone, random, steps } = world;
  await returnHome(world);
  const title = oneOf(random, titlesOf(CHANGING));
  steps.push(`open "${CHANGING.name}"`);
  await phone.go(house.albumPath(CHANGING.name));
  await rowOf(world, title).waitFor();
  await oneOf(random, CUTS)(world);
  steps.push(`tap "${title}" at once`);
  if (world.hasChangingAlbum) return playRow(world, title);
  // A notice may replace the page at any moment, so finding the row and tapping it have to be one action.
  const wasMarked = await rowOf(world, title).evaluateAll(([row]: any[]) => {
    if (!row || row.ariaCurrent) return false;
    row.querySelector('.song-play').click();
    return row.querySelector('.download-mark') !== null;
  });
  if (wasMarked) await phone.hears(title);
};

const createAndTrim: Step = async (world) => {
  const { phone, playlists, random, steps } = world;
  const name = `Trail ${playlists.length}`;
  const choose = async (title: string, action: RegExp): Promise<void> => {
    await rowOf(world, title).locator('[aria-haspopup=menu]').tap();
    await phone.page.getByRole('menuitem', { name: action }).tap();
  };
  await oneOf(random, CUTS)(world);
  steps.push(`create "${name}" with "Alder" and "Beech", and remove "Alder"`);
  await openDownloaded(world, KEPT);
  await choose('Alder', /^Add to playlist/);
  await phone.page.getByRole('dialog').getByRole('textbox').fill(name);
  await phone.page.getByRole('dialog').getByRole('button', { name }).tap();
  await phone.page.locator('.toast', { hasText: name }).waitFor();
  await choose('Beech', /^Add to playlist/);
  await phone.page.getByRole('dialog').getByRole('button', { name }).tap();
  await phone.go('/playlists');
  await phone.page.locator('main .playlist-tiles a', { hasText: name }).tap();
  await rowOf(world, 'Beech').waitFor();
  await choose('Alder', /^Remove from (this )?playlist/);
  await rowOf(world, 'Alder').waitFor({ state: 'detached' });
  playlists.push(name);
};

const restartBrowser = step('restart the browser', async (world) => {
  const { phone, isCut } = world;
  await phone.restart();
  // Until it is touched, the stored app is replaced by the page of any computer that responds.
  if (!isCut) await phone.page.locator('html:not(:has(link[href^="blob:"])) .tabs').waitFor();
  await phone.page.locator('.tabs a').first().tap();
  await openDownloaded(world, KEPT);
  for (const title of titlesOf(KEPT)) await heartOf(world, title).waitFor({ state: 'attached' });
});

/** The walk starts with this step. In an empty player, Play would shuffle the library, including the counted song. */
export const firstStep = playSong;

export const TAPS: readonly Step[] = [
  playSong,
  shuffleAlbum,
  queueAndSkip,
  togglePlayer,
  togglePlayer,
  toggleLike,
  toggleLike,
  toggleLike,
  playSong,
  listenThrough(),
];

export const EVENTS: readonly Step[] = [
  ...CUTS,
  listenThrough(loseConfirmations),
  restartBrowser,
  restartBrowser,
  step('restart the computer', ({ house }) => house.restart()),
  likeElsewhere,
  changeDownload,
  tapWhileLeaving,
  createAndTrim,
];
