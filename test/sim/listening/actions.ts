// The actions and faults of a story. People only press the real buttons, and tell the oracle what they chose.
import { integerBetween, type Random } from '../../../lib/random.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { pick } from '../chance.ts';
import {
  BOOK,
  clockText,
  library,
  listOf,
  offsetOf,
  type Person,
  type Song,
  songWith,
  type Work,
  workOf,
  WORKS,
} from './music.ts';
import { type Action, cutBookAgain, pointIn, saveInApp, say, sayInApp, type Scene, useJukebox } from './scene.ts';
import { TRIP } from './trip.ts';

function someList(random: Random, person: Person, book = BOOK.files): readonly Song[] {
  const name = pick(random, ['book', 'book', 'book', 'podcast', 'podcast', 'set', person, person, person] as const);
  return name === 'book' ? book : listOf(name);
}

/** Often just before the end, so that stories get to the next file. */
function somePosition(random: Random, { durationMs }: Song): number {
  const seconds = durationMs / 1_000;
  return 1_000 * (random() < 0.5 ? seconds - integerBetween(random, 20, 35) : integerBetween(random, 15, seconds - 20));
}

const filesIn = ({ book }: Scene['browser'], work: Work): readonly Song[] => (work === BOOK ? book : work.files);

const isOpen = ({ browser }: Scene): boolean => browser.web !== undefined;

/** The song that the page's player shows, if that is the person's own queue. */
function currentOf({ browser: { web } }: Scene): Song | undefined {
  return web?.current.value && web.isMine(web.shown.value) ? songWith(web.current.value.id) : undefined;
}

/** Tells the oracle that the person has chosen the position that the player shows now. */
function choseShownPlace(scene: Scene, { isAnywhereInFile = false } = {}): void {
  const { house, browser } = scene;
  const song = currentOf(scene);
  const work = song && workOf(song);
  if (!work) return;

  const wholeFile = [{ fromMs: offsetOf(song, 0), toMs: offsetOf(song, song.durationMs) }];
  const ranges = isAnywhereInFile ? wholeFile : pointIn(song, browser.web.secondsNow() * 1_000);
  house.oracle.chose(browser, browser.person, work, ranges);
}

/** The work in the player, if Mark as finished would cover a place in it. */
function halfHeardWork(scene: Scene): Work | undefined {
  const { house, browser } = scene;
  const song = currentOf(scene);
  const work = song && workOf(song);
  if (!work || house.oracle.isHearing(browser.person, work)) return undefined;

  const known = house.oracle.knownTo(browser);
  return house.oracle.places.faultOf({ person: browser.person, work, known }, 0) ? work : undefined;
}

/** The last thing that the person did to a work, if that was Mark as finished and this page knows of it. */
function lastMark({ house: { oracle }, browser, marks }: Scene) {
  return oracle.places.all.find(
    (one) =>
      marks.has(one) && oracle.knownTo(browser).has(one) && oracle.places.of(browser.person, one.work).at(-1) === one,
  );
}

async function open(scene: Scene): Promise<void> {
  const { house, browser, random } = scene;
  const pressesAfterMs = pick(random, [undefined, 100, 2_000]);
  say(scene, `opens${pressesAfterMs ? `, and Play is pressed after ${pressesAfterMs} ms` : ''}`);
  house.open(browser);
  if (!pressesAfterMs) return;

  await house.time.pass(pressesAfterMs);
  if (currentOf(scene) && !browser.web.isPlaying.value) browser.web.toggle();
}

