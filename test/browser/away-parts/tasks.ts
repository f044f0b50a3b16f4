// Runs one table of listening tasks in each state that a phone's connection can be in.
import { readFileSync } from 'node:fs';
import type { Test } from 'tap';
import { Access } from '../../../peer/http/auth/access.ts';
import { replace } from '../../fixtures/replace.ts';
import type { Link, LinkState } from './phone-link.ts';
import { CONTROLS, type Outcome } from './tasks-controls.ts';
import { DEVICES, PAUSED_ELSEWHERE, pauseElsewhere } from './tasks-devices.ts';
import { fillHouse } from './tasks-house.ts';
import { LIKED, type Library } from './tasks-library.ts';
import { LISTENING, startAlbum } from './tasks-listening.ts';
import { OCCASIONAL } from './tasks-occasional.ts';
import { joinParty, PARTY } from './tasks-party.ts';
import { press, type Scene, unknownControls } from './tasks-press.ts';
import type { Rows } from './tasks-rows.ts';
import { type Driver, Screen } from './tasks-screen.ts';

export interface State {
  readonly name: string;
  readonly link: LinkState;
  readonly restarts?: boolean;
  /** Presses only the first control of each kind of outcome. All other tasks still run. */
  readonly isShortened?: boolean;
}

export const AT_HOME: State = { name: 'at home', link: 'pass' };
export const OPENED_AWAY: State = { name: 'when opened with no network', link: 'refuse', restarts: true };
export const LEFT_WITH_APP_OPEN: readonly State[] = [
  { name: 'after leaving with the app open', link: 'refuse' },
  { name: 'while packets are silently dropped', link: 'drop' },
];

const ROUTES = [...readFileSync('web/app.tsx', 'utf8').matchAll(/ path="(\/.*?)"/g)].map((match) => match[1]!);

async function download({ screen, library }: Scene): Promise<void> {
  for (const route of ['/albums/:id', '/playlists/:id', '/liked']) {
    await screen.go(library.pathOf(route));
    await screen.tap('main button', 'Download to this device');
    await screen.sees('main .actions a', 'Downloaded');
  }
  await screen.until('the app to be stored', () => screen.driver.evaluate("'offline-player' in localStorage"));
}

/** @param phone shows the listener's home page, and has stored nothing yet */
export async function runTasks(t: Test, state: State, library: Library, phone: Driver, link: Link): Promise<void> {
  // The tasks follow each other faster than a person could tap, and would run into the rate limit on changes.
  replace(t, Access.prototype, 'countChange', () => undefined);

  const screen = new Screen(phone);
  const scene = { screen, library, isAway: state.link !== 'pass' };
  const controlsOf = (route: string) =>
    (CONTROLS[route] ?? []).filter((one) => !(scene.isAway && (one.isOnlyAtHome || one.outcome.kind === 'radio')));
  // Each task builds on the last one, so the first failure ends the run.
  const task = async (title: string, run: () => Promise<unknown>): Promise<void> => {
    await run().catch((cause) => Promise.reject(new Error(`${title}: ${cause.message}`, { cause })));
    t.pass(title);
  };

  const enterState = async (): Promise<void> => {
    link.set(state.link);
    if (state.restarts) await phone.restart();
  };

  await download(scene);
  await enterState();

  // The first tap doesn't wait for the app to notice that it has left.
  await task('Play with an empty queue', () =>
    press(scene, '/', { at: '.player button', name: 'Play', outcome: { kind: 'any' } }),
  );
  const checkedOutcomes = new Set<Outcome['kind']>();
  for (const route of Object.keys(CONTROLS)) {
    for (const control of controlsOf(route)) {
      if (state.isShortened && checkedOutcomes.has(control.outcome.kind)) continue;
      checkedOutcomes.add(control.outcome.kind);
      await task(`${control.name} on ${route}`, () => press(scene, route, control));
    }
  }

  await startAlbum(scene);
  await screen.pause();
  t.ok(ROUTES.includes('/albums/:id'), 'the routes of the app were found');
  // The queue view of Now playing has all of that page's controls.
  for (const route of new Set([...ROUTES.filter((path) => path !== '/playing'), ...Object.keys(CONTROLS)]))
    t.strictSame(await unknownControls(scene, route, controlsOf(route)), [], `every control on ${route} has a row`);

  for (const [title, run] of Object.entries(LISTENING))
    await task(title, () => startAlbum(scene).then(() => run(scene)));

  await screen.go('/');
  t.equal(await screen.has('.no-answer'), scene.isAway, 'the app says whether it is offline');
  link.set('pass');
  await task('the like reaches the computer', () =>
    screen.becomes(async () => (await library.api('stars')).total, LIKED.length + 1),
  );

  // The phone sees these controls before it leaves again. Otherwise, their absence would prove nothing.
  const runRows = async (rows: Rows, prepareAtHome: () => Promise<void>): Promise<void> => {
    await screen.go('/');
    // A stored app that nobody has touched would be replaced by the computer's page when the link returns.
    await screen.tap('.tabs a', 'Home');
    link.set('pass');
    await screen.becomes(() => screen.has('.no-answer'), false);
    await prepareAtHome();
    await enterState();
    for (const [title, { route, atHome, away }] of Object.entries(rows))
      await task(title, async () => {
        await screen.go(library.pathOf(route));
        await (scene.isAway ? away : atHome)(scene);
        await (scene.isAway ? screen.hears('') : screen.pause());
      });
  };

  await runRows(PAUSED_ELSEWHERE, () => pauseElsewhere(scene, 'Driftwood'));
  await runRows({ ...DEVICES, ...PARTY, ...OCCASIONAL }, async () => {
    await fillHouse(t, library);
    await screen.go('/');
    for (const name of ['Play here', 'Listen along', 'Play this song']) await screen.sees('main button', name);
    if (scene.isAway) await joinParty(scene);
  });
}
