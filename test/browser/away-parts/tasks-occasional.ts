// The controls that only appear in a dialog or on some occasions, other than those for devices and parties.
import { STATION } from './tasks-house.ts';
import { DOWNLOADED, LIKED } from './tasks-library.ts';
import { playsQueue } from './tasks-press.ts';
import { isAbsentFromHome, pageNeedsComputer, plays, type Rows } from './tasks-rows.ts';
import type { Screen } from './tasks-screen.ts';

async function hearsStation(screen: Screen): Promise<void> {
  // A tone that belongs to no song is named by its frequency.
  const isStation = (heard: string) => Math.abs(Number(heard.replace(' Hz', '')) - STATION.hertz) < 50;
  await screen.until('the station', () => screen.driver.heard(), isStation);
}

export const OCCASIONAL: Rows = {
  'Play in the versions sheet': {
    route: '/albums/:id',
    async atHome({ screen, library }) {
      await screen.go(`/songs/${library.songId('Hum 1')}`);
      await screen.tap('main .song [aria-haspopup=menu]');
      await screen.choose('Details');
      await screen.tap('.sheet button', 'Split or merge');
      for (const title of ['Hum 2', 'Hum 1']) await plays(screen, '.versions button', `Play ${title}`, title);
      await screen.tap('.sheet button', 'Close');
      await screen.becomes(() => screen.has('.sheet'), false);
    },
    async away({ screen }) {
      await screen.tap('main .actions [aria-haspopup=menu]');
      await screen.sees('.menu button', 'Play next');
      await screen.becomes(() => screen.has('.menu button', 'Split or merge'), false);
      await screen.tap('.menu-title');
    },
  },

  'the preview of a smart playlist': {
    route: '/playlists/smart',
    async atHome({ screen }) {
      // Without the second rule, which is about plays, it finds all liked songs. An earlier task has liked one more.
      await screen.tap('.rule + .rule > button');
      const found = () => screen.names('.preview .song-title');
      await screen.becomes(async () => (await found()).toSorted(), ['Kettle', ...LIKED].toSorted());
      const [first, second] = await found();
      await plays(screen, '.preview button', 'Preview', first!);
      await plays(screen, '.preview .song-play', `Play ${second}`, second!);
    },
    away: pageNeedsComputer,
  },

  'Play on a station': {
    route: '/stations',
    async atHome({ screen }) {
      await screen.tap('.stations button', `Play ${STATION.name}`);
      await hearsStation(screen);
    },
    away: pageNeedsComputer,
  },

  'Play on a station that Search finds': {
    route: '/search?q=harbour',
    async atHome({ screen }) {
      await screen.tap('.found-stations button', `Play ${STATION.name}`);
      await hearsStation(screen);
    },
    async away({ screen }) {
      await screen.sees('.search-results .song-play', 'Play Harbour Light');
      await screen.becomes(() => screen.has('.found-stations'), false);
    },
  },

  'the songs of a radio': {
    route: '/radio/:id',
    async atHome({ screen }) {
      const current = '.radio-songs .song[aria-current]';
      const next = `${current} + .song`;
      await screen.tap('main .actions button', 'Play');
      // The computer chooses the first song too.
      const first = await screen.until('the current song of the radio', async () => {
        const heard = await screen.driver.heard();
        return (await screen.has(`${current} .song-title`, heard)) ? heard : '';
      });
      await screen.pause();
      await screen.tap(`${current} .song-play`);
      await screen.hears(first);
      const title = await screen.tap(`${next} .song-title`);
      await screen.hears(title);
      await screen.pause();
      await plays(screen, 'main .actions button', 'Play', title);
    },
    away: pageNeedsComputer,
  },

  'Play my music in the first run': {
    route: '/',
    async atHome({ screen }) {
      await returnToFirstRun(screen);
      await screen.hears('');
      await screen.tap('.first-steps .lamp');
      await playsQueue(screen, (queue) => [...DOWNLOADED, 'Hum 6'].every((title) => queue.includes(title)));
    },
    async away(scene) {
      await returnToFirstRun(scene.screen);
      await isAbsentFromHome('.first-steps')(scene);
    },
  },
};

async function returnToFirstRun({ driver }: Screen): Promise<void> {
  await driver.evaluate("localStorage.setItem('welcome', 'started')");
  await driver.restart();
}
