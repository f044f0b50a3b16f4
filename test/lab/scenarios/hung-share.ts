// A share stops answering during playback, a scan, a verification, a stop and a start.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import t from 'tap';
import type { FolderJson } from '../../../lib/api/computer.ts';
import type { Output } from '../../../lib/api/request.ts';
import { settled } from '../../fixtures/settled.ts';
import type { Api } from '../api.ts';
import { Lab } from '../lab.ts';
import { musicFolder, soundOf, wav } from '../music.ts';
import { agree } from '../network.ts';
import { PATIENCE_MS } from '../patience.ts';
import { apiOf, command, NO_COPIES, programMissing, startPeer } from '../peers.ts';
import { mountShare, shareMissing } from '../share.ts';
import { until } from '../until.ts';

const REQUESTS = 20;
/** More than the sockets' buffers hold, so most of it is still unread when the share hangs. */
const LONG_BYTES = 24_000_000;

const titles = (word: string): string[] => Array.from({ length: REQUESTS }, (_, index) => `${word} ${index}`);

t.test(
  'music keeps playing while a share hangs, and everything recovers when it returns',
  { skip: skip || programMissing() || shareMissing() },
  async (t) => {
    const lab = await Lab.create({ name: 'hung-share', hosts: 2 });
    t.teardown(() => lab.close());
    const host = lab.host(1);
    const otherHost = lab.host(2);
    const nas = musicFolder(host, 'nas');
    const local = musicFolder(host);
    const extra = musicFolder(host, 'extra');
    const sounds = new Map<string, Buffer>();
    const write = (folder: string, title: string, bytes = 200_000): void => {
      const file = wav({ title, artist: 'Patience', album: 'Waiting' }, title, bytes);
      sounds.set(title, soundOf(file));
      writeFileSync(join(folder, `${title}.wav`), file);
    };
    const copied = titles('Copied');
    const single = titles('Single');
    for (const title of [...copied, ...single, 'Spare']) write(nas, title);
    write(nas, 'Long', LONG_BYTES);
    write(local, 'Local');

    const share = await mountShare(host, nas);
    const start = (folders: readonly string[]) => startPeer(host, { folders, args: NO_COPIES });
    const other = await startPeer(otherHost, { folders: [musicFolder(otherHost)], args: NO_COPIES });
    let peer = await start([share.path, local]);
    const here = await apiOf(peer);
    const there = await apiOf(other);
    const { songs } = await agree([peer, other], sounds.size);

    const eventually = (claim: string, holds: () => Promise<unknown>) => until(claim, holds, Boolean);
    const run = (...args: string[]) => command(peer, args);
    const idOf = (title: string): string => songs.find((song) => song.title === title)!.id;
    /** Says what went wrong with each song that doesn't play. */
    const failures = async (api: Api, wanted: readonly string[]): Promise<string[]> => {
      const played = await Promise.all(wanted.map((title) => api.audio(idOf(title), { timeoutMs: PATIENCE_MS })));
      return played.flatMap(({ status, complete, bytes }, at) =>
        complete && soundOf(bytes).equals(sounds.get(wanted[at]!)!)
          ? []
          : `${wanted[at]}: status ${status}, ${bytes.length} bytes`,
      );
    };
    const isFound = (title: string) => eventually(`${title} is found`, async () => (await there.search(title)).length);
    const hasProblem = async () => (await here.get<FolderJson[]>('/api/folders')).some(({ problem }) => problem);
    const verification = () => here.get<Output<'GET /api/verify'>>('/api/verify');
    const checkTrash = async (): Promise<void> => {
      for (const api of [here, there])
        t.same((await api.get<Output<'GET /api/trash'>>('/api/trash')).songs, [], 'the trash is empty');
    };
    const checkRecovery = async (newTitle: string): Promise<void> => {
      await checkTrash();
      share.resume();
      await isFound(newTitle);
      await eventually('the share is back', async () => !(await hasProblem()));
      t.same(await failures(here, single), [], 'songs without a copy play again');
      await checkTrash();
    };

    t.same(await failures(there, [...copied, 'Long', 'Spare']), [], 'the other computer caches some of the songs');
    // A song lists a provider once the audio is cached. The file's header is only stored in the next pause.
    await eventually('its copies are known here', async () => {
      const known = await here.catalog();
      return known.filter(({ files }) => files[0]!.providers.length > 1).length === copied.length + 2;
    });
    await settled(here, there);

    await t.test('during playback, a scan and a verification', async (t) => {
      const path = `/api/songs/${idOf('Long')}/audio`;
      const request = get({ socketPath: here.socket, path, headers: { host: new URL(peer.http).host }, agent: false });
      const [playing] = (await once(request, 'response')) as [IncomingMessage];
      await here.post('/api/verify', {});
      share.suspend();
      write(nas, 'Meanwhile');
      const scan = run('folders', 'rescan');
      const pending = Promise.all(single.map((title) => here.audio(idOf(title), { timeoutMs: PATIENCE_MS })));

      t.ok(soundOf(await buffer(playing)).equals(sounds.get('Long')!), 'the song continues from its copy');
      t.same(await failures(here, copied), [], 'other songs start from their copies');
      t.same(await failures(there, ['Local']), [], 'the healthy folder is still served');
      t.match(await run('status'), { code: 0, stderr: /^$/ }, 'status answers');
      // bindfs doesn't block when a file is closed, so the launcher is checked directly.
      const children = await host.exec('ps', ['-ww', '-o', 'args=', '--ppid', String(peer.process.pid)]);
      t.match(children.stdout, /launcher-process/, 'programs are started without the open files of the share');
      t.match(await run('playlist', 'create', 'Mix'), { code: 0 }, 'the database is written');
      t.match(await run('folders', 'add', extra), { code: 0 }, 'a folder is browsed and added');
      t.match(await run('folders', 'remove', extra), { code: 0 }, 'and removed');
      t.match(await run('doctor', '--json'), { stdout: /"findings"/ }, 'doctor answers');
      t.same([...new Set((await pending).map(({ status }) => status))], [503], 'songs without a copy get an error');
      await scan;
      await eventually('the share is reported', hasProblem);
      t.match(await run('folders', 'add', share.path), { code: 2, stderr: /not responding/ });
      await eventually('the verification ends', async () => (await verification())?.state !== 'running');
      t.match(await verification(), { damaged: 0 }, 'nothing counts as damaged');
    });
    await checkRecovery('Meanwhile');

    await t.test('during a stop and a start', async (t) => {
      await eventually('the scan has ended', async () => !(await here.status()).catalog.scanning);
      share.suspend();
      write(nas, 'Overnight');
      await here.post('/api/verify', {});
      for (const folders of [[share.path, local], []]) {
        const before = peer;
        t.match(await run('folders'), { code: 0, stdout: /\/share\b/ }, 'the share is still listed');
        t.match(await run('stop'), { code: 0 }, 'it stops');
        t.match(await before.process.exit, { signal: 'SIGTERM' }, 'in a way that systemd counts as clean');
        t.notMatch(before.process.tail(), /could not stop cleanly/);
        peer = await start(folders);
        t.same([peer.port, peer.http], [before.port, before.http], 'it starts on the same ports');
        t.match(await run('status'), { code: 0, stderr: /^$/ }, 'status answers');
        t.same(await failures(here, ['Local']), [], 'the healthy folder plays');
      }
      await eventually('a song plays from its copy', async () => (await failures(here, ['Spare'])).length === 0);
    });
    await checkRecovery('Overnight');
    t.match(await run('verify', '--all'), { code: 0 }, 'every file is intact');
    t.notMatch(peer.process.lines().join(), /MODULE_NOT_FOUND/, 'the program includes every worker that a share needs');
    t.same(await peer.process.kill(), { code: 0, signal: null }, 'no thread is left blocked');
  },
);
