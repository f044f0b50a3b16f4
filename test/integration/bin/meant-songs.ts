// The song that words name: the same for every command.
import t from 'tap';
import { bestSong } from '../../../bin/resolve/songs.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { quickly, run } from '../../fixtures/command.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { replace } from '../../fixtures/replace.ts';

const song = (title: string, artist = 'Nora'): SongJson => ({ title, artist }) as SongJson;

t.test('a title that is typed in full wins, then the best hit', async (t) => {
  const found = (words: string, ...songs: readonly SongJson[]): unknown => {
    const { best, others } = bestSong(songs, words);
    return [best?.title, ...others.map(({ title }) => title)];
  };
  t.same(found('rain', song('Rain dance'), song('Rain'), song('More rain')), ['Rain']);
  t.same(found('RÁIN!', song('Rain dance'), song('Rain'), song('Rain', 'Ben')), ['Rain', 'Rain'], 'whatever its signs');
  t.same(found('Ben - Rain', song('Rain'), song('Rain', 'Ben')), ['Rain'], 'with the artist, as commands print it');
  t.same(found('1', song('1999'), song('Room 1')), ['1999', 'Room 1']);
  t.same(found('rain'), [undefined]);
});

t.test('a pipe gets whole titles', async (t) => {
  const title = 'Rain '.repeat(40).trim();
  const { data } = await startLonePeer(t, { songs: [{ title }] });
  t.ok((await run('search', '--data', data)).stdout.includes(title));
});

t.test('every command takes the same song, and lists the other hits on stderr', async (t) => {
  const tags = ['Rain dance', 'Rain song', 'Rain', 'Sun'].map((title) => ({
    title,
    artist: 'Nora',
    album: 'Blue Hour',
  }));
  const { core, data, ids } = await startLonePeer(t, { songs: tags });
  const [first, , exactly] = ids;
  const songs = (await core.songs.getMany(ids)).filter((one) => one !== null);
  // The exact title has to be the last hit, whatever the real search would rank first.
  replace(t, core.songs, 'search', async (words, { limit }) => {
    const matches = songs.filter(({ title }) => title.toLowerCase().includes(words.toLowerCase()));
    return { total: matches.length, songs: matches.slice(0, limit) };
  });
  const does = (...args: string[]): ReturnType<typeof quickly> => quickly(...args, '--data', data, '--profile', 'Eva');
  for (const command of ['like', 'hide']) {
    const exact = await does(command, 'rain');
    t.match(exact, { code: 0, stdout: /Nora - Rain( for |\n)/, stderr: '' }, `${command}: nothing to choose`);
    const { code, stdout, stderr } = await does(command, 'rain ', '--json');
    t.same(
      [code, stderr, JSON.parse(stdout).songs],
      [0, '', [exactly]],
      `${command}: the title in full, though it is the last hit`,
    );
    const best = await does(command, 'ra', '--json');
    t.equal(best.code, 0);
    t.same(JSON.parse(best.stdout).songs, [first]);
    t.match(
      best.stderr,
      /^Using Nora - Rain dance \(Blue Hour\)\. 'ra' also matches:\n  [0-9a-f]{8}  Nora - Rain song \(Blue Hour\)\n  [0-9a-f]{8}  Nora - Rain \(Blue Hour\)\n$/,
    );
    t.match(await does(command, 'nothing'), { code: 4, stderr: /no song matches 'nothing'/ });
  }
  t.match(
    await does('like', ''),
    { code: 2, stderr: /specify search terms or a song ID/ },
    'a search for nothing finds everything',
  );
  t.match(await run('pin', 'rain', '--data', data), { code: 0, stdout: /^Keeping a copy of Nora - Rain\. / });
  t.match(await does('unlike', 'ra'), { code: 0, stdout: /^Unliked / });
});
