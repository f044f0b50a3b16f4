// The controls that start, resume or interrupt a party. The first row needs the party that `fillHouse` starts.
import { queueOn, read, ROOMS, updateQueue } from './tasks-house.ts';
import type { Scene } from './tasks-press.ts';
import { pageNeedsComputer, plays, playsOnlyIn, type Rows } from './tasks-rows.ts';

const SONG = 'Seven Spoons';
const RESUME = '.party-resume button';

/** After a visit to the party's page, the app asks whether a chosen song is meant for the party. */
export async function joinParty({ screen }: Scene): Promise<void> {
  await screen.go('/party');
  await screen.sees('.party-playing h2', SONG);
}

/** Presses every Resume button of a party that is paused on the phone, and leaves it playing there. */
async function resumeEverywhere(scene: Scene): Promise<void> {
  const { screen, library } = scene;
  const { queue } = await read(library, 'party');
  const loseDevices = async (): Promise<void> => {
    await screen.becomes(() => screen.has(RESUME), false);
    await updateQueue(library, queue, { playing: false, devices: [] });
    await screen.hears('');
  };
  await plays(screen, RESUME, 'Resume', SONG);

  await loseDevices();
  await screen.tap(RESUME, `Resume on ${ROOMS.party}`);
  await playsOnlyIn(scene, ROOMS.party, SONG);

  // Ben starts first, so the phone knows about him by the time it shows the buttons.
  await queueOn(library, ROOMS.ben, 'Ben', 'Driftwood');
  await loseDevices();
  await screen.tap(RESUME, `Resume on ${ROOMS.ben}`);
  await screen.tap('.sheet button', 'Resume');
  await playsOnlyIn(scene, ROOMS.ben, SONG);

  await loseDevices();
  await plays(screen, RESUME, 'Resume on this device', SONG);
}

export const PARTY: Rows = {
  'Listen along at a party': {
    route: '/party',
    atHome: ({ screen }) => plays(screen, '.party-follow button', 'Listen along', SONG),
    away: pageNeedsComputer,
  },

  'Resume at a party': { route: '/party', atHome: resumeEverywhere, away: pageNeedsComputer },

  'Resume on the big screen': {
    route: '/party/screen',
    async atHome(scene) {
      await scene.screen.sees('.party-screen');
      await resumeEverywhere(scene);
      // The big screen covers the player's Pause button.
      await scene.screen.go('/party');
    },
    away: pageNeedsComputer,
  },

  'Play now during a party': {
    route: '/albums/:id',
    async atHome({ screen }) {
      await screen.tap('main .song-play', 'Play Blue Plates');
      await plays(screen, '.sheet button', 'Play now', 'Blue Plates');
    },
    // The song can't be meant for a party that is out of reach, so it plays without the question.
    async away({ screen }) {
      await plays(screen, 'main .song-play', 'Play Blue Plates', 'Blue Plates');
      await screen.pause();
    },
  },

  'Start a party': {
    route: '/party',
    async atHome({ screen, library }) {
      await library.api('party/end', { profile: undefined });
      await plays(screen, '.party-intro button', 'Start a party', 'Blue Plates');
      await screen.sees('.party-playing h2', 'Blue Plates');
      await screen.pause();
      await library.api('party/end', { profile: undefined });
      await screen.sees('.party-intro');
    },
    away: pageNeedsComputer,
  },
};
