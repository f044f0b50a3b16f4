// `play` continues books and episodes, and saves the place, with real players that have no sound card.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { contentId, type DeviceId } from '../../../lib/ids.ts';
import { findProgram } from '../../../lib/programs.ts';
import { connectToMpv, MpvSocket } from '../../../peer/speakers/mpv/mpv-socket.ts';
import { wav } from '../../fixtures/audio.ts';
import { PROGRAM, quickly } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { writeScript } from '../../fixtures/speakers/mpv.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const SECONDS = 120;
const ALBUMS = [
  { album: 'Tide', genre: 'Audiobook', titles: ['Part 1', 'Part 2', 'Part 3'], seconds: SECONDS },
  { album: 'Talk', genre: 'Podcast', titles: ['Episode 1', 'Episode 2', 'Episode 3'], seconds: SECONDS },
  { album: 'Hits', genre: 'Folk', titles: ['Song 1', 'Song 2'], seconds: 0.2 },
];

const [mpv, ffplay] = await Promise.all([findProgram('mpv'), findProgram('ffplay')]);
const withMpv = { skip: (mpv === undefined || process.platform === 'win32') && 'needs mpv and a shell' };

const folders = await home(t);
let frequency = 300;
for (const { album, genre, titles, seconds } of ALBUMS)
  for (const title of titles) {
    const tags = { title, album, genre, artist: 'Ida Wren' };
    await writeFile(join(folders.music, `${title}.wav`), wav({ seconds, frequency: (frequency += 10), tags }));
  }
const peer = await settledPeer(t, folders);
const client = await Client.local(folders.data);
const songs = await songsOf(peer);
const idOf = (title: string): string => songs.find((song) => song.title === title)?.id as string;

const tools = t.testdir();
const argumentsFile = join(tools, 'arguments');
await writeScript(join(tools, 'mpv'), `echo "$@" > '${argumentsFile}'\nexec '${mpv}' --no-config --ao=null "$@"`);
const env = { ...process.env, PATH: `${tools}${delimiter}${process.env['PATH']}`, SDL_AUDIODRIVER: 'dummy' };

const hear = (profile: string, title: string, seconds: number): Promise<unknown> =>
  client.api('POST /api/bookmarks', {
    body: { profile, places: [{ song: idOf(title), positionMs: seconds * 1_000 }] },
  });

/** A person's latest place, and the titles that they have finished. */
async function placeOf(profile: string): Promise<{ title: unknown; seconds: number; finished: unknown[] }> {
  const { bookmarks, finished = [] } = await client.api('GET /api/bookmarks', { query: { profile } });
  const titleOf = (ids: readonly string[] = []): unknown => songs.find(({ id }) => ids.includes(id))?.title;
  const [latest] = bookmarks.toSorted((a, b) => b.changedAtMs - a.changedAtMs);
  const seconds = (latest?.positionMs ?? 0) / 1_000;
  return { title: titleOf(latest?.songIds), seconds, finished: finished.map(({ songIds }) => titleOf(songIds)) };
}

const reaches = (profile: string, title: string, seconds: number): Promise<unknown> =>
  until(
    `the place is in ${title}, after ${seconds} seconds`,
    () => placeOf(profile),
    (place) => place.title === title && place.seconds > seconds,
  );

/** `play` in a process group of its own, as in a terminal. */
class Terminal {
  stdout = '';
  readonly ended: Promise<unknown[]>;
  readonly #child: ChildProcess;

