// The cast of an action, and the steps that several actions share.
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import type { Random } from '../../../lib/random.ts';
import { recordingOf, saveProgress } from '../../../peer/library/progress.ts';
import { type JukeboxAction, jukeboxChange } from '../../../peer/playback/jukebox.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { Browser } from './browser.ts';
import type { Computer } from './computer.ts';
import type { House } from './house.ts';
import { BOOK, clockText, cutAgain, library, offsetOf, type Person, type Song, workOf } from './music.ts';
import type { Range } from './places.ts';

const APPS = contentId<DeviceId>('device', 'music apps');

/** The browser, the computer and the music app's user that an action is tried with. */
export interface Scene {
  readonly house: House;
  readonly random: Random;
  readonly browser: Browser;
  readonly computer: Computer;
  readonly appUser: Person;
  /** The places that Mark as finished has covered, by the stretch of that mark. */
  readonly marks: Map<object, readonly Range[]>;
}

export interface Action {
  readonly weight: number;
  readonly isPossible: (scene: Scene) => unknown;
  /** Notes what it does in the story. */
  readonly run: (scene: Scene) => unknown;
}

export const say = ({ house, browser }: Scene, what: string): void => house.note(`${browser.name}: ${what}`);

export const pointIn = (song: Song, positionMs: number): Range[] => [
  { fromMs: offsetOf(song, positionMs), toMs: offsetOf(song, positionMs) },
];

export const sayInApp = ({ house, computer, appUser }: Scene, what: string): void =>
  house.note(`${appUser}'s app on ${computer.name}: ${what}`);

export async function useJukebox({ house, computer, appUser }: Scene, action: JukeboxAction): Promise<void> {
  const speaker = house.speaker.id;
  const queue = (await computer.remote.queues()).find(({ devices }) => devices.includes(speaker));
  const change = jukeboxChange(action, { who: profileNamed(appUser), speaker, queue });
  if (change) await computer.remote.change(change.owner, change.update);
}

/** A music app plays by itself, and only tells a computer where it has stopped. */
export async function saveInApp(scene: Scene, song: Song, positionMs: number): Promise<void> {
  const { house, random, computer, appUser } = scene;
  const work = workOf(song)!;
  const files = work.cuts.find((cut) => cut.includes(song))!;
  const who = profileNamed(appUser);
  const where = `at ${clockText(positionMs)} of ${song.title}`;
  // Apps repeat their queue whenever they open, so one that was sent before chooses nothing.
  const isQueue = random() < 0.5 && !house.story.some((line) => line.endsWith(`its queue ${where}`));
  sayInApp(scene, `saves ${isQueue ? 'its queue' : 'a bookmark'} ${where}`);

  const queue = { songs: files.map(({ id }) => id), index: files.indexOf(song), positionMs, playing: false };
  const place = { recording: recordingOf(song.id, library)!, positionMs };
  if (isQueue) await computer.remote.save({ who, device: APPS }, queue);
  else await computer.people((people) => saveProgress(who, { people, library }, (progress) => progress.add(place)));
  house.oracle.chose(computer, appUser, work, pointIn(song, positionMs));
}

export function cutBookAgain({ house }: Scene): void {
  cutAgain();
  house.note(`Tide is cut again, into ${BOOK.files.length === 1 ? 'one file' : 'three files'}`);
  house.oracle.checks.cuts += 1;
  for (const computer of house.computers) computer.emit('catalog');
}
