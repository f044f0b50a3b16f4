// Commands that play on a device and control it.
import t from 'tap';
import type { PartyJson } from '../../../lib/api/party.ts';
import type { QueuePageJson } from '../../../lib/api/playback.ts';
import { withVersionOfSongs } from '../../../lib/playback/source-version.ts';
import { speakerIdOf } from '../../../peer/playback/open-devices.ts';
import { type CommandHouse, commandHouse, KITCHEN, TITLES } from '../../fixtures/houses/command-house.ts';
import { carryOut, type Ended, quickly } from '../../fixtures/command.ts';

const ON = ['--on', 'kitchen', '--profile', 'Anna'];

const queueUrl = ({ peer }: CommandHouse): string => `${peer.httpUrl}/api/queues/Anna/${KITCHEN}`;
const queueOf = async (house: CommandHouse): Promise<QueuePageJson> =>
  (await fetch(`${queueUrl(house)}/entries`)).json() as Promise<QueuePageJson>;

t.test('--on starts a queue that links to what it is playing from', async (t) => {
  const house = await commandHouse(t);
  const { run, attempt } = house;
  const sources: readonly [name: string, href: RegExp, ...args: string[]][] = [
    ['Blue Hour', /^\/albums\/al-/, 'play', '--album', 'blue'],
    ['Nora Feld', /^\/artists\/ar-/, 'play', '--artist', 'nora'],
    ['Search: beta', /^\/search\?q=beta$/, 'play', 'beta'],
    ['Nora Feld Radio', /^\/radio\/ar-\w+\?name=Nora\+Feld$/, 'radio', '--artist', 'nora'],
    ['Beta Radio', /^\/radio\/\w+\?name=Beta$/, 'radio', 'beta'],
  ];
  for (const [name, href, ...args] of sources) {
    t.match(await run(...args, ...ON), /^Sent to Kitchen: .*\n$/);
    t.match(await queueOf(house), { playing: true, devices: [KITCHEN], source: { name, href } });
  }
  const radio = await queueOf(house);
  t.same(radio.source.radio?.from, [radio.song?.id]);
  t.ok(radio.length > 1, 'the peer fills the radio');
  t.match(await attempt('radio', 'beta', '--limit', '3', ...ON), { code: 2, stderr: /can't be combined/ });
  t.match(await attempt('playlist', 'play', 'x', '--player', 'mpv', ...ON), { code: 2, stderr: /can't be combined/ });

  const { id } = JSON.parse(await run('playlist', 'create', 'Trip', '--profile', 'Anna', '--json'));
  for (const title of TITLES) await run('playlist', 'add', 'Trip', title, '--profile', 'Anna');
  await run('radio', '--playlist', 'trip', ...ON);
  t.match((await queueOf(house)).source, { name: 'Trip Radio', radio: { from: [`pl-${id}`] } });
  await run('playlist', 'play', 'trip', '--shuffle', ...ON);
  t.match((await queueOf(house)).source, { name: 'Trip', href: `/playlists/${id}`, isShuffled: true, radio: null });
  const headers = { 'content-type': 'application/json' };
  await fetch(queueUrl(house), { method: 'POST', headers, body: JSON.stringify({ shuffle: false }) });
  const titles = (await queueOf(house)).entries?.map(({ song }) => song?.title);
  t.same(titles, TITLES, 'turning shuffle off restores the order');

  await run('play', 'beta', ...ON);
  await run('play', '--playlist', 'trip', '--shuffle', ...ON);
  t.match((await queueOf(house)).source, { name: 'Trip', href: `/playlists/${id}`, isShuffled: true });
  for (const other of [['beta'], ['--album', 'blue'], ['--artist', 'nora'], ['--output', '-'], ['--file', 'ab']])
    t.match(await attempt('play', ...other, '--playlist', 'trip'), { code: 2, stderr: /--playlist can't be combined/ });
});

t.test('--next, --queue and --last add to the queue that is playing', async (t) => {
  const house = await commandHouse(t);
  const { run, attempt } = house;
  const titles = async (): Promise<unknown> => (await queueOf(house)).entries?.map(({ song }) => song?.title);
  const anna = ['--profile', 'Anna'];
  t.match(await attempt('play', 'beta', '--queue', ...anna), { code: 4, stderr: /Anna has no queue on any/ });

  await run('play', 'alpha', ...ON);
  t.equal(await run('play', 'beta', '--queue', ...anna), 'Added Nora Feld - Beta to the queue on Kitchen\n');
  await run('play', 'gamma', '--queue', ...ON);
  t.equal(await run('play', 'delta', '--next', ...anna), 'Nora Feld - Delta will play next on Kitchen\n');
  await run('playlist', 'create', 'Trip', ...anna);
  await run('playlist', 'add', 'Trip', 'epsilon', ...anna);
  await run('play', '--playlist', 'trip', '--queue', ...anna);
  t.same(await titles(), ['Alpha', 'Delta', 'Beta', 'Gamma', 'Epsilon']);

  await run('play', 'alpha', '--last', ...anna);
  await run('play', 'gamma', '--next', '--on', 'kitchen', '--profile', 'Ben');
  t.same(await titles(), ['Alpha', 'Gamma', 'Delta', 'Beta', 'Gamma', 'Epsilon', 'Alpha']);
  t.has(await queueOf(house), { length: 7, index: 0, playing: true });
});

t.test("a playlist's queue names the version that a page compares with its own songs", async (t) => {
  const house = await commandHouse(t);
  const { id } = JSON.parse(await house.run('playlist', 'create', 'Trip', '--profile', 'Anna', '--json'));
  const hrefs = new Set<string>();
  for (const title of ['alpha', 'beta']) {
    await house.run('playlist', 'add', 'Trip', title, '--profile', 'Anna');
    await house.run('play', '--playlist', 'trip', ...ON);
    const { source, entries = [] } = await queueOf(house);
    const songs = entries.flatMap(({ song }) => song ?? []);
    t.equal(source.href, withVersionOfSongs({ href: `/playlists/${id}` }, songs).href);
    hrefs.add(source.href);
  }
  t.equal(hrefs.size, 2);
});

t.test("--next on a party's device requests the song, also while the party is paused", async (t) => {
  const house = await commandHouse(t);
  const { run, attempt, peer } = house;
  const party = async (): Promise<PartyJson> => (await fetch(`${peer.httpUrl}/api/party`)).json() as Promise<PartyJson>;
  const requests = async (): Promise<string[]> =>
    (await party()).songs.flatMap(({ song, by, isFiller }) => (isFiller ? [] : `${by}: ${song?.title}`)).sort();
  const post = async (path: string, body: object): Promise<void> => {
    const headers = { 'content-type': 'application/json' };
    t.ok((await fetch(`${peer.httpUrl}/api/${path}`, { method: 'POST', headers, body: JSON.stringify(body) })).ok);
  };

  await run('play', 'alpha', ...ON);
  await post('party', { profile: 'Anna', songs: [(await queueOf(house)).song?.id], devices: [KITCHEN] });
  t.equal(await run('play', 'beta', '--next', ...ON), 'Added Nora Feld - Beta to the queue on Kitchen\n');
  await run('play', 'gamma', '--last', '--on', 'kitchen', '--profile', 'Ben');
  t.same(await requests(), ['Anna: Beta', 'Ben: Gamma']);
  t.match(await attempt('play', 'alpha', '--next', ...ON), { stderr: /already playing/ });

  const { queue } = await party();
  await post(`queues/${queue?.person}/${queue?.id}`, { playing: false });
  await run('play', 'delta', '--next', ...ON);
  t.same(await requests(), ['Anna: Beta', 'Anna: Delta', 'Ben: Gamma']);
  t.match(await party(), { isPaused: true, playing: { title: 'Alpha' } });
  t.equal((await queueOf(house)).length, 1, "Anna's own queue is as it was");
});

t.test('--liked plays Liked Songs, and --shuffle alone the whole library', async (t) => {
  const house = await commandHouse(t);
  const { run, attempt } = house;
  t.match(await attempt('play', '--liked', ...ON), { code: 4, stderr: /Anna has no liked songs/ });
  for (const title of ['beta', 'delta']) await run('like', title, '--profile', 'Anna');
  await run('play', '--liked', ...ON);
  t.match(await queueOf(house), { length: 2, song: { title: 'Delta' }, source: { href: '/liked' } });

  await run('play', '--shuffle', ...ON);
  t.match(await queueOf(house), { playing: true, source: { isLibrary: true } });
});

t.test('play refuses options that contradict each other', async (t) => {
  const refusals: readonly [RegExp, ...string[]][] = [
    [/--next can't be combined with --queue/, 'beta', '--next', '--queue'],
    [/--queue can't be combined with --player/, 'beta', '--queue', '--player', 'mpv'],
    [/--liked can't be combined with --album/, '--liked', '--album', 'blue'],
    [/--liked can't be combined with search terms/, 'beta', '--liked'],
    [/--on can't be combined with --output/, 'beta', '--output', '-', '--on', 'kitchen'],
    [/name a song to use with --next/, '--shuffle', '--next'],
    [/name a song to use with --queue/, '--queue', '--on', 'kitchen'],
    [/name a song to use with --output/, '--shuffle', '--output', '-'],
  ];
  const data = t.testdir();
  for (const [stderr, ...args] of refusals)
    t.match(await quickly('play', ...args, '--data', data), { code: 2, stderr });
});

t.test('a playlist plays whichever apostrophe is typed, but is only deleted by its exact name', async (t) => {
  const house = await commandHouse(t);
  const { run, attempt } = house;
  await run('playlist', 'create', 'Mum’s Sunday', '--profile', 'Anna');
  await run('playlist', 'add', 'Mum’s Sunday', 'alpha', '--profile', 'Anna');

  await run('play', '--playlist', "Mum's", 'Sunday', ...ON);
  t.match((await queueOf(house)).source, { name: 'Mum’s Sunday' });
  t.match(await attempt('playlist', 'delete', "Mum's Sunday", '--profile', 'Anna'), { code: 4 });
});

t.test("events calls a computer's speaker by the computer's name, and gives a pipe no headings", async (t) => {
  const { peer, run } = await commandHouse(t);
  const speaker = speakerIdOf(peer.core.id);
  peer.core.house.devices.open({ id: speaker, type: 'speaker', person: '', isHere: true });
  await run('play', 'alpha', '--on', speaker, '--profile', 'Anna');
  await run('play', 'beta', '--on', KITCHEN, '--profile', 'Ben');

  const events = await run('events');
  t.notMatch(events, 'LAMPORT', 'scripts count on one line for each event');
  t.match(events, `Alpha by Nora Feld on ${peer.core.name}`);
  t.match(events, `Beta by Nora Feld on device ${KITCHEN.slice(0, 8)}`);
});

t.test("interrupting someone else's music asks first, but only in a terminal", async (t) => {
  const { run, data } = await commandHouse(t);
  const answering = (input: string, ...args: string[]): Promise<Ended> =>
    carryOut({ args: [...args, '--data', data], input, isTerminal: true });
  const listener = async (): Promise<string> => JSON.parse(await run('devices', '--json'))[0].queue.person;
  const benPlays = (): Promise<string> => run('play', 'alpha', '--on', 'kitchen', '--profile', 'Ben');
  await run('play', 'beta', ...ON);
  await benPlays();
  for (const args of [['play', 'beta'], ['radio', 'beta'], ['play']])
    t.match(await answering('n\n', ...args, ...ON), { code: 1, stderr: /Ben is listening on Kitchen\. .*\[y\/N\]/ });
  t.equal(await listener(), 'Ben');
  t.match(await answering('y\n', 'play', 'beta', ...ON), { code: 0 });
  t.equal(await listener(), 'Anna');
  t.match(await answering('n\n', 'play', 'gamma', ...ON), { code: 0, stderr: /^$/ }, 'her own music');
  await benPlays();
  t.match(await answering('n\n', 'play', 'beta', '--yes', ...ON), { code: 0, stderr: /^$/ });
  await benPlays();
  await run('pause');
  t.match(await answering('n\n', 'play', 'beta', ...ON), { code: 0, stderr: /^$/ }, 'paused music');
});

t.test('devices shows what control and pause have done', async (t) => {
  const house = await commandHouse(t);
  const { run, attempt } = house;
  const device = async (): Promise<unknown> => JSON.parse(await run('devices', '--json'))[0];
  t.match(await run('devices'), /^Kitchen +- +- +100 +idle /m);
  await run('play', '--album', 'blue', ...ON);
  for (const _ of TITLES.slice(1)) await run('control', 'next');
  // After the first seconds of a song, `previous` would restart it.
  await run('pause');
  await run('control', 'seek', '0');
  await run('control', 'previous');
  t.match(await queueOf(house), { index: TITLES.length - 2 });

  t.equal(await run('control', 'sleep', '30'), 'Playback will stop in 30 minutes on Kitchen\n');
  t.match(await run('devices'), / Anna +100 +playing +30 min /);
  await run('control', 'sleep', 'song', '--on', 'kitchen');
  t.match(await run('devices'), / playing +end of song /);
  t.match(await device(), { state: 'playing', queue: { playing: true }, sleep: { remainingMs: null } });
  await run('control', 'sleep', 'off');
  t.notMatch(await run('devices'), /SLEEP/);
  for (const when of ['0', '1441', 'soon'])
    t.match(await attempt('control', 'sleep', when), { code: 2, stderr: /1 to 1440 minutes/ });

  await run('pause');
  t.match(await run('devices'), /^Kitchen +Nora Feld - \w+ +Anna +100 +paused /m);
  t.match(await device(), { state: 'paused', queue: null, pausedQueue: { person: 'Anna' } });
  await run('resume');
  t.match(await device(), { state: 'playing' });
  const { peer } = JSON.parse(await run('status', '--json'));
  await run('pause', '--on', peer.name);
  t.match(await device(), { state: 'paused' }, "a computer's name stands for its renamed speaker");
});

t.test('stop is a command, not a misspelling of star', async (t) => {
  const { stderr } = await quickly('stop', '--data', t.testdir());
  t.notMatch(stderr, /unknown command|did you mean/);
});
