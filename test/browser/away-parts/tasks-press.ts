// Presses the controls of the table, and looks for controls that the table lacks.
import { isDeepStrictEqual } from 'node:util';
import type { Control, Outcome } from './tasks-controls.ts';
import { DOWNLOADED, type Library } from './tasks-library.ts';
import { elements, NAME_OF, type Screen } from './tasks-screen.ts';

export interface Scene {
  readonly screen: Screen;
  readonly library: Library;
  readonly isAway: boolean;
}

/** The Play button on an album's cover. It is the same on every page, and has a listening task of its own. */
export const COVER_BUTTON = 'main .tile .lamp';

const STARTS_MUSIC = /^(Play|Shuffle|Resume|Radio|Start (over|radio))\b/;
export const NEEDS_COMPUTER = /^This needs one of your computers/;

const haveSameSongs = (a: readonly string[], b: readonly string[]): boolean =>
  isDeepStrictEqual(new Set(a), new Set(b));

const currentTitle = ({ driver }: Screen): Promise<string> =>
  driver.evaluate("document.querySelector('.playing-song strong').textContent");

export const SEEK = 'main .seek input';

/** The position in the song, on the Now playing page. */
export const secondOf = ({ driver }: Screen): Promise<number> => driver.evaluate(`${elements(SEEK)}[0]?.valueAsNumber`);

/** Waits until the queue passes `isWanted` and its current song is audible. */
export async function playsQueue(screen: Screen, isWanted: (queue: string[]) => boolean): Promise<void> {
  await screen.go('/playing?view=queue');
  await screen.until(
    'the right queue and its first song',
    async () => ({ queue: await screen.queue(), heard: await screen.driver.heard() }),
    ({ queue, heard }) => heard === queue[0] && isWanted(queue),
  );
}

async function playsNext(screen: Screen, songs: readonly string[]): Promise<void> {
  await screen.go('/playing?view=queue');
  await screen.sees('.queue h3', 'Next in queue');
  const queue = await screen.until(
    `${songs} to follow`,
    () => screen.queue(),
    (titles) => songs.every((title, index) => titles[index + 1] === title),
  );
  await screen.tap('main .queue-next .song-play');
  await screen.hears(queue[1]!);
  // Added songs would stay in the queue when the next list starts.
  if (songs.length !== 1) await screen.tap('.queue button', 'Clear');
  await screen.becomes(() => screen.has('.queue h3', 'Next in queue'), false);
}

async function playsLater(screen: Screen, songs: readonly string[]): Promise<void> {
  await screen.sees('.toast', /added to queue/);
  await screen.go('/playing?view=queue');
  await screen.until(
    `${songs} to come later`,
    () => screen.queue(),
    (titles) => titles.slice(1).join().includes(songs.join()),
  );
}

async function check({ screen, isAway }: Scene, outcome: Outcome, title: string): Promise<void> {
  switch (outcome.kind) {
    case 'song':
    case 'resumes':
      return screen.hears(title);
    case 'plays':
      return playsQueue(screen, (queue) => isDeepStrictEqual(queue, outcome.songs));
    case 'playsAll':
      return playsQueue(screen, (queue) => haveSameSongs(queue, outcome.songs));
    case 'shuffles':
      await playsQueue(screen, (queue) => isDeepStrictEqual(queue.toSorted(), outcome.songs.toSorted()));
      return screen.sees('main .player-controls [aria-pressed=true]', 'Shuffle');
    case 'queues':
      return playsNext(screen, outcome.songs);
    case 'extends':
      return playsLater(screen, outcome.songs);
    case 'any':
      return playsQueue(screen, (queue) => (isAway ? haveSameSongs(queue, DOWNLOADED) : queue.length > 1));
    case 'radio':
      await screen.until('the radio to open', () => screen.driver.evaluate("location.href.includes('?name=')"));
      return playsQueue(screen, (queue) => queue.length > 1);
  }
}

export async function press(scene: Scene, route: string, control: Control): Promise<void> {
  const { at, name, isInMenu, held, outcome } = control;
  const { screen, library } = scene;
  // Starting in silence proves that the control made the sound. The player's own Shuffle only reorders.
  if (route !== '/playing?view=queue' || name !== 'Shuffle') await screen.pause();
  await screen.go(library.pathOf(route));
  let title = await currentTitle(screen);
  if (isInMenu) {
    await (held ? screen.hold(at, held) : screen.tap(at));
    if (scene.isAway && outcome.kind === 'radio') {
      await screen.sees('.menu');
      await screen.becomes(() => screen.has('.menu button', name), false);
      return void (await screen.tap('.menu-title'));
    }
    await screen.choose(name);
  } else {
    const label = await screen.tap(at, name);
    if (outcome.kind === 'song') title = label.replace('Play ', '');
  }
  await check(scene, outcome, title);
}

/** The names of the controls on a page and in its menus that start music, but aren't among the known ones. */
export async function unknownControls(scene: Scene, route: string, known: readonly Control[]): Promise<string[]> {
  const { screen, library } = scene;
  await screen.go(library.pathOf(route));
  for (const { at } of known) await screen.sees(at);
  await screen.becomes(() => screen.has('main .waiting, main [aria-busy=true]'), false);
  // Pressing one song of a list covers all of its songs.
  const covered = known.map(({ at, name, outcome }) => elements(at, outcome.kind === 'song' ? undefined : name));
  covered.push(elements(COVER_BUTTON));
  const unknown: string[] = await screen.driver.evaluate(
    `${elements('main button', STARTS_MUSIC)}.filter((one) => ![${covered}].flat().includes(one)).map(${NAME_OF})`,
  );
  // All songs have the same menu, which is opened on the page of a single song.
  const openers = `main [aria-haspopup=menu]${route === '/songs/:id' ? '' : ':not(.song *)'}`;
  for (const opener of await screen.names(openers)) {
    await screen.tap(openers, opener);
    await screen.sees('.menu');
    const items = await screen.names('.menu button', STARTS_MUSIC);
    unknown.push(...items.filter((item) => !known.some(({ name, isInMenu }) => isInMenu && name === item)));
    await screen.tap('.menu-title');
  }
  return unknown;
}
