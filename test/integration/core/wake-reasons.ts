// What wakes a resting house, and what must leave it resting.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId } from '../../../lib/ids.ts';
import type { WakeReason } from '../../../lib/pace.ts';
import { systemClock } from '../../../lib/time.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Peer } from '../../../peer/peer.ts';
import { fetchAhead } from '../../../peer/features/alarms/music.ts';
import { wav } from '../../fixtures/audio.ts';
import { withMusic } from '../../fixtures/backups/backup-disks.ts';
import { joined } from '../../fixtures/private-house.ts';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { demoCrashes } from '../../fixtures/parts/demo-crashes.ts';
import { ListedSpeaker } from '../../fixtures/speakers/listed-speaker.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { recordCalls } from '../../fixtures/replace.ts';
import { settled } from '../../fixtures/settled.ts';
import { original, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const activeForMs = 3_000;
const SONG = wav({ seconds: 60, tags: tags('Sunrise') });

const paceOf = async (peer: Peer) => (await peer.core.session()).members.pace;

async function resting(...peers: Peer[]): Promise<void> {
  const read = () => Promise.all(peers.map(paceOf));
  await until('the house is resting', read, (paces) => !paces.includes('active'));
}

/** @returns a function that waits until the peer has given a reason this many times */
async function watchReasons(t: Test, peer: Peer) {
  const calls = recordCalls(t, (await peer.core.session()).neighbours, 'wake');
  return async (reason: WakeReason, times = 1): Promise<void> => {
    const count = () => calls.filter(([given]) => given === reason).length;
    await until(`the reason is ${reason}`, count, (seen) => seen >= times);
  };
}

interface Scene extends Computer {
  readonly song: string;
  readonly app: MusicApp;
  /** Moves the time of day. */
  skipTo(wallMs: number): void;
}

interface Waking {
  readonly title: string;
  readonly reason: WakeReason;
  /** Whether the reason is renewed without another request. */
  readonly lasts?: true;
  readonly start: (scene: Scene) => Promise<unknown>;
  readonly end?: (scene: Scene) => Promise<unknown>;
}

const QUEUE = `queues/Anna/${contentId('phone')}`;
const report = ({ api, song }: Scene, state: string) =>
  api.act('playing', { player: 'cli', song, state, positionMs: 0 });

async function setAlarm({ api, peer, skipTo }: Scene): Promise<void> {
  const dueMs = Math.ceil(Date.now() / 60_000 + 10) * 60_000;
  const time = new Date(dueMs).toISOString().slice(11, 16);
  await api.act('alarms', { time, timeZone: 'UTC', device: new ListedSpeaker(peer, 'Bedroom').id });
  await resting(peer);
  skipTo(dueMs - 61_000);
  peer.features.alarms.alarmClock.check();
}

const WAKING: readonly Waking[] = [
  { title: 'an edit', reason: 'edit', start: ({ api }) => api.act('playlists', { name: 'Morning' }) },
  { title: 'the House page', reason: 'house-page', start: ({ api }) => api.get('house?wake=true') },
  { title: "a computer's page", reason: 'house-page', start: ({ api, peer }) => api.get(`house/${peer.core.id}/off`) },
  { title: 'a download', reason: 'streaming', start: ({ peer, song }) => original(peer, song) },
  {
    title: 'a queue that plays on a speaker',
    reason: 'playing',
    lasts: true,
    start: ({ api, peer, song }) => {
      const speaker = new ListedSpeaker(peer, 'Kitchen', { isDriven: true });
      return api.post(QUEUE, { songs: [song], devices: [speaker.id], playing: true });
    },
    end: ({ api }) => api.post(QUEUE, { playing: false }),
  },
  {
    title: 'a player that reports its state',
    reason: 'playing',
    lasts: true,
    start: (scene) => report(scene, 'playing'),
    end: (scene) => report(scene, 'paused'),
  },
  {
    title: 'a music app that plays from its buffer and reports nothing',
    reason: 'streaming',
    lasts: true,
    start: async ({ app }) => (await app.send('stream', { id: (await app.songs(1))[0].id })).arrayBuffer(),
  },
  { title: 'an alarm within a minute', reason: 'alarm', lasts: true, start: setAlarm },
];

// These tests spend their time waiting for a rest.
t.jobs = 4;

for (const { title, reason, lasts, start, end } of WAKING) {
  t.test(`${title} wakes a resting computer`, async (t) => {
    let skippedMs = 0;
    const clock = { ...systemClock, wall: () => Date.now() + skippedMs };
    const laptop = await withMusic(t, 'laptop', { 'a.wav': SONG }, { activeForMs, clock });
    const { peer } = laptop;
    const app = await MusicApp.of(peer);
    await settled(peer);
    const [song] = await songsOf(peer);
    const scene: Scene = { ...laptop, app, song: song!.id, skipTo: (wallMs) => (skippedMs = wallMs - Date.now()) };
    await resting(peer);

    const gives = await watchReasons(t, peer);
    await start(scene);
    // Reading a song already gives its reason up to three times.
    await gives(reason, lasts ? 6 : 1);
    t.equal(await paceOf(peer), 'active');
    await end?.(scene);
    if (end || !lasts) await resting(peer);
  });
}

t.test('a demo keeps itself active', async (t) => {
  const { peer } = await computer(t, 'laptop', undefined, { activeForMs, demo: demoCrashes().crashes });
  const gives = await watchReasons(t, peer);
  await t.resolves(gives('demo', 2));
});

t.test('a copy is a reason for both the computer that serves it and the one that fetches it', async (t) => {
  const owner = await computer(t, 'owner');
  const copier = await computer(t, 'copier');
  const watchers = await Promise.all([owner, copier].map(({ peer }) => watchReasons(t, peer)));
  await writeFile(join(owner.music, 'a.wav'), SONG);
  await owner.peer.core.folders.rescan();
  await protectedSongs(copier, 1);
  for (const gives of watchers) await t.resolves(gives('copying'));
});

const PAGE_READS = [
  'GET /api/status',
  'GET /api/folders',
  'GET /api/house',
  'GET /api/time',
  'GET /api/queues',
  'GET /api/devices',
  'GET /api/albums',
  'GET /api/roles',
] as const;
const APP_READS = ['ping', 'getNowPlaying', 'getPlayQueue', 'getPlaylists', 'getArtists', 'getRandomSongs'];

t.test('reading leaves a house resting', async (t) => {
  const options: Partial<PeerOptions> = { activeForMs, graceMs: 100 };
  const { peer, songs, as, apps } = await houseWithEveryRole(t, options);
  const other = await joined(t, peer, options);
  const readStatus = () => other.core.status();
  await until('the songs are copied', readStatus, ({ copies }) => copies?.protected === songs.length);
  await settled(peer, other);
  await resting(peer, other);
  const sessions = await Promise.all([peer.core.session(), other.core.session()]);
  const wakings = sessions.flatMap(({ neighbours, roles }): unknown[][] => [
    recordCalls(t, neighbours, 'wake'),
    recordCalls(t, roles, 'call'),
  ]);
  const leavesResting = async (title: string, read: () => Promise<unknown>): Promise<void> => {
    await read();
    await settled(peer, other);
    t.strictSame(
      wakings.flatMap((calls) => calls.splice(0)),
      [],
      title,
    );
  };

  for (const { httpUrl, core } of [peer, other]) {
    const caller = new Caller({ httpUrl }, core.token);
    const get = async (...request: Parameters<Caller['ask']>) => t.equal((await caller.ask(...request)).status, 200);
    for (const route of PAGE_READS) await leavesResting(route, () => get(route));
    await leavesResting("Home's mixes", () => get('GET /api/mixes', { query: { profile: 'Ben' } }));
  }
  await leavesResting('an event stream', () => as.Anna.ask('GET /api/events'));
  const paused = { player: 'cli', profile: 'Anna', song: songs[0], state: 'paused', positionMs: 0 };
  await leavesResting('a paused player', async () =>
    t.ok((await as.Anna.ask('POST /api/playing', { body: paused })).json.ok),
  );
  for (const call of APP_READS)
    await leavesResting(call, async () => t.equal((await apps.Anna.ask(call)).status, 'ok'));

  const [song] = await songsOf(peer);
  const { profile } = await peer.core.person('Anna');
  await leavesResting("the hourly look at an alarm's songs", () =>
    fetchAhead(peer.core, { profile, music: `album:${song!.albumId}` }),
  );
});
