// A computer is wiped and rebuilt from the copies on the others, and a library is far larger than the caches.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { rmSync } from 'node:fs';
import t, { type Test } from 'tap';
import type { RestoreJson } from '../../../lib/api/recovery.ts';
import { hashesIn } from '../../fixtures/computer.ts';
import { effort } from '../../fixtures/effort.ts';
import { type Host, Lab } from '../lab.ts';
import { generate, musicFolder } from '../music.ts';
import { meet } from '../network.ts';
import { apiOf, command, dataOf, type Peer, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

const SONGS = effort({ short: 60, long: 2_000 });
/** In songs of 1 MB, of which nine fit into the cache. */
const LIBRARY_MB = effort({ short: 50, long: 200 });
const MISSING = LIBRARY_MB - 9;
const OPTIONS = { skip: skip || programMissing() };

const start = (host: Host, args: readonly string[] = []): Promise<Peer> =>
  startPeer(host, { folders: [musicFolder(host)], args });

t.test(
  `one command restores the ${SONGS} songs of a wiped computer, though another is killed meanwhile`,
  OPTIONS,
  async (t: Test) => {
    const lab = await Lab.create({ name: 'recovery', hosts: 3 });
    t.teardown(() => lab.close());
    const [wiped] = lab.hosts as [Host];
    const originals = generate([wiped], { each: SONGS, soundBytes: effort({ short: 100_000, long: 20_000 }) });
    const [first, second, third] = (await Promise.all(lab.hosts.map((host) => start(host)))) as [Peer, Peer, Peer];
    await meet([first, second, third]);
    const api = await apiOf(second);
    await api.post('/api/network/set', { copies: 3 });
    await until(
      'every song is on three computers',
      () => api.status(),
      ({ copies }) => copies?.songs[3] === SONGS,
    );
    const songs = (await api.search('')).slice(0, 5).map(({ id }) => id);
    await api.post('/api/stars', { profile: 'ana', songs, starred: true });
    const playlist = await api.post<{ id: string }>('/api/playlists', { profile: 'ana', name: 'Kept', songs });

    await first.process.kill('SIGKILL');
    for (const folder of [dataOf(wiped), musicFolder(wiped)]) rmSync(folder, { recursive: true });
    // A slow link makes sure that the restore is still running when the other computer dies.
    await lab.rate(wiped, effort({ short: '2mbit', long: '10mbit' }));
    const fresh = await start(wiped);
    const freshApi = await apiOf(fresh);
    await until(
      'it knows the copies',
      () => status(fresh),
      ({ copies }) => copies?.songs[2] === SONGS,
    );
    const restoring = command(fresh, ['restore', '--computer', wiped.name, '--to', musicFolder(wiped)]);
    const progress = (): Promise<RestoreJson | null> => freshApi.get('/api/restore');
    await until('the restore has begun', progress, (now) => (now?.restored ?? 0) > 10);
    await third.process.kill('SIGKILL');
    t.equal((await progress())?.state, 'running');
    await lab.rate(wiped, 'off');
    t.match(await restoring, { code: 0, stdout: `Restored ${SONGS.toLocaleString('en')} of ` });
    t.strictSame(
      Object.values(await hashesIn(musicFolder(wiped))).sort(),
      originals.map(({ sha256 }) => sha256).sort(),
    );

    await until(
      'the files are shared again',
      () => status(fresh),
      ({ catalog }) => catalog.ownSongs === SONGS,
    );
    t.match(await command(fresh, ['forget', wiped.name]), { code: 0 });
    await second.process.kill('SIGKILL');
    type Entries = readonly { readonly song: { readonly id: string; readonly providers: readonly string[] } }[];
    const { items } = await freshApi.get<{ items: Entries }>(`/api/playlists/${playlist.id}`);
    const { stars } = await freshApi.get<{ stars: Entries }>('/api/stars?profile=ana');
    for (const entries of [items, stars])
      t.strictSame(
        entries.flatMap(({ song }) => (song.providers.includes(fresh.id) ? song.id : [])).sort(),
        songs.toSorted(),
      );
  },
);

t.test(
  `with ${LIBRARY_MB} MB of music and a 10 MB cache, every report names the shortfall`,
  OPTIONS,
  async (t: Test) => {
    const lab = await Lab.create({ name: 'shortfall', hosts: 2 });
    t.teardown(() => lab.close());
    generate([lab.host(1)], { each: LIBRARY_MB, soundBytes: 1_000_000 });
    const peers = [await start(lab.host(1)), await start(lab.host(2), ['--cache', '10MB'])];
    for (const peer of peers) {
      await until(
        'the cache is full',
        () => status(peer),
        ({ copies }) => copies?.protected === 9 && copies.shortfall?.songs === MISSING,
      );
      for (const argv of [['status'], ['safe'], ['safe', 'h1']]) {
        const { stdout } = await command(peer, argv);
        t.match(
          stdout,
          new RegExp(
            `${MISSING} songs can't be copied: ${MISSING} MB more space is needed\\s+To make room for ${MISSING} MB, run${peer === peers[0] ? ' this on h2' : ':'}.*--cache ${effort({ short: 54, long: 220 })}MB`,
          ),
          argv.join(' '),
        );
        t.notMatch(stdout, 'to copy');
      }
      t.match(await peer.process.event('shortfall'), { computers: [{ name: 'h2' }] });
    }
  },
);
