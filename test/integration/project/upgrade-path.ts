// Upgrades a house through every release, a computer at a time, while people keep using it.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { eventually, Listener } from '../../fixtures/listener.ts';
import { RELEASES, releasedMissing, releasedProgram, type Started, startProgram } from '../../fixtures/released.ts';
import { GROUP, home, networkOf, tags } from '../../fixtures/whole-peer.ts';

const TITLES = ['Anchor', 'Breeze', 'Compass', 'Driftwood', 'Estuary', 'Ferry', 'Gull', 'Harbour'];

t.test(
  'no song, like, rating, play or playlist is lost from 0.1 to this release',
  { skip: releasedMissing() },
  async (t) => {
    const homes = [await home(t), await home(t)];
    const running: Started[] = [];
    const files = new Map<string, Buffer>();
    const apiOf = (computer: number) => new Listener(running[computer]!.http, homes[computer]!);
    const songOf = async (computer: number, title: string) => (await apiOf(computer).get(`search?q=${title}`)).songs[0];

    for (const [release, program] of [...RELEASES.map((name) => releasedProgram(name)), PROGRAM].entries()) {
      for (const [computer, { music, data }] of homes.entries()) {
        const title = TITLES[2 * release + computer]!;
        files.set(title, wav({ seconds: 1, frequency: 300 + 10 * files.size, tags: tags(title) }));
        await running[computer]?.stop();
        await writeFile(join(music, `${title}.wav`), files.get(title)!);
        const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
        running[computer] = await startProgram(t, program, [music, '--data', data, ...network]);
        for (const each of running.keys())
          await eventually(async () => (await apiOf(each).get('search')).total, files.size);

        const run = (...args: string[]) =>
          promisify(execFile)(process.execPath, [program, ...args, '--data', data, '--profile', 'Anna']);
        const [api, { id: song }] = [apiOf(computer), await songOf(computer, title)];
        if (files.size === 1) await run('playlist', 'create', 'Evening');
        await run('playlist', 'add', 'Evening', title);
        await api.act('stars', { songs: [song], starred: true });
        await api.act('ratings', { song, rating: 4 });
        await api.act('plays', { song, listenedMs: 1_000 });
      }
    }

    for (const api of [apiOf(0), apiOf(1)]) {
      const titlesOf = async (path: string, list: string) =>
        (await api.get(path))[list].map(({ song }: any) => song?.title);
      for (const kind of ['stars', 'ratings', 'plays'])
        t.strictSame(
          ...(await eventually(async () => (await titlesOf(`${kind}?profile=Anna`, kind)).sort(), TITLES)),
          kind,
        );
      const [{ id }, ...others] = await api.get('playlists');
      t.strictSame([await titlesOf(`playlists/${id}`, 'items'), others], [TITLES, []]);
    }
    await eventually(async () => (await apiOf(1).get('status')).copies?.protected, TITLES.length);
    await running[0]!.kill();
    for (const [title, file] of files) {
      const response = await fetch(`${running[1]!.http}/api/songs/${(await songOf(1, title)).id}/audio?original=1`);
      t.ok(file.equals(Buffer.from(await response.arrayBuffer())), `${title} plays without the first computer`);
    }
  },
);