const IN_BROWSER: Record<string, Action> = {
  play: {
    weight: 8,
    isPossible: isOpen,
    run(scene) {
      const songs = someList(scene.random, scene.browser.person, scene.browser.book);
      say(scene, `Play on ${songs[0]?.album}`);
      scene.house.queued.replace(scene.browser.person);
      scene.browser.web.playSongs(songs);
    },
  },
  pick: {
    weight: 2,
    isPossible: isOpen,
    async run(scene) {
      const { house, random, browser } = scene;
      const songs = someList(random, browser.person, browser.book);
      const song = pick(random, songs);
      say(scene, `picks ${song.title}`);
      house.queued.replace(browser.person);
      browser.web.playSongs(songs, { at: songs.indexOf(song) });

      await house.time.pass(0);
      // A chapter starts at its own bookmark. An episode continues like any other work.
      if (workOf(song)?.name === 'Tide') choseShownPlace(scene, { isAnywhereInFile: true });
    },
  },
  toggle: {
    weight: 12,
    isPossible: currentOf,
    run(scene) {
      say(scene, scene.browser.web.isPlaying.value ? 'Pause' : 'Play');
      scene.browser.web.toggle();
    },
  },
  seek: {
    weight: 6,
    isPossible: (scene) => currentOf(scene) && workOf(currentOf(scene)!),
    run(scene) {
      const song = currentOf(scene)!;
      const positionMs = somePosition(scene.random, song);
      say(scene, `seeks to ${clockText(positionMs)} of ${song.title}`);
      scene.browser.web.seek(positionMs / 1_000);
      scene.house.oracle.chose(scene.browser, scene.browser.person, workOf(song)!, pointIn(song, positionMs));
    },
  },
  nextEpisode: {
    weight: 15,
    isPossible: (scene) =>
      currentOf(scene) === listOf('podcast')[0] && scene.browser.web.queue.value.entries.length > 1,
    run(scene) {
      say(scene, 'goes to the next episode');
      scene.browser.web.skipForward();
    },
  },
  step: {
    weight: 4,
    isPossible: currentOf,
    run(scene) {
      const { web } = scene.browser;
      const button = pick(scene.random, ['stepBack', 'stepForward', 'skipBack', 'skipForward']);
      const before = { song: currentOf(scene)!, seconds: web.secondsNow() };
      say(scene, button);
      if (button === 'skipBack') scene.house.queued.allowAgain();
      web[button]();

      const song = currentOf(scene)!;
      const hasMoved = song !== before.song || web.secondsNow() !== before.seconds;
      const isAnywhereInFile = button === 'skipBack' && song !== before.song;
      if (hasMoved && workOf(song) === workOf(before.song)) choseShownPlace(scene, { isAnywhereInFile });
    },
  },
  repeat: {
    weight: 2,
    isPossible: (scene) => currentOf(scene) && !workOf(currentOf(scene)!),
    run(scene) {
      const repeat = pick(scene.random, ['all', 'all', 'one', 'off']);
      say(scene, `Repeat ${repeat}`);
      if (repeat === 'one') scene.house.queued.allowAgain();
      scene.browser.web.setRepeat(repeat);
    },
  },
  move: {
    weight: 6,
    isPossible: (scene) => currentOf(scene) && scene.browser.computer,
    run(scene) {
      const { house, browser, random } = scene;
      const own = house.browsers.filter(({ person }) => person === browser.person);
      const listed = [house.speaker, ...own].filter(({ id }) => browser.web.onlineDevices.value?.includes(id));
      const target =
        pick(
          random,
          listed.filter(({ id }) => !browser.web.activeDevices.value.includes(id)),
        ) ?? browser;
      say(scene, `moves the music to ${target.name}`);
      browser.web.transferPlayback([target.id]);
    },
  },
  finish: {
    weight: 3,
    isPossible: halfHeardWork,
    run(scene) {
      const { house, browser, marks } = scene;
      const { person } = browser;
      const work = halfHeardWork(scene)!;
      say(scene, `marks ${work.name} as finished`);
      browser.web.setFinished(filesIn(browser, work), true).catch(house.fail);

      const covered = house.oracle.places.allowed({ person, work, known: house.oracle.knownTo(browser) });
      house.oracle.chose(browser, person, work, [{ fromMs: 0, toMs: 0 }]);
      marks.set(house.oracle.places.all.at(-1)!, covered);
    },
  },
  unfinish: {
    weight: 10,
    isPossible: (scene) => isOpen(scene) && lastMark(scene),
    run(scene) {
      const { house, browser, marks } = scene;
      const mark = lastMark(scene)!;
      say(scene, `marks ${mark.work.name} as unfinished`);
      browser.web.setFinished(filesIn(browser, mark.work), false).catch(house.fail);
      house.oracle.chose(browser, browser.person, mark.work, marks.get(mark)!);
    },
  },
};

const hasJukebox = ({ house, computer }: Scene): boolean => house.reachesSpeaker(computer);

/** An app may still have the former files of the book. */
export function listenInApp(scene: Scene, work: Work): Promise<void> {
  const song = pick(
    scene.random,
    work.cuts.flat().filter(({ id }) => library.entry(id)),
  );
  return saveInApp(scene, song, somePosition(scene.random, song));
}

