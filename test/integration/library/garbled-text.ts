// An album and playlists in Russian capitals, which the detector misreads, from the commands' point of view.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { mp3 } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';
import { frame, tag } from '../../fixtures/music/id3v2-frames.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const ARTIST = 'ГРУППА МАЯК';
const TITLES = ['ДОРОГА НА СЕВЕР', 'КАПИТАН', 'Я ИДУ ДОМОЙ'];
const old = (text: string) => encodeText(text, 'windows-1251');
const oldFrame = (id: string, text: string) => frame(3, id, Buffer.concat([Buffer.of(0), old(text)]));

t.test('garbled text is pointed out where it matters, and the option cures an album', async (t) => {
  const place = await home(t);
  mkdirSync(join(place.music, 'Album'), { recursive: true });
  for (const [i, title] of TITLES.entries()) {
    const id3 = tag(3, [oldFrame('TIT2', title), oldFrame('TPE1', ARTIST), oldFrame('TALB', 'ОДИН ДЕНЬ')]);
    const sound = await mp3({ seconds: 0.2, frequency: 300 + 50 * i });
    writeFileSync(join(place.music, `Album/${i}.mp3`), Buffer.concat([id3, sound]));
  }

  const first = await computer(t, 'laptop', place);
  await first.peer.stop();
  const restarted = await computer(t, 'laptop', place);
  t.match((await restarted.run('status', '--files')).stdout, /^[^\n]*Album: may have garbled text.*--tag-encoding\n$/);
  t.equal((await restarted.peer.core.status()).catalog.problems, 0, 'which is no problem');
  await restarted.peer.stop();

  const { run } = await computer(t, 'laptop', place, { tagEncoding: 'windows-1251,gbk' });
  await until(
    'the album is read again',
    () => run('search', 'МАЯК'),
    ({ stdout }) => TITLES.every((title) => stdout.includes(title)),
  );

  const importing = async (command: readonly string[], name: string, text: string) => {
    const path = join(place.data, '..', name);
    writeFileSync(path, old(text));
    const { stdout, stderr } = await run(...command, path, '--profile', 'Anna');
    return stdout + stderr;
  };
  const table = ['Title,Artist', ...TITLES.map((title) => `${title},${ARTIST}`)].join('\n');
  const listOf = (pathOf: (index: number) => string) =>
    TITLES.map((title, i) => `#EXTINF:1,${ARTIST} - ${title}\n${pathOf(i)}\n`).join('');
  const lost = listOf((i) => `D:/x${i}.wma`);
  const found = listOf((i) => join(place.music, `Album/${i}.mp3`));
  const DOUBT = /may have been misread.*UTF-8/s;

  t.match(await importing(['import'], 'songs.csv', table), DOUBT);
  t.match(await importing(['import'], 'lost.m3u', lost), DOUBT);
  t.match(await importing(['playlist', 'import'], 'again.m3u', lost), DOUBT);
  t.match(await importing(['playlist', 'import'], 'found.m3u', found), /^Imported found with 3 songs\n$/);
});
