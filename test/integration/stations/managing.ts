// Adding, editing and moving stations, and who may allow a local address.
import { truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import { STATION_PLAYLIST_BYTES_MAX } from '../../../lib/limits.ts';
import { stationsIn } from '../../../peer/features/stations/station-file.ts';
import { linesOf } from '../../fixtures/backups/backups.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { quickly } from '../../fixtures/command.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { file, head, stationDirectory, stationServer } from '../../fixtures/internet/station-server.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const JAZZ = 'http://radio.example/jazz';
/** The test's resolver counts this as local. Nothing connects to it. */
const LOCAL = 'http://127.0.0.2/';
const { internet, paths } = await stationDirectory(t, [
  { name: ' Jazz\u001b\nFM', url: JAZZ, homepage: 'javascript:1', countrycode: 'NL', bitrate: 128 },
  { name: 'Twin', url: JAZZ },
  { name: 'Old', url: 'mms://radio.example' },
  null,
]);
const { peer, as, apps } = await houseWithEveryRole(t, { internet });
const listed = () =>
  peer.core.people(({ stations }) => stations.all().map(({ name, isLocal }) => (isLocal ? `${name} (local)` : name)));
const add = async (who: Caller, body: object) => (await who.ask('POST /api/stations', { body })).json;
const edit = async (who: Caller, id: string, body: object) =>
  (await who.ask('POST /api/stations/:id/edit', { params: { id }, body })).json;
const clear = () =>
  peer.core.people(({ stations }) => Promise.all(stations.all().map(({ id }) => stations.remove(id))));
const refused = { error: { code: 'LOCAL_ADDRESS' } };
t.beforeEach(clear);

t.test('only an owner who enters a local address allows it', async (t) => {
  const body = { name: 'Attic', url: LOCAL };
  t.match(await add(as.Ben, body), refused);
  t.match(await add(as.Nora, { ...body, publicOnly: true }), refused);
  t.match((await apps.Ben.ask('createInternetRadioStation', { name: 'A', streamUrl: LOCAL })).error.message, /owner/);
  await as.Ben.ask('POST /api/stations/import', { body: { content: btoa(LOCAL) } });
  const [{ id }] = (await as.Gil.ask('GET /api/stations')).json;
  await edit(as.Nora, id, body);
  t.strictSame(await listed(), ['Attic'], 'neither a file nor a rename allows it');
  await add(as.Nora, body);
  await edit(as.Ben, id, { name: 'Loft' });
  t.match(await edit(as.Ben, id, { url: `${LOCAL}other` }), refused);
  t.strictSame(await listed(), ['Loft (local)']);
  await edit(as.Ben, id, { url: JAZZ });
  await add(as.machine, body);
  t.strictSame(await listed(), ['Attic (local)', 'Loft'], 'a new address loses the permission, and frees the old one');
});

t.test('adding an address that is listed changes nothing, in any client', async (t) => {
  const { id } = await add(as.Ben, { name: 'Jazz', url: JAZZ, homePage: JAZZ });
  t.match(await add(as.Nora, { name: 'Mine', url: JAZZ.replace('radio', 'RADIO'), homePage: '' }), {
    id,
    listedAs: 'Jazz',
  });
  await apps.Ben.ask('createInternetRadioStation', { name: 'App', streamUrl: JAZZ });
  t.strictSame((await as.Ben.ask('GET /api/stations')).json, [{ id, name: 'Jazz', url: JAZZ, homePage: JAZZ }]);

  await as.Ben.ask('POST /api/stations/import', { body: { content: btoa(`#EXTINF:-1,Attic\n${LOCAL}`) } });
  t.match(await add(as.Ben, { name: 'Mine', url: LOCAL }), { listedAs: 'Attic' });
  t.strictSame(await listed(), ['Attic', 'Jazz'], "a member doesn't allow a local address this way");
  await add(as.Nora, { name: 'Mine', url: LOCAL });
  t.strictSame(await listed(), ['Attic (local)', 'Jazz']);
});

t.test('music apps manage stations, and bad input changes nothing', async (t) => {
  await apps.Ben.ask('createInternetRadioStation', { name: 'Jazz', streamUrl: JAZZ, homepageUrl: JAZZ });
  const all = async () => (await apps.Gil.ask('getInternetRadioStations')).internetRadioStations.internetRadioStation;
  const [{ id }] = await all();
  await apps.Ben.ask('updateInternetRadioStation', { id, name: 'Blues', streamUrl: `${JAZZ}2` });
  t.match((await edit(as.Ben, id, { url: 'http://a:b@radio.example' })).error.message, /user name or password/);
  for (const body of [{ name: ' ' }, { url: 'radio' }, { homePage: 'javascript:1' }])
    t.equal((await edit(as.Ben, id, body)).error.code, 'BAD_USAGE');
  t.strictSame(await all(), [{ id, name: 'Blues', streamUrl: `${JAZZ}2`, homePageUrl: JAZZ }]);
  await apps.Ben.ask('deleteInternetRadioStation', { id });
  t.equal((await apps.Ben.ask('deleteInternetRadioStation', { id })).error.code, 70);
});

const stationsOf = async (app: MusicApp) =>
  (await app.ask('getInternetRadioStations')).internetRadioStations.internetRadioStation;

/** The start of what a player gets, which adds no login. */
async function opened(url: string): Promise<string> {
  const reader = (await fetch(url)).body!.getReader();
  const { value } = await reader.read();
  await reader.cancel();
  return String(Buffer.from(value!));
}

t.test('music apps get an address that plays for a station that is a playlist', async (t) => {
  const { url, paths, sockets } = await stationServer(t, {
    '/listen.pls?sid=1': file('audio/x-scpls', '[playlist]\nFile1=/gone\nFile2=/live'),
    '/live': (socket) => socket.write(`${head('audio/mpeg')}sound`),
  });
  const relayed = ['listen.pls?sid=1', 'a.M3U', 'tune?format=pls'].map((path) => `${url}/${path}`);
  const direct = [`${url}/a.m3u8`, `${url}/samples`, 'http://pls.m3u.example/'];
  for (const [i, address] of [...relayed, ...direct].entries()) await add(as.Ben, { name: `${i}`, url: address });
  const { password } = (await as.machine.ask('POST /api/users/app-password', { body: { user: 'Gil', label: 'Car' } }))
    .json;
  const all = await stationsOf(new MusicApp(peer.httpUrl, { u: 'Gil', p: password }));
  t.strictSame(
    all.map(({ streamUrl }: { streamUrl: string }) => streamUrl.replace(/\?.*/, '')),
    [...relayed.map(() => `${peer.httpUrl}/rest/streamStation`), ...direct],
  );
  t.strictSame(paths, [], 'listing contacts no station');
  const [{ id, streamUrl }, other] = all;
  t.notMatch(streamUrl, password);
  t.equal(await opened(streamUrl), 'sound');
  await until(
    'the station is let go',
    () => sockets.size,
    (size) => size === 0,
  );

  await apps.Ben.ask('updateInternetRadioStation', { id, name: 'Renamed', streamUrl });
  t.match(await peer.core.people(({ stations }) => stations.get(id)), { name: 'Renamed', url: relayed[0] });

  const misuses = [
    streamUrl.replace(id, other.id),
    streamUrl.replace('streamStation', 'getPlaylists'),
    streamUrl.replace('Gil', 'Ben'),
  ];
  for (const reply of await Promise.all(misuses.map(opened))) t.match(reply, /code="[14]0"/);
  await as.machine.ask('POST /api/users/app-remove', { body: { user: 'Gil', app: 'Car' } });
  t.match(await opened(streamUrl), /code="40"/, 'the address ends with the password');

  const laptop = await settledPeer(t, await home(t), { internet });
  await add(new Caller(laptop), { name: 'Open', url: relayed[0] });
  t.equal(await opened((await stationsOf(await MusicApp.of(laptop)))[0].streamUrl), 'sound', 'also in an open house');
});

t.test('a file that is too large is refused with the reason, by each command and by the peer', async (t) => {
  const where = await home(t);
  const laptop = await settledPeer(t, where, { internet });
  const path = join(where.data, 'list.m3u');
  await writeFile(path, `${JAZZ}\n#`.padEnd(STATION_PLAYLIST_BYTES_MAX));
  const run = (...words: string[]) => quickly('--data', where.data, ...words, path);
  t.match(await run('station', 'import'), { stdout: /Added 1 station/ });
  await truncate(path, 128 * 1024 * 1024);
  t.match(await run('station', 'import'), { stderr: /list.m3u is larger than 2 MB/ });
  t.match(await run('playlist', 'import', '--profile', 'Anna'), { stderr: /list.m3u is larger than 16 MB/ });

  const body = { content: 'a'.repeat(4_000_000) };
  await t.rejects((await Client.local(where.data)).api('POST /api/stations/import', { body }), { code: 'TOO_LARGE' });
  const { status, headers } = await new Caller(laptop).send('POST /api/stations/import', { body });
  t.strictSame([status, headers.get('connection') === 'close'], [413, false], 'a client can finish sending');
});

t.test('the directory is only asked for a search, and its entries are checked', async (t) => {
  const search = async (words: string) => (await as.Ben.ask('POST /api/stations/search', { body: { words } })).json;
  t.strictSame(paths, []);
  t.strictSame(await search('jazz'), [
    { name: 'Jazz FM', url: JAZZ, homePage: '', country: 'NL', codec: '', kbps: 128 },
  ]);
  t.equal((await search('fails')).error.code, 'INTERNET_FAILED');
});

t.test('files give their stations whole names', async (t) => {
  const name = 'Café - Jazz, live';
  const m3u = Buffer.from(`\ufeff#EXTINF:-1 group-title="a,b",${name}\r\n${JAZZ}\r\n`, 'utf16le');
  for (const list of [m3u, Buffer.from(`[playlist]\nTitle1=${name}\nFile1=${JAZZ}`, 'latin1')])
    t.strictSame(stationsIn(list), [{ name, url: JAZZ }]);
  t.throws(() => stationsIn(Buffer.from('song.mp3')), /no stations/);
  t.throws(() => stationsIn(Buffer.from(`#EXT-X-TARGETDURATION:6\n${JAZZ}`)), /HLS/);
});

t.test('a backup restores stations once, and allows no local address', async (t) => {
  await add(as.Nora, { name: 'Attic', url: LOCAL });
  const own = await as.Anna.send('GET /api/backup/profile', { query: { profile: 'Anna' } });
  t.notOk(linesOf(Buffer.from(await own.arrayBuffer())).some(({ type }) => type === 'station'));
  const backup = Buffer.from(await (await as.machine.send('GET /api/backup')).arrayBuffer()).toString('base64');
  await clear();
  for (const count of [1, 0])
    t.equal((await asMachine(peer, '/api/backup/restore', { file: backup })).json.added.stations, count);
  t.strictSame(await listed(), ['Attic']);
});

t.test("stations from the command line move in without changing the household's own", async (t) => {
  const where = await home(t);
  const laptop = await settledPeer(t, where, { internet });
  const station = (...words: string[]) => quickly('--data', where.data, 'station', ...words);
  t.match(await add(new Caller(laptop), { name: 'Attic', url: LOCAL }), refused, 'also on an open network');
  const path = join(where.data, 'list.m3u');
  await writeFile(path, `${JAZZ}\n${JAZZ}\n${JAZZ}2\nhttp://a:b@radio.example/x`);
  t.match(await station('import', path), { stdout: /Added 2 stations; 1 /, stderr: /^Skipped radio.example\/x: / });
  t.equal((await station('remove', 'jazz')).code, 2);
  t.equal((await station('remove', 'polka')).code, 4);
  await station('remove', 'jazz2');
  await station('add', 'Loft', `${LOCAL}loft`);
  await station('edit', 'loft', '--rename', 'Attic');
  t.equal((await station()).stdout, `Attic\n  ${LOCAL}loft\nradio.example/jazz\n  ${JAZZ}\n`);
  t.equal((await station('search', 'jazz')).stdout, `Jazz FM\n  ${JAZZ}\n`);

  await add(as.Ben, { name: 'Ours', url: JAZZ });
  await add(as.Ben, { name: 'Ours too', url: `${JAZZ}2` });
  const { code } = await peer.core.network.show();
  t.match(await asMachine(laptop, '/api/network/join', { code, bring: true }), { status: 200 });
  await until(
    'the station arrives',
    () => listed(),
    (names) => names.join().includes('Attic'),
  );
  t.strictSame(await listed(), ['Attic', 'Ours', 'Ours too']);
});
