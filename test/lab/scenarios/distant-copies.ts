// No copy crosses the link between two homes unless someone asked for it. The router counts the bytes that do cross.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import t from 'tap';
import type { StorageJson } from '../../../lib/api/copies.ts';
import { startPrivatePeer } from '../homes.ts';
import type { Host } from '../lab.ts';
import { musicFolder, wav } from '../music.ts';
import { meet } from '../network.ts';
import { apiOf, command, fetchOriginal, type Peer, programMissing, search, status } from '../peers.ts';
import { type Site, Sites } from '../sites.ts';
import { until } from '../until.ts';

const SONGS = 5;
/** How long the link is watched for copies that nobody asked for. */
const QUIET_MS = 30_000;
const SONG_BYTES = 600_000;
const LIMIT = { text: '2Mbit', bytesPerSecond: 250_000 };
/** The limit is an average, and the last request of four chunks is not followed by a pause. */
const BURST_BYTES = 4 * 65_536;

const options = { skip: skip || programMissing() || Sites.missing() };
t.test('copies between two homes', options, async (t) => {
  const plans = ['192.168.1', '192.168.2'].map((subnet) => ({ subnet, hosts: 2 }));
  const sites = await Sites.create({ name: 'distant-copies', sites: plans });
  t.teardown(() => sites.close());
  const [first] = sites.hosts as [Host];
  const startCountry = (host: Host): Promise<Peer> =>
    startPrivatePeer(host, { args: ['--join', sites.tunnelAddress(first)] });
  const [town, country] = sites.sites as [Site, Site];
  const [owner, spare] = (await Promise.all(town.hosts.map((host) => startPrivatePeer(host)))) as [Peer, Peer];
  await meet([owner, spare]);
  const [keeper, other] = (await Promise.all(country.hosts.map(startCountry))) as [Peer, Peer];
  await meet([owner, spare, keeper, other]);

  /** @returns the bytes that reached the second home meanwhile, in whole songs */
  const songsCrossing = async (work: () => Promise<unknown>): Promise<number> => {
    const before = await sites.traffic(country);
    await work();
    return Math.floor(((await sites.traffic(country)).receivedBytes - before.receivedBytes) / SONG_BYTES);
  };
  const run = async (peer: Peer, argv: readonly string[]): Promise<string> => {
    const { code, stdout, stderr } = await command(peer, argv);
    if (code !== 0) throw new Error(`${argv.join(' ')}: ${stderr}`);
    return stdout;
  };
  const copiesOn = async (peer: Peer): Promise<number> =>
    (await search(keeper)).filter(({ providers }) => providers.includes(peer.id)).length;
  const hasCopies = (peer: Peer, songs: number): Promise<unknown> =>
    until(
      `${peer.name} has ${songs} songs`,
      () => copiesOn(peer),
      (count) => count === songs,
    );

  const unasked = await songsCrossing(async () => {
    for (let number = 0; number < SONGS; number++) {
      const track = { title: `Song ${number}`, artist: 'The Tunnellers', album: 'At home' };
      writeFileSync(join(musicFolder(first), `${number}.wav`), wav(track, track.title, SONG_BYTES));
    }
    await run(owner, ['folders', 'rescan']);
    await hasCopies(spare, SONGS);
    await run(owner, ['house', 'set', 'copies', '4']);
    await sleep(QUIET_MS);
  });
  t.equal(unasked, 0, 'new songs are copied at home only, even if the target asks for more computers');
  for (const peer of [owner, keeper])
    t.has((await status(peer)).copies, { toDo: 0, shortfall: null }, `${peer.name} expects no more`);

  const [played, pinned] = (await search(keeper)).map(({ id }) => id) as [string, string];
  t.equal(
    await songsCrossing(() => fetchOriginal(other, played).then(() => hasCopies(other, 1))),
    1,
    'a played song crosses',
  );
  const pin = async (): Promise<void> => {
    await (await apiOf(other)).post('/api/pins', { song: pinned, pinned: true });
    await hasCopies(other, 2);
    await sleep(QUIET_MS);
  };
  t.equal(await songsCrossing(pin), 1, 'a pinned song crosses');
  t.equal(await copiesOn(keeper), 0, 'the second home makes no copies of either');
  t.equal(await songsCrossing(() => fetchOriginal(keeper, played)), 0, 'playback uses the nearby copy');

  const api = await apiOf(keeper);
  await run(keeper, ['storage', '--offsite-limit', LIMIT.text]);
  const startedAt = performance.now();
  const backedUp = await songsCrossing(async () => {
    await api.post('/api/storage', { offsite: true });
    const read = (): Promise<StorageJson> => api.get('/api/storage');
    await until('the backup is complete', read, ({ offsite }) => offsite?.state === 'complete');
  });
  const bytesPerSecond = (backedUp * SONG_BYTES - BURST_BYTES) / ((performance.now() - startedAt) / 1_000);
  t.equal(backedUp, SONGS - 2, 'the backup fetches only the songs that are not nearby');
  t.ok(bytesPerSecond <= LIMIT.bytesPerSecond, `at ${Math.round(bytesPerSecond)} bytes a second`);
  t.match(await run(keeper, ['storage']), `complete, ${SONGS} of ${SONGS} songs from other locations`);
  t.match(await run(owner, ['storage']), `${SONGS} of ${SONGS} songs from this location`);

  await Promise.all([owner, spare, keeper].map((peer) => peer.process.kill()));
  const restarted = await startCountry(keeper.host);
  const progress = async (): Promise<StorageJson['offsite']> =>
    (await (await apiOf(restarted)).get<StorageJson>('/api/storage')).offsite;
  const hasAll = (offsite: StorageJson['offsite']): boolean => offsite?.songs === SONGS && offsite.copied === SONGS;
  await until("after a restart, the offline home's songs still belong to the backup", progress, hasAll);
  await run(restarted, ['storage', '--no-offsite']);
  t.has(await progress(), { state: 'off', copied: SONGS }, 'stopping the backup keeps its copies');
});
