// Upgrades a house through every release, a computer at a time, while people keep using it. Only 0.10 meets this version.
import { execFile } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import {
  FOURTH,
  RELEASES,
  releasedMissing,
  releasedProgram,
  SECOND,
  type Started,
  startProgram,
  THIRD,
} from '../../fixtures/released.ts';
import { scrobbleServer, SECRETS } from '../../fixtures/internet/scrobble-server.ts';
import { GROUP, home, networkOf, tags } from '../../fixtures/whole-peer.ts';

const TITLES = [
  'Anchor',
  'Breeze',
  'Compass',
  'Driftwood',
  'Estuary',
  'Ferry',
  'Gull',
  'Harbour',
  'Island',
  'Jetty',
  'Keel',
  'Lagoon',
  'Mooring',
  'Narrows',
  'Oar',
  'Pier',
  'Quay',
  'Rudder',
  'Sail',
  'Tiller',
  'Undertow',
  'Voyage',
];
const PASSWORD = 'seven red boats';
const QUEUE_PATH = `queues/Anna/${'7'.repeat(32)}`;

t.test('a house loses nothing on its way from 0.1 to this release', { skip: releasedMissing() }, async (t) => {
  const homes = [await home(t), await home(t)];
  const running: Started[] = [];
  const files = new Map<string, Buffer>();
  const apiOf = (computer: number) => new Listener(running[computer]!.http, homes[computer]!);
  const songOf = async (computer: number, title: string) => (await apiOf(computer).get(`search?q=${title}`)).songs[0];
  const namesOf = (list: { name: string }[]) => list.map(({ name }) => name).sort();
  const allSongsAreListed = async () => {
    for (const each of running.keys())
      await eventually(async () => (await apiOf(each).get('search')).total, files.size);
  };
  const logIn = async (computer: number, name: string) => {
    const browser = new Browser(running[computer]!.http);
    t.equal(await browser.logIn(name, PASSWORD), 200, `${name} logs in`);
    return browser;
  };

  /** Starts `program` on one computer with a new song, which Anna then lists, likes, rates and plays. */
  async function upgrade(computer: number, program: string) {
    const { music, data } = homes[computer]!;
    const title = TITLES[files.size]!;
    files.set(title, wav({ seconds: 1, frequency: 300 + 10 * files.size, tags: tags(title) }));
    await running[computer]?.stop();
    await writeFile(join(music, `${title}.wav`), files.get(title)!);
    const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    running[computer] = await startProgram(t, program, [music, '--data', data, ...network]);
    await allSongsAreListed();

    const run = (...args: string[]) =>
      promisify(execFile)(process.execPath, [program, ...args, '--data', data, '--profile', 'Anna']);
    const api = apiOf(computer);
    const { id: song } = await songOf(computer, title);
    if (files.size === 1) await run('playlist', 'create', 'Evening');
    await run('playlist', 'add', 'Evening', title);
    await api.act('stars', { songs: [song], starred: true });
    await api.act('ratings', { song, rating: 4 });
    await api.act('plays', { song, listenedMs: 1_000 });
  }

  let appPassword = '';
  let queued: string[] = [];
  async function useSecondRelease() {
    await eventually(async () => (await apiOf(0).get('plays?profile=Anna')).plays.length, files.size);
    await apiOf(1).post('network/join', { code: (await apiOf(0).post('network/close', {})).code });
    await apiOf(0).post('users/add', { name: 'Anna', rank: 'owner', password: PASSWORD });
    await allSongsAreListed();
    const anna = await logIn(0, 'Anna');
    await anna.ask('/api/users/add', { name: 'Ben', rank: 'member', password: PASSWORD });
    appPassword = (await anna.ask('/api/users/app-password', { user: 'Anna', label: 'Phone' })).json.password;
    queued = [(await songOf(0, 'Breeze')).id, (await songOf(0, 'Anchor')).id];
    await apiOf(0).act('corrections', { songs: queued.slice(0, 1), year: 1987 });
    await apiOf(0).post(QUEUE_PATH, { songs: queued, index: 1, playing: false, devices: ['7'.repeat(32)] });
  }

  async function useThirdRelease() {
    await apiOf(1).act('playlists', { name: 'Presents', songs: queued, visibility: 'private' });
    await apiOf(1).act('privacy', { privateListening: true });
    const { id } = await apiOf(1).act('playlists', { name: 'Mistake', songs: queued });
    await apiOf(1).post(`playlists/${id}/delete`, {});
  }

  const scrobbles = await scrobbleServer(t);
  /** The second computer is upgraded last, so it serves all of this to the current version for a while. */
  async function useFourthRelease() {
    const api = apiOf(1);
    const { music, data } = homes[1]!;
    const { id } = await api.post('stations', { name: 'Harbour FM', url: `${scrobbles.url}/radio` });
    await api.act('alarms', { time: '07:30', timeZone: 'UTC', device: '9'.repeat(32), music: `station:${id}` });
    const ben = await logIn(1, 'Ben');
    const rename = async () => (await ben.ask('/api/profiles/rename', { from: 'Ben', to: 'Benjamin' })).status;
    // A rename is refused until the other computer has reported its version.
    await eventually(rename, 200);
    await api.post('inbox', { path: join(music, 'Uploads') });
    await mkdir(`${data}-disk`);
    await api.post('storage/folder', { folder: `${data}-disk` });
    await api.post('storage', { fullCopy: true });
    await api.act('scrobbling/connect', { service: 'listenbrainz', url: scrobbles.url, token: SECRETS.token });
  }

  const playedSinceConnecting = () => TITLES.slice(TITLES.indexOf('Island'), files.size);
  /** If a computer stops between sending a play and telling the other one, that play is sent again. */
  async function untilScrobbled() {
    const { length } = playedSinceConnecting();
    if (length === 0) return;
    for (const computer of homes.keys())
      await eventually(async () => (await apiOf(computer).get('scrobbling?profile=Anna'))[0]?.sent, length);
  }

  async function checkFourthRelease(api: Listener) {
    const shown = async () => ({
      stations: namesOf(await api.get('stations')),
      alarms: (await api.get('alarms?profile=Anna')).map(({ time, musicName }: any) => `${time} ${musicName}`),
      people: namesOf(await api.get('users')),
      inboxes: (await api.get('uploads')).inboxes.filter(({ isMissing }: any) => !isMissing).length,
      scrobbled: (await api.get('scrobbling?profile=Anna'))[0]?.sent,
      songsOnDisk: (await apiOf(1).get('storage')).songsHere,
    });
    const playedSince = playedSinceConnecting();
    const expected = {
      stations: ['Harbour FM'],
      alarms: ['07:30 Harbour FM'],
      people: ['Anna', 'Benjamin'],
      inboxes: 1,
      scrobbled: playedSince.length,
      songsOnDisk: files.size,
    };
    t.strictSame(...(await eventually(shown, expected)), `what was set up with ${FOURTH} still works`);
    t.strictSame(
      scrobbles.received.map((line) => line.split(' ')[1]),
      playedSince,
      'each play is scrobbled once',
    );
  }

  for (const release of RELEASES) {
    for (const computer of homes.keys()) {
      await upgrade(computer, releasedProgram(release));
      await untilScrobbled();
    }
    if (release === SECOND) await useSecondRelease();
    if (release === THIRD) await useThirdRelease();
    if (release === FOURTH) await useFourthRelease();
  }
  for (const computer of homes.keys()) {
    await upgrade(computer, PROGRAM);
    await untilScrobbled();
    await checkFourthRelease(apiOf(computer));
  }

  for (const computer of homes.keys()) {
    const api = apiOf(computer);
    const titlesOf = async (path: string, list: string) =>
      (await api.get(path))[list].map(({ song }: any) => song?.title);
    for (const kind of ['stars', 'ratings', 'plays'])
      t.strictSame(
        ...(await eventually(async () => (await titlesOf(`${kind}?profile=Anna`, kind)).sort(), TITLES)),
        kind,
      );
    const anna = await logIn(computer, 'Anna');
    const ben = await logIn(computer, 'Benjamin');
    t.strictSame(namesOf((await anna.ask('/api/playlists')).json), ['Evening', 'Presents']);
    t.strictSame(namesOf((await anna.ask('/api/playlists/deleted')).json), ['Mistake'], 'the trash');
    const shared = (await ben.ask('/api/playlists')).json;
    t.strictSame(namesOf(shared), ['Evening'], "Ben doesn't see the private playlist");
    t.strictSame(await titlesOf(`playlists/${shared[0].id}`, 'items'), TITLES);
    t.equal((await ben.ask('/api/plays?profile=Anna')).status, 403, "nor Anna's listening");
    t.equal((await songOf(computer, 'Breeze')).year, 1987, 'the edited year');
    t.strictSame((await api.get(QUEUE_PATH)).songs, queued, 'the queue');
    const ping = await fetch(`${running[computer]!.http}/rest/ping?u=Anna&p=${appPassword}&v=1.16.1&c=test&f=json`);
    t.match(await ping.json(), { 'subsonic-response': { status: 'ok' } }, 'the app password');
  }

  await eventually(async () => (await apiOf(1).get('status')).copies?.protected, TITLES.length);
  await running[0]!.kill();
  const anna = await logIn(1, 'Anna');
  for (const [title, file] of files) {
    const response = await anna.send(`/api/songs/${(await songOf(1, title)).id}/audio?original=1`);
    t.ok(file.equals(Buffer.from(await response.arrayBuffer())), `${title} plays without the first computer`);
  }
});
