// The listening tasks other than starting music. Each begins on Now playing, with the album's first song playing.
import { SALT } from '../app-parts/house.ts';
import { ALBUM, LIKED } from './tasks-library.ts';
import { COVER_BUTTON, press, type Scene, secondOf, SEEK } from './tasks-press.ts';
import type { Screen } from './tasks-screen.ts';

const CONTROLS = 'main .player-controls button';

/** A range input turns a value that is too large into its maximum. */
const seekToEnd = (screen: Screen): Promise<void> => screen.fill(SEEK, '9999');
const queueBecomes = (screen: Screen, ...titles: string[]) => screen.becomes(() => screen.queue(), titles);

async function next(screen: Screen, title: string): Promise<void> {
  await screen.tap(CONTROLS, 'Next');
  await screen.hears(title);
}

export async function startAlbum({ screen, library }: Scene): Promise<void> {
  await screen.pause();
  await screen.go(library.pathOf('/search?q=kitchen'));
  await screen.tap('.best button');
  await screen.go('/playing?view=queue');
  await screen.hears('Kettle');
  await queueBecomes(screen, ...ALBUM);
}

export const LISTENING: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  async 'search for a song and play it'({ screen }) {
    await screen.go('/search');
    await screen.fill('input[type=search]', 'drift');
    await screen.becomes(() => screen.names('.search-results .song-title'), ['Driftwood']);
    await screen.tap('.search-results .song-play');
    await screen.hears('Driftwood');
  },

  async 'play an album from its cover'({ screen }) {
    await screen.go('/liked');
    await screen.tap('main .actions button', 'Play');
    await screen.hears('Harbour Light');
    await screen.go('/albums');
    // Only a device with a mouse shows this button, so it can't be tapped.
    const button = `document.querySelector('${COVER_BUTTON}[aria-label="Play Kitchen Window"]')`;
    await screen.until('the cover', () => screen.driver.evaluate(`${button} !== null`));
    await screen.driver.evaluate(`${button}.click()`);
    await screen.hears('Kettle');
  },

  async 'shuffle the songs that match a filter'(scene) {
    const outcome = { kind: 'shuffles', songs: Object.keys(SALT.songs) } as const;
    await scene.screen.go('/songs');
    await scene.screen.fill('.library-bar input', SALT.artist);
    await scene.screen.becomes(() => scene.screen.names('main .song-title'), outcome.songs.toSorted());
    await press(scene, '/songs', { at: '.library-bar button', name: 'Shuffle all', outcome });
  },

  async 'start a song over from Home'({ screen }) {
    await next(screen, 'Blue Plates');
    await screen.fill(SEEK, '60');
    await screen.pause();
    await screen.go('/');
    await screen.sees('.go-on button', /^Resume from 1:/);
    await screen.clickHidden('.go-on button', 'Start over');
    await screen.hears('Blue Plates');
    await screen.pause();
    await screen.sees('.go-on button', /^Resume from 0:/);
  },

  async 'read the lyrics'({ screen }) {
    await screen.tap('main button', 'Lyrics');
    await screen.sees('.lyrics li', 'The kettle sings');
  },

  async 'like a song'({ screen }) {
    await screen.tap('.playing-disc [aria-pressed=false]', 'Like this song');
    await screen.go('/liked');
    await screen.becomes(() => screen.names('main .song-title'), ['Kettle', ...LIKED]);
  },

  async 'repeat the album'({ screen }) {
    await screen.tap(CONTROLS, 'Repeat');
    await next(screen, 'Blue Plates');
    await next(screen, 'Seven Spoons');
    await seekToEnd(screen);
    await screen.hears('Kettle');
    await screen.tap(CONTROLS, 'Repeat all');
    await screen.tap(CONTROLS, 'Repeat one');
  },

  async 'repeat a song'({ screen }) {
    const second = () => secondOf(screen);
    await screen.tap(CONTROLS, 'Repeat');
    await screen.tap(CONTROLS, 'Repeat all');
    await screen.fill(SEEK, '60');
    await screen.until('the middle of the song', second, (now) => now >= 60);
    await seekToEnd(screen);
    await screen.until('the song to start again', second, (now) => now >= 1 && now < 60);
    await screen.hears('Kettle');
    await screen.tap(CONTROLS, 'Repeat one');
  },

  async 'add a song to the queue'({ screen }) {
    await screen.go('/liked');
    await screen.tap('main button', 'More options for Harbour Light');
    await screen.choose('Add to queue');
    await screen.go('/playing?view=queue');
    await queueBecomes(screen, 'Kettle', 'Harbour Light', 'Blue Plates', 'Seven Spoons');
    await next(screen, 'Harbour Light');
  },

  async 'reorder the queue'({ screen }) {
    await screen.hold('.queue-next .song-title', 'Seven Spoons');
    await screen.choose('Select');
    await screen.tap('.selection [aria-haspopup=menu]');
    await screen.choose('Move to top');
    await queueBecomes(screen, 'Kettle', 'Seven Spoons', 'Blue Plates');
    await next(screen, 'Seven Spoons');
  },

  async 'play a selected song, and play it next'({ screen }) {
    await screen.go('/liked');
    await screen.hold('main .song-title', 'Harbour Light');
    await screen.choose('Select');
    await screen.tap('.selection button', 'Play');
    await screen.hears('Harbour Light');
    await screen.tap('.selection button', 'Play next');
    await screen.go('/playing?view=queue');
    await queueBecomes(screen, 'Harbour Light', 'Harbour Light');
    await screen.tap('.queue button', 'Clear');
    await queueBecomes(screen, 'Harbour Light');
  },

  async 'stop with the sleep timer'({ screen }) {
    await screen.tap('main button', 'Sleep timer');
    await screen.choose('15 minutes');
    await screen.tap('main [aria-pressed=true]', 'Sleep timer');
    await screen.choose(/^Turn off timer \(1[45] min left/);
    await screen.tap('main [aria-pressed=false]', 'Sleep timer');
    await screen.choose('End of song');
    await screen.sees('main [aria-pressed=true]', 'Sleep timer');
    await seekToEnd(screen);
    await screen.sees(CONTROLS, 'Play');
    await screen.hears('');
  },
};
