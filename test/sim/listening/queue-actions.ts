// The actions of stories about the queue: adding songs, shuffling works, radio, edited playlists and switching person.
import { shuffle } from '../../../lib/music/queue-edits.ts';
import { pick } from '../chance.ts';
import { listOf, PEOPLE, type Song, songWith, workOf } from './music.ts';
import { type Action, say, type Scene } from './scene.ts';

const ANSWER_MS = 5_000;

interface Entry {
  readonly id: number;
  readonly song: Song;
  readonly isAdded: boolean;
}

const showsOwnQueue = ({ browser: { web } }: Scene): boolean => web?.current.value && web.isMine(web.shown.value);
const showsMusic = (scene: Scene): boolean =>
  showsOwnQueue(scene) && !workOf(songWith(scene.browser.web.current.value.id));
const entriesOf = ({ browser }: Scene): Entry[] => browser.web.queue.value.entries;
const upcomingAdded = ({ browser }: Scene): Entry[] =>
  browser.web.upcomingEntries.value.later.filter(({ isAdded }: Entry) => isAdded);
const titlesOf = (songs: readonly Song[]): string => songs.map(({ title }) => title).join(', ');

/** The movements must follow each other, apart from songs that were added by hand. */
async function checkMovements(scene: Scene): Promise<void> {
  await scene.house.time.pass(ANSWER_MS);
  const songs = entriesOf(scene).flatMap(({ song, isAdded }) => (isAdded ? [] : song));
  const movements = listOf('concert').filter(({ works }) => works?.length);
  if (!songs.some(({ id }) => id === movements[0]?.id)) return;

  scene.house.oracle.checks.works += 1;
  if (!titlesOf(songs).includes(titlesOf(movements))) scene.house.fail(`a shuffle plays ${titlesOf(songs)}`);
}

/** Presses Play on the playlist's page. @returns the songs of the list that the player has afterwards */
async function pressPlay(scene: Scene, songs: readonly Song[]): Promise<Song[]> {
  const { web, person } = scene.browser;
  const source = { name: 'Playlist', href: `/playlists/${person}` };
  say(scene, `Play on a playlist of ${titlesOf(songs)}`);
  web.playOrPause(source, () => web.playSongs(songs, { source, isShuffled: false }));
  await scene.house.time.pass(ANSWER_MS);
  return entriesOf(scene).flatMap(({ song, isAdded }) => (isAdded ? [] : song));
}

export const QUEUE_ACTIONS: Record<string, Action> = {
  add: {
    weight: 25,
    isPossible: (scene) => showsOwnQueue(scene) && scene.house.queued.unused.length > 0,
    run(scene) {
      const { house, browser, random } = scene;
      const place = pick(random, ['next', 'queue', 'queue', 'last'] as const);
      const songs = house.queued.unused.slice(0, pick(random, [1, 2]));
      const extendsList = place === 'last' && browser.web.queue.value.source.radio === null;
      say(scene, `adds ${titlesOf(songs)}: ${place}`);
      for (const song of songs) house.queued.add(browser.person, song, { extendsList });
      browser.web.addSongs(songs, place, '');
    },
  },
  remove: {
    weight: 3,
    isPossible: (scene) => showsOwnQueue(scene) && upcomingAdded(scene).length > 0,
    run(scene) {
      const { id, song } = pick(scene.random, upcomingAdded(scene));
      say(scene, `removes ${song.title}`);
      scene.house.queued.settle(songWith(song.id));
      scene.browser.web.removeEntries([id]);
    },
  },
  repeatAll: {
    weight: 6,
    isPossible: showsMusic,
    run(scene) {
      say(scene, 'Repeat all');
      scene.browser.web.setRepeat('all');
    },
  },
  shuffleConcert: {
    weight: 5,
    isPossible: ({ browser }) => browser.web,
    run(scene) {
      say(scene, 'Shuffle on the concert');
      scene.house.queued.replace(scene.browser.person);
      scene.browser.web.playSongs(listOf('concert'), { isShuffled: true });
      return checkMovements(scene);
    },
  },
  toggleShuffle: {
    weight: 5,
    isPossible: showsMusic,
    run(scene) {
      const { web } = scene.browser;
      say(scene, 'toggles Shuffle');
      web.toggleShuffle();
      return checkMovements(scene);
    },
  },
  radio: {
    weight: 6,
    isPossible: (scene) => showsMusic(scene) && scene.browser.computer,
    async run(scene) {
      const { house, browser, random } = scene;
      const song = pick(random, [browser.web.current.value, ...listOf('radio').slice(0, 1)]);
      say(scene, `starts a radio from ${song.title}`);
      house.queued.replace(browser.person);
      browser.web.startSongRadio(song).catch(house.fail);

      await house.time.pass(ANSWER_MS);
      if (browser.web.queue.value.source.radio && browser.web.repeat.value === 'one')
        house.fail('a radio repeats a song');
    },
  },
  editPlaylist: {
    weight: 4,
    isPossible: ({ browser, house }) => browser.web && (!browser.isOnline || house.isCalm),
    async run(scene) {
      const { house, browser, random } = scene;
      const { web } = browser;
      const songs = shuffle(listOf('playlist'), random);
      house.queued.replace(browser.person);
      if (web.isPlaying.value) web.toggle();
      await house.time.pass(ANSWER_MS);
      await pressPlay(scene, songs);

      await pressPlay(scene, songs);
      const pausedAt = web.secondsNow();
      await pressPlay(scene, songs);
      if (web.secondsNow() <= pausedAt + 1) house.fail("Play didn't resume a playlist that hasn't changed");

      await pressPlay(scene, songs);
      const edited = songs.slice(1).toReversed();
      const played = await pressPlay(scene, edited);
      house.oracle.checks.playlists += 1;
      if (titlesOf(played) !== titlesOf(edited)) house.fail(`Play on an edited playlist plays ${titlesOf(played)}`);
    },
  },
  switchPerson: {
    weight: 4,
    isPossible: ({ browser }) => browser.computer,
    async run(scene) {
      const { house, browser } = scene;
      const before = browser.person;
      const person = PEOPLE.find((one) => one !== before)!;
      say(scene, `switches to ${person}`);
      browser.web.setProfile(person);
      browser.person = person;

      await house.time.pass(ANSWER_MS);
      house.oracle.checks.switches += 1;
      if (browser.web.shown.value.person === before) house.fail(`${person} still has the queue of ${before}`);
    },
  },
};
