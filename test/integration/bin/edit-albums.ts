// `edit` never takes an album's name for one of its songs.
import { execFileSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { flac } from '../../fixtures/audio.ts';
import { type Ended, quickly } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const ALBUMS = [
  { artist: 'Nora Feld', album: 'Blue Hour', titles: ['Alpha', 'Blue Hour Reprise'] },
  { artist: 'Nora Feld', album: 'Greatest Hits', titles: ['Gamma', 'Delta'] },
  { artist: 'Ben Arlt', album: 'Greatest Hits', titles: ['Old', 'Older'] },
  { artist: 'Ben Arlt', album: 'Salt Roads', titles: ['Salt Roads', 'Ferry'] },
];

const commandsIn = (text: string): string[] => [...text.matchAll(/run: (.+)/g)].map(([, command = '']) => command);

t.test('edit and albums', { skip: process.platform === 'win32' && 'it needs a POSIX shell' }, async (t) => {
  const { music, data } = await home(t);
  let frequency = 300;
  for (const { artist, album, titles } of ALBUMS) {
    const folder = join(music, artist, album);
    await mkdir(folder, { recursive: true });
    for (const title of titles) {
      frequency += 20;
      await writeFile(join(folder, `${title}.flac`), flac({ frequency, tags: { title, artist, album } }));
    }
  }
  await settledPeer(t, { music, data });

  const edit = (...args: string[]): Promise<Ended> => quickly('edit', ...args, '--data', data);
  const edited = async (): Promise<string[]> =>
    JSON.parse((await edit('--json')).stdout)
      .map(({ song }: { song: { title: string } }) => song.title)
      .sort();
  /** Has a shell split the one command in this text, and runs it on the test's peer. */
  const follow = async (t: Test, text: string): Promise<string> => {
    const [command, ...others] = commandsIn(text);
    t.strictSame(others, []);
    const words = execFileSync('sh', ['-c', `printf '%s\\n' ${command}`], { encoding: 'utf8' }).split('\n');
    const { code, stdout, stderr } = await edit(...words.slice(words.indexOf('edit') + 1, -1));
    t.equal(code, 0, `${command} ${stderr}`);
    return stdout;
  };

  await t.test("an album's name changes nothing, and gives a command for each album", async (t) => {
    const albumCounts = {
      'blue hour': 1,
      'nora feld blue hour': 1,
      'greatest hits': 2,
      'greatest hits ben arlt': 1,
      greatest: 2,
      'greatest hist': 2,
      'ben arlt': 2,
    };
    for (const [words, count] of Object.entries(albumCounts)) {
      const { code, stderr } = await edit(...words.split(' '), '--year', '1999');
      t.strictSame([code, commandsIn(stderr).length], [2, count], words);
    }

    const retitled = await edit('blue', 'hour', '--title', 'Red Hour');
    t.match(retitled, { code: 2, stderr: /To rename an album, use --album/ });
    t.strictSame(commandsIn(retitled.stderr), [], 'a command that would fail is not offered');
    t.strictSame(await edited(), []);
  });

  await t.test('the printed commands edit the whole album, and undo that', async (t) => {
    const refused = await edit('blue', 'hour', '--genre', "Rock 'n'", '$roll', '--year', '1999', '--profile', 'Ana B');
    t.match(await follow(t, refused.stderr), "Updated 2 songs for everyone: genre Rock 'n' $roll, year 1999.");

    const undo = await edit('blue', 'hour', '--undo', '--profile', 'Ana B');
    t.equal(undo.code, 2);
    t.strictSame(await edited(), ['Alpha', 'Blue Hour Reprise']);
    await follow(t, undo.stderr);
    t.strictSame(await edited(), []);

    const rename = await edit('blue', 'hour', '--album', 'Red', 'Hour', '--artist', 'Orla', '--profile', 'Ana B');
    await follow(t, await follow(t, rename.stderr));
    t.strictSame(await edited(), [], 'although the new name has given the album a new ID');
  });

  await t.test("a song's title edits that song alone", async (t) => {
    for (const words of ['alpha', 'blue hour rep', 'greatest hits gamma'])
      t.match(await edit(words, '--year', '2001'), { code: 0, stderr: /^(?![^]*whole album)/ }, words);
    t.strictSame(await edited(), ['Alpha', 'Blue Hour Reprise', 'Gamma']);

    const titleTrack = await edit('salt', 'roads', '--year', '2001');
    t.strictSame(await edited(), ['Alpha', 'Blue Hour Reprise', 'Gamma', 'Salt Roads']);
    t.match(await follow(t, titleTrack.stderr), 'Updated 2 songs', "and mentions its album's command");
  });
});
