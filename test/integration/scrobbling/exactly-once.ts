// Three computers, one of them on release 0.10, and a sender that is killed.
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { carryOut, PROGRAM, run } from '../../fixtures/command.ts';
import { effort } from '../../fixtures/effort.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { longSong, scrobbleServer, SECRETS } from '../../fixtures/internet/scrobble-server.ts';
import { GROUP, home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const SONGS = 100;
const SECONDS = effort({ short: 3, long: 10 });
const profile = 'Anna';

t.test('every play arrives once, through outages, limits and a kill', { skip: releasedMissing() }, async (t) => {
  const brainz = await scrobbleServer(t);
  const fm = await scrobbleServer(t);
  const hall = await home(t);
  const desk = await home(t);
  const attic = await home(t);
  for (let i = 0; i < SONGS; i += 1) {
    const audio = longSong(`Song ${i} & é`, i);
    await writeFile(join(hall.music, `${i}.wav`), audio);
  }
  const peer = await settledPeer(t, hall);
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const start = () => startProgram(t, PROGRAM, [desk.music, '--data', desk.data, ...network]);
  const old = await startProgram(t, releasedProgram(TENTH), [attic.music, '--data', attic.data, ...network]);
  const sender = await start();
  await eventually(async () => (await songsOf(peer)).length, SONGS);
  const scrobble = (input: string, ...args: string[]) =>
    carryOut({ args: ['scrobble', ...args, '--profile', profile, '--data', desk.data], input });
  const connect = (service: string, url: string, input: string) =>
    scrobble(input, 'connect', service, '--url', url, '--token-stdin');
  t.match(await connect('listenbrainz', brainz.url, 'wrong'), { stderr: /rejected this token/ });
  t.match(await connect('listenbrainz', `${brainz.url}/1/`, `${SECRETS.token}\r\n`), { code: 0, stdout: /as anna_b/ });
  t.match(await connect('lastfm', fm.url, `${SECRETS.apiKey}\n${SECRETS.apiSecret}`), { code: 0, stderr: /api\/auth/ });
  const first = Math.ceil(Date.now() / 1_000);
  const status = async () =>
    (await asMachine(peer, `/api/scrobbling?profile=${profile}`)).json.map((one: any) => [one.waiting, one.problem]);
  const both = (waiting: number, problem: string | null) => [brainz, fm].map(() => [waiting, problem]);
  await eventually(status, both(0, null));

  const songs = await songsOf(peer);
  const [p = ''] = await peer.core.appPasswords();
  const expected: string[] = [];
  const playAll = async (http: string, second: number): Promise<void> => {
    const at = (first + second) * 1_000;
    await eventually(async () => Date.now() > at, true);
    const app = new MusicApp(http, { u: profile, p, v: '1.16.1', c: 'test' });
    await app.ask('scrobble', { id: songs.map(({ id }) => `so-${id}`), time: songs.map(() => at) });
    expected.push(...songs.map(({ title }) => `${first + second} ${title}`));
  };
  brainz.faults.push('hang', 'down', undefined, 'limit', undefined, 'portal');
  fm.faults.push('hang', 'down', undefined, 'portal');
  await playAll(sender.http, 1);
  await eventually(async () => brainz.received.length > 0 && fm.received.length > 0, true);
  await eventually(async () => (await status())[0][0], SONGS);
  await sender.kill();
  const beforeKill = [brainz.received.length, fm.received.length];
  for (let second = 0; second < SECONDS; second += 1)
    if (second !== 1) await playAll(second % 2 ? old.http : peer.httpUrl, second);
  await until('the sender is missed', status, (all) => all[0][1] === 'offline');

  await start();
  await until('all are sent', status, (all) => String(all) === String(both(0, null)));
  for (const [i, { received }] of [brainz, fm].entries()) {
    t.strictSame([...new Set(received)].sort(), expected.sort());
    t.equal(new Set(received.slice(beforeKill[i])).size, received.length - beforeKill[i]!, 'nothing else is repeated');
  }
  t.equal(brainz.tooEarly, 0);
  t.match((await scrobble('', 'status')).stdout, `${expected.length.toLocaleString('en')} plays sent, 0 waiting`);

  const report = join(desk.data, 'report.txt');
  await run('doctor', '--data', desk.data, '--interface=lo', '--report', report);
  t.notMatch(await readFile(report, 'utf8'), /hush/);
  t.match(await scrobble('', 'disconnect'), { code: 0 });
  t.strictSame(await readdir(join(desk.data, 'scrobbling')), []);
});
