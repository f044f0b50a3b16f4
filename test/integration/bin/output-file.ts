// Files that commands write.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { findProgram } from '../../../lib/programs.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { PROGRAM, run } from '../../fixtures/command.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { memorySource, replaceAudio } from '../../fixtures/parts/memory-source.ts';
import { until } from '../../lab/until.ts';

const SONG = Buffer.from('a whole song');

const { core, data, ids } = await startLonePeer(t);
const writes = (path: string): ReturnType<typeof run> =>
  run('play', ids[0] as string, '--data', data, '--output', path);

t.test('an output that is a folder is explained, and scripts overwrite files without a question', async (t) => {
  replaceAudio(t, core, memorySource(SONG));
  const folder = t.testdir();
  await core.people(({ playlists }) => playlists.create(profileNamed('Anna'), { name: 'Road trip', songs: ids }));
  t.match(await writes(folder), {
    code: 2,
    stderr: `spotify-peer: ${folder} is a folder; specify a file name, such as ${join(folder, 'Sigur Rós – "Svefn-g-englar".mp3')}\n`,
  });
  t.match(await writes(join(folder, 'nowhere', 'x.mp3')), {
    code: 2,
    stderr: /the folder .*nowhere does not exist; create it/,
  });
  t.match(await writes(`${folder}/new/`), { code: 2, stderr: /the folder .*\/new\/ does not exist; create it/ });
  t.match(await run('playlist', 'export', 'Road trip', '--profile', 'Anna', '--data', data, '--output', folder), {
    code: 2,
    stderr: /is a folder; specify a file name, such as .*\.m3u8\n$/,
  });
});

t.test(
  'writing to a link changes the file that it points to',
  { skip: process.platform === 'win32' && 'links to files need a special right on Windows' },
  async (t) => {
    replaceAudio(t, core, memorySource(SONG));
    const folder = t.testdir();
    await writeFile(join(folder, 'old'), 'old');
    await symlink('old', join(folder, 'link'));
    t.match(await writes(join(folder, 'link')), { code: 0, stdout: '', stderr: '' });
    t.same(await readFile(join(folder, 'old')), SONG, 'a link stays one');
    t.same(await readdir(folder), ['link', 'old']);
  },
);

t.test('Ctrl-C leaves nothing of a song that was being written', async (t) => {
  const endless = { ...memorySource(SONG), bytes: 2 * SONG.length };
  replaceAudio(t, core, {
    ...endless,
    async *read(_start, _end, signal) {
      yield SONG;
      await once(signal, 'abort');
    },
  });
  const folder = t.testdir();
  const output = join(folder, 'song.mp3');
  const child = spawn(process.execPath, [PROGRAM, 'play', ids[0] as string, '--data', data, '--output', output], {
    stdio: 'inherit',
  });
  const exit = once(child, 'exit');
  await until(
    'it writes',
    () => readdir(folder),
    (names) => names.includes('song.mp3.part'),
  );
  child.kill('SIGINT');
  t.same((await exit)[0], 130);
  t.same(
    (await readdir(folder)).filter((name) => name.startsWith('song')),
    [],
  );
});

const script = await findProgram('script');
t.test(
  'in a terminal a file is overwritten only by a yes',
  { skip: (script === undefined || process.platform !== 'linux') && 'no util-linux here, which makes terminals' },
  async (t) => {
    replaceAudio(t, core, memorySource(SONG));
    const folder = t.testdir();
    const output = join(folder, 'song.mp3');
    const answers = async (answer: string): Promise<number> => {
      const command = [process.execPath, PROGRAM, 'play', ids[0], '--data', data, '--output', output]
        .map((word) => `'${word}'`)
        .join(' ');
      const child = spawn(script as string, ['-qec', command, '/dev/null'], { stdio: ['pipe', 'pipe', 'inherit'] });
      for await (const text of child.stdout)
        if (String(text).includes('already exists. Overwrite?')) child.stdin.write(answer);
      if (child.exitCode === null) await once(child, 'exit');
      return child.exitCode as number;
    };
    await writeFile(output, 'old');
    t.equal(await answers('\r'), 1);
    t.equal(await answers('\x03'), 1, 'Ctrl-C');
    t.equal(await readFile(output, 'utf8'), 'old');
    t.equal(await answers('y\r'), 0);
    t.same(await readFile(output), SONG);
  },
);
