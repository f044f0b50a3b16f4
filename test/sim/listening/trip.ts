// A trip that ends after listening at home. It checks the guide's rule: the trip's place wins if it is further on, and
// the person has listened at home for under five minutes, without a jump. Otherwise the returning page offers it.
import { integerBetween } from '../../../lib/random.ts';
import type { Millis } from '../../../lib/time.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { pick } from '../chance.ts';
import { BOOK, clockText, offsetOf, songWith, workOf } from './music.ts';
import { type Action, cutBookAgain, say, type Scene, saveInApp, useJukebox } from './scene.ts';
import type { Sound } from './sound.ts';

const SETTLE_MS: Millis = 15_000;
const TOLERANCE_MS: Millis = 3_000;
/** None of these is close to another, or to five minutes. */
const AWAY_MS = [40_000, 130_000, 420_000, 420_000];
const AT_HOME_MS = [15_000, 15_000, 80_000, 250_000, 330_000];

const offsetIn = (sound: Sound | undefined): Millis => (sound?.song ? offsetOf(sound.song, sound.positionMs) : NaN);
const isNear = (a: Millis, b: Millis): boolean => Math.abs(a - b) <= TOLERANCE_MS;

async function pass({ house }: Scene, ms: Millis): Promise<void> {
  await house.time.pass(ms);
  await house.check();
}

/** @returns the offset at which the person stops */
async function listenAway(scene: Scene): Promise<Millis> {
  const { browser, random } = scene;
  say(scene, 'goes on a trip');
  browser.setOnline(false);
  await pass(scene, SETTLE_MS);

  scene.house.queued.replace(browser.person);
  browser.web.playSongs(browser.book);
  await pass(scene, pick(random, AWAY_MS));
  const offsetMs = offsetIn(browser.sound);
  say(scene, `Pause at ${clockText(offsetMs)}`);
  browser.web.toggle();
  await pass(scene, SETTLE_MS);
  return offsetMs;
}

/** Leaves the speaker playing. @returns whether that was under five minutes, without a jump */
async function listenAtHome(scene: Scene): Promise<boolean> {
  const { house, random, computer, appUser } = scene;
  const listenedMs = pick(random, AT_HOME_MS);
  scene.house.queued.replace(scene.appUser, { isWholeQueue: true });
  await useJukebox(scene, { kind: 'set', songs: BOOK.files.map(({ id }) => id) });
  await useJukebox(scene, { kind: 'start' });
  await pass(scene, listenedMs);
  if (random() < 0.8) return listenedMs < 5 * 60_000;

  const { song, positionMs } = house.speaker.sound!;
  const queue = (await computer.remote.queues()).find(({ devices }) => devices.includes(house.speaker.id))!;
  const toMs = positionMs + (positionMs + 40_000 < song!.durationMs ? 20_000 : -20_000);
  house.note(`${appUser} moves the speaker to ${clockText(toMs)} of ${song!.title}`);
  await computer.remote.change({ who: profileNamed(appUser), device: queue.device }, { positionMs: Math.round(toMs) });
  house.oracle.chose(computer, appUser, BOOK, [{ fromMs: offsetOf(song!, toMs), toMs: offsetOf(song!, toMs) }]);
  await pass(scene, SETTLE_MS);
  return false;
}

function checkPlace({ house, appUser }: Scene, expectedMs: Millis): Promise<void[]> {
  return Promise.all(
    house.computers.map(async (computer) => {
      const offsetMs = await house.placeOn(computer, appUser, BOOK);
      if (isNear(offsetMs, expectedMs)) return;
      house.fail(`after the trip, ${computer.name} continues at ${clockText(offsetMs)}, not ${clockText(expectedMs)}`);
    }),
  );
}

async function travel(scene: Scene): Promise<void> {
  const { house, random, browser, appUser } = scene;
  await saveInApp(scene, BOOK.files[0]!, 1_000 * integerBetween(random, 20, 300));
  await pass(scene, SETTLE_MS);

  const tripMs = await listenAway(scene);
  const isBrief = await listenAtHome(scene);
  const homeMs = offsetIn(house.speaker.sound);
  const playsOn = random() < 0.25;
  if (!playsOn) await useJukebox(scene, { kind: 'stop' });
  house.note(`the speaker ${playsOn ? 'plays on from' : 'stops at'} ${clockText(homeMs)}`);
  if (!playsOn && random() < 0.3) {
    await pass(scene, SETTLE_MS);
    cutBookAgain(scene);
  }
  if (!playsOn) await pass(scene, SETTLE_MS);

  say(scene, 'returns from the trip');
  browser.setOnline(true);
  await pass(scene, SETTLE_MS);
  if (Math.abs(tripMs - homeMs) < 2 * SETTLE_MS) return;

  const wins = isBrief && tripMs > homeMs && !playsOn;
  house.oracle.checks[wins ? 'trips' : 'offers'] += 1;
  if (!playsOn) await checkPlace(scene, wins ? tripMs : homeMs);
  else if (!isNear(offsetIn(house.speaker.sound), homeMs + SETTLE_MS)) house.fail('the trip has moved the speaker');

  const offer = browser.web.offeredTrips.value.find(({ song }: any) => workOf(songWith(song)) === BOOK);
  const offeredMs = offer && offsetOf(songWith(offer.song), offer.positionMs);
  if (wins ? offer : !isNear(offeredMs, tripMs))
    return house.fail(
      `after a trip to ${clockText(tripMs)}, the page offers ${offer ? clockText(offeredMs) : 'nothing'}`,
    );
  if (wins || random() < 0.5) return;

  say(scene, 'accepts the offer');
  browser.web.continueTrip(offer).catch(house.fail);
  house.oracle.chose(browser, appUser, BOOK, [{ fromMs: tripMs, toMs: tripMs }]);
  await pass(scene, SETTLE_MS);
  if (!playsOn) await checkPlace(scene, tripMs);
  else if (!isNear(offsetIn(house.speaker.sound), tripMs + SETTLE_MS)) house.fail('the speaker ignores the offer');
}

export const TRIP: Action = {
  weight: 3,
  isPossible: ({ house, browser }) =>
    house.isCalm && browser.computer && !browser.web.isPlaying.value && !house.oracle.isHearing(browser.person, BOOK),
  run: (scene) => travel({ ...scene, appUser: scene.browser.person }),
};
