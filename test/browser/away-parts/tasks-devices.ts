// The controls that move music between devices, or play what another device is playing.
import type { QueueJson } from '../../../lib/api/playback.ts';
import { LISTENER } from './phone-music.ts';
import { MIDDLE, playingOn, queueOn, read, ROOMS, updateQueue } from './tasks-house.ts';
import { type Scene, secondOf } from './tasks-press.ts';
import { isAbsentFromHome, plays, playsOnlyIn, type Rows } from './tasks-rows.ts';
import type { Screen } from './tasks-screen.ts';

const CARD = '.go-on button';
const DEVICE_BUTTON = ['main button', 'Connect to a device'] as const;
const RESUME = `Resume from 0:${MIDDLE}`;

/** Leaves a song paused on another device. Home only offers that song while the phone's own player is empty. */
export async function pauseElsewhere({ screen, library }: Scene, title: string): Promise<void> {
  // A phone that has just come home may still be sending its queue, so one round of emptying isn't always enough.
  await screen.until('the player to be empty', async () => {
    const queues: QueueJson[] = await read(library, 'queues');
    for (const queue of queues) if (queue.song) await updateQueue(library, queue, { songs: [], playing: false });
    return screen.has('.playing-song strong', 'Nothing is playing');
  });
  await queueOn(library, `the tablet with ${title}`, LISTENER, title, false);
  await screen.go('/');
  await screen.sees('.go-on p', new RegExp(`^${title} ·`));
  await screen.sees(CARD, RESUME);
}

async function expectPosition(screen: Screen, side: 'before' | 'after'): Promise<void> {
  await screen.go('/playing');
  await screen.until(
    `a position ${side} second ${MIDDLE}`,
    () => secondOf(screen),
    (now) => (side === 'after' ? now >= MIDDLE : now < MIDDLE),
  );
}

async function tapInDeviceSheet(screen: Screen, name: string): Promise<void> {
  await screen.tap(...DEVICE_BUTTON);
  await screen.tap('.devices button', name);
}

async function hasNoDeviceButton({ screen }: Scene): Promise<void> {
  await screen.sees('main .player-controls');
  await screen.becomes(() => screen.has(...DEVICE_BUTTON), false);
}

/** These follow `pauseElsewhere` with Driftwood. */
export const PAUSED_ELSEWHERE: Rows = {
  'Resume for the queue of another device': {
    route: '/',
    async atHome({ screen }) {
      await plays(screen, CARD, RESUME, 'Driftwood');
      await expectPosition(screen, 'after');
    },
    away: isAbsentFromHome(CARD, RESUME),
  },

  'Start over for the queue of another device': {
    route: '/',
    async atHome(scene) {
      await pauseElsewhere(scene, 'Harbour Light');
      await scene.screen.clickHidden(CARD, 'Start over');
      await scene.screen.hears('Harbour Light');
      await expectPosition(scene.screen, 'before');
    },
    // A phone's layout always hides this button, so the check is for the card that offers the other device's song.
    away: isAbsentFromHome('.go-on p', /^Driftwood ·/),
  },
};

/** These follow `fillHouse`. */
export const DEVICES: Rows = {
  'Play here': {
    route: '/',
    async atHome({ screen }) {
      await plays(screen, CARD, 'Play here', 'Low Tide');
      await expectPosition(screen, 'after');
    },
    away: isAbsentFromHome(CARD, 'Play here'),
  },

  'Play on a speaker, Start over there, and Also play on the phone': {
    route: '/playing',
    async atHome(scene) {
      const { screen, library } = scene;
      await plays(screen, 'main .player-controls button', 'Play', 'Low Tide');
      await tapInDeviceSheet(screen, `Play on ${ROOMS.own}`);
      await playsOnlyIn(scene, ROOMS.own, 'Low Tide');
      await screen.go('/');
      await screen.clickHidden(CARD, 'Start over');
      await screen.becomes(async () => (await playingOn(library, ROOMS.own))!.positionMs < MIDDLE * 1_000, true);
      await screen.go('/playing');
      await tapInDeviceSheet(screen, 'Also play on This device');
      await screen.hears('Low Tide');
      await screen.becomes(async () => (await playingOn(library, ROOMS.own))?.devices.length, 2);
      await screen.tap('.devices button', 'Play on This device');
      await screen.becomes(() => playingOn(library, ROOMS.own), undefined);
      await screen.hears('Low Tide');
    },
    away: hasNoDeviceButton,
  },

  'Play anyway on a speaker that is in use': {
    route: '/playing',
    async atHome(scene) {
      const { screen, library } = scene;
      await plays(screen, 'main .player-controls button', 'Play', 'Low Tide');
      await tapInDeviceSheet(screen, `Play on ${ROOMS.ben}`);
      await screen.tap('.sheet button', 'Play anyway');
      await playsOnlyIn(scene, ROOMS.ben, 'Low Tide');
      await tapInDeviceSheet(screen, 'Play on This device');
      await screen.becomes(() => playingOn(library, ROOMS.ben), undefined);
      await screen.hears('Low Tide');
      await queueOn(library, ROOMS.ben, 'Ben', 'Driftwood');
    },
    away: hasNoDeviceButton,
  },

  'Listen along on Home': {
    route: '/',
    async atHome({ screen }) {
      // The party has the same button, and may be listed before Ben.
      const row = await screen.until(
        'Ben’s row',
        async () => (await screen.names('.sounding b')).indexOf('Driftwood') + 1,
      );
      await plays(screen, `.sounding li:nth-child(${row}) button`, 'Listen along', 'Driftwood');
    },
    away: isAbsentFromHome('.sounding button', 'Listen along'),
  },

  'Play this song on Home': {
    route: '/',
    atHome: ({ screen }) => plays(screen, '.sounding button', 'Play this song', 'Harbour Light'),
    away: isAbsentFromHome('.sounding button', 'Play this song'),
  },
};