  constructor(t: Test, profile: string, ...args: string[]) {
    const all = [PROGRAM, 'play', ...args, '--profile', profile, '--data', folders.data];
    this.#child = spawn(process.execPath, all, { env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
    this.#child.stdout?.on('data', (text) => (this.stdout += text));
    this.ended = once(this.#child, 'close');
    t.teardown(() => (this.#child.exitCode === null ? this.pressCtrlC() : undefined));
  }

  get playing(): string[] {
    return this.stdout.match(/(?<=Playing Ida Wren - ).*/g) ?? [];
  }

  async pressCtrlC(): Promise<void> {
    process.kill(-(this.#child.pid as number), 'SIGINT');
    await this.ended;
  }

  /** Does what a key would do in mpv. */
  async tell(...command: unknown[]): Promise<unknown> {
    const [, path = ''] = /--input-ipc-server=(\S+)/.exec(await readFile(argumentsFile, 'utf8')) ?? [];
    const socket = await connectToMpv(path, AbortSignal.timeout(500));
    if (!socket) throw new Error('mpv has no socket');
    const player = new MpvSocket(socket, () => undefined);
    return new Promise((resolve) => player.send(command, resolve)).finally(() => player.close());
  }

  async seek(seconds: number): Promise<void> {
    await this.tell('seek', seconds, 'absolute');
    await this.playsPast(seconds);
  }

  async playsPast(seconds: number): Promise<void> {
    const read = async (): Promise<number> => Number(await this.tell('get_property', 'time-pos').catch(() => 0));
    await until(`it is just past ${seconds} seconds`, read, (at) => at > seconds + 0.5 && at < seconds + 30);
  }
}

t.test('mpv continues a book, saves the place at a pause, and finishes a part at its end', withMpv, async (t) => {
  await hear('Anna', 'Part 2', 40);
  const terminal = new Terminal(t, 'Anna', '--album', 'tide');
  await terminal.playsPast(40);
  await terminal.seek(60);
  await terminal.tell('set_property', 'pause', true);
  await reaches('Anna', 'Part 2', 60);

  await terminal.tell('set_property', 'pause', false);
  await terminal.tell('seek', SECONDS - 2, 'absolute');
  await reaches('Anna', 'Part 3', -1);
  t.ok((await placeOf('Anna')).seconds < 20, "the next part doesn't inherit the start");

  await terminal.seek(30);
  await terminal.pressCtrlC();
  const place = await placeOf('Anna');
  t.has(place, { title: 'Part 3', finished: ['Part 2'] });
  t.ok(place.seconds >= 30, 'Ctrl-C saves the place');
  t.strictSame(terminal.playing, ['Part 2 from 0:40', 'Part 3']);
});

t.test('a paused terminal gives way to what was heard elsewhere since', withMpv, async (t) => {
  const terminal = new Terminal(t, 'Ben', '--album', 'tide');
  await reaches('Ben', 'Part 1', -1);
  await terminal.seek(20);
  await terminal.tell('set_property', 'pause', true);
  await reaches('Ben', 'Part 1', 20);

  await hear('Ben', 'Part 3', 50);
  await terminal.tell('set_property', 'pause', false);
  await until(
    'it has moved',
    () => terminal.playing,
    ({ length }) => length > 1,
  );
  await terminal.pressCtrlC();
  t.strictSame(terminal.playing, ['Part 1', 'Part 3 from 0:50']);
  t.has(await placeOf('Ben'), { title: 'Part 3' });
});

t.test('the following episode starts at its own place', withMpv, async (t) => {
  await hear('Clara', 'Episode 3', 70);
  await hear('Clara', 'Episode 2', SECONDS - 4);
  const terminal = new Terminal(t, 'Clara', '--album', 'talk');
  await until(
    'it goes on',
    () => terminal.playing,
    ({ length }) => length > 1,
  );
  await terminal.playsPast(70);
  await terminal.pressCtrlC();
  t.strictSame(terminal.playing, ['Episode 2 from 1:56', 'Episode 3 from 1:10']);
  t.has(await placeOf('Clara'), { title: 'Episode 3', finished: ['Episode 2'] });
});

t.test('ffplay continues a book, and moves the place', { skip: withMpv.skip || !ffplay }, async (t) => {
  await hear('Dora', 'Part 2', SECONDS - 2);
  const terminal = new Terminal(t, 'Dora', '--album', 'tide', '--player', 'ffplay');
  await reaches('Dora', 'Part 3', -1);
  await terminal.pressCtrlC();
  t.strictSame((await placeOf('Dora')).finished, ['Part 2']);
});

t.test('--shuffle alone plays all of the music, and no books', withMpv, async (t) => {
  const terminal = new Terminal(t, 'Anna', '--shuffle');
  t.strictSame(await terminal.ended, [0, null]);
  t.strictSame(terminal.playing.sort(), ['Song 1', 'Song 2']);
});

t.test('--on names the part and the position that play', async (t) => {
  const kitchen = contentId<DeviceId>('kitchen');
  peer.core.house.devices.open({ id: kitchen, type: 'speaker', person: '', isHere: true });
  await hear('Erik', 'Part 2', 40);
  const { stdout } = await quickly(
    'play',
    '--album',
    'tide',
    '--on',
    kitchen,
    '--profile',
    'Erik',
    '--data',
    folders.data,
  );
  t.match(stdout, /Part 2 from 0:4\d/);
});