const IN_APP: Record<string, Action> = {
  set: {
    weight: 3,
    isPossible: hasJukebox,
    async run(scene) {
      const songs = someList(scene.random, scene.appUser);
      sayInApp(scene, `sets the jukebox to ${songs[0]?.album}, and starts it`);
      scene.house.queued.replace(scene.appUser, { isWholeQueue: true });
      await useJukebox(scene, { kind: 'set', songs: songs.map(({ id }) => id) });
      await useJukebox(scene, { kind: 'start' });
    },
  },
  add: {
    weight: 1,
    isPossible: (scene) => hasJukebox(scene) && !scene.house.speaker.sound?.isPlaying,
    async run(scene) {
      sayInApp(scene, 'adds their album to the jukebox, and starts it');
      scene.house.queued.replace(scene.appUser);
      await useJukebox(scene, { kind: 'add', songs: listOf(scene.appUser).map(({ id }) => id) });
      await useJukebox(scene, { kind: 'start' });
    },
  },
  stop: {
    weight: 4,
    isPossible: (scene) => hasJukebox(scene) && scene.house.speaker.sound?.isPlaying,
    run(scene) {
      sayInApp(scene, 'stops the jukebox');
      return useJukebox(scene, { kind: 'stop' });
    },
  },
  listen: {
    weight: 3,
    isPossible: ({ computer }) => computer.isUp,
    run: (scene) => listenInApp(scene, pick(scene.random, WORKS)),
  },
  hide: {
    weight: 4,
    isPossible: ({ computer }) => computer.isUp,
    async run(scene) {
      const { house, random, computer, appUser } = scene;
      // A list that has only hidden songs plays them, so the last one is never hidden.
      const song = pick(random, listOf(appUser).slice(0, -1));
      const what = pick(random, ['song', 'artist'] as const);
      house.note(`${appUser} hides ${what === 'song' ? song.title : song.artist} on ${computer.name}`);

      const id = what === 'song' ? song.id : library.song(song.id)!.artists[0]!.of.id;
      await computer.people(({ hidden }) => hidden.hide(profileNamed(appUser), [{ what, id, name: song.artist }]));
      house.oracle.hid(computer, song);
    },
  },
};

const TROUBLES: Record<string, Action> = {
  open: { weight: 12, isPossible: (scene) => !isOpen(scene), run: open },
  close: {
    weight: 4,
    isPossible: isOpen,
    run(scene) {
      const isCrash = scene.random() < 0.4;
      say(scene, isCrash ? 'crashes' : 'closes');
      scene.browser.close({ isCrash });
    },
  },
  leave: {
    weight: 3,
    isPossible: ({ browser }) => browser.isOnline,
    run(scene) {
      say(scene, 'goes offline');
      scene.browser.setOnline(false);
    },
  },
  comeHome: {
    weight: 6,
    isPossible: ({ browser }) => !browser.isOnline,
    run(scene) {
      say(scene, 'comes home');
      scene.browser.setOnline(true);
    },
  },
  cutAgain: {
    weight: 3,
    // A device that is away plays on from its download.
    isPossible: ({ house: { speaker, browsers } }) =>
      [speaker, ...browsers.filter(({ computer }) => computer)].every(
        ({ sound }) => !sound?.isPlaying || workOf(sound.song!) !== BOOK,
      ),
    run: cutBookAgain,
  },
  trip: TRIP,
  split: {
    weight: 1.5,
    isPossible: ({ house }) => !house.isSplit,
    run({ house }) {
      house.note('the computers lose each other');
      house.setSplit(true);
    },
  },
  heal: {
    weight: 4,
    isPossible: ({ house }) => house.isSplit,
    run({ house }) {
      house.note('the computers meet again');
      house.setSplit(false);
    },
  },
  crash: {
    weight: 1.5,
    isPossible: ({ computer }) => computer.isUp,
    run({ house, computer }) {
      house.note(`${computer.name} crashes`);
      house.crash(computer);
    },
  },
  restart: {
    weight: 8,
    isPossible: ({ computer }) => !computer.isUp,
    run({ house, computer }) {
      house.note(`${computer.name} starts`);
      house.start(computer);
    },
  },
};

export const ACTIONS: readonly Action[] = Object.values({ ...IN_BROWSER, ...IN_APP, ...TROUBLES });
