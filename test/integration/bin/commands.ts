// What people type, beside a whole peer: what is done, what is shown, and how a failure is said.
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import t from 'tap';
import { until } from '../../lab/until.ts';
import { wav } from '../../fixtures/audio.ts';
import { quickly, run } from '../../fixtures/command.ts';
import { home, songsOf, startPeerOf, tags } from '../../fixtures/whole-peer.ts';

t.test('playlists and stars are made, shown and edited by commands', async (t) => {
  const { music, data } = await home(t);
  for (const [i, title] of ['Alpha', 'Beta', 'Gamma'].entries()) await writeFile(join(music, `${i}.wav`), wav({ seconds: 1, frequency: 300 + 20 * i, tags: tags(title) }));
  const peer = await startPeerOf(t, { music, data });
  await until('it has them', () => songsOf(peer), ({ length }) => length === 3);
  const does = async (...args: string[]): Promise<string> => {
    const { code, stdout, stderr } = await quickly(...args, '--data', data, '--profile', 'Nora');
    t.equal(code, 0, `${args.join(' ')}${stderr}`);
    return stdout;
  };
  const json = async (...args: string[]): Promise<any> => JSON.parse(await does(...args, '--json'));
  t.match(await does('playlist', 'list'), /^Nora has no playlists yet/);
  const { id, acknowledged } = await json('playlist', 'create', 'Road', 'trip');
  t.match(acknowledged, /^(replicated|local only)$/);
  t.match(await does('playlist', 'add', 'road TRIP', 'beta'), /^Added Somebody - Beta to Road trip$/m);
  t.equal((await json('playlist', 'add', id.slice(0, 8), 'somebody', '--all')).items.length, 3);
  t.match(await json('playlist', 'list'), [{ id, name: 'Road trip', owner: 'Nora', songs: 4 }]);
  const titlesOf = async (): Promise<string[]> => (await json('playlist', 'show', 'Road trip')).items.map(({ song }: any) => song.title);
  t.same(await titlesOf(), ['Beta', 'Alpha', 'Beta', 'Gamma']);
  await does('playlist', 'move', 'Road trip', '4', '1');
  t.same(await titlesOf(), ['Gamma', 'Beta', 'Alpha', 'Beta']);
  t.match(await does('playlist', 'remove', 'Road trip', '2', '4', '2'), /^Removed 2 songs/);
  t.same(await titlesOf(), ['Gamma', 'Alpha']);
  t.match(await does('playlist', 'show', 'Road', 'trip'), /^Road trip, 2 songs, by Nora\n#.*\n1 +Gamma .*\n2 +Alpha /);
  await does('playlist', 'rename', 'Road trip', 'Home');
  const songs = (await songsOf(peer)).map((song) => song.id.slice(0, 8));
  await does('playlist', 'add', 'Home', ...songs);
  t.same((await json('playlist', 'show', 'home')).items.length, 5, 'by ids');
  await does('like', 'alpha');
  await does('like', songs[2] as string);
  t.same((await json('likes')).map(({ song }: any) => song.title), ['Gamma', 'Alpha']);
  t.match(await does('unlike', 'somebody', 'alpha'), /^Unliked Somebody - Alpha$/m);
  t.match(await does('likes'), /^1 +Gamma/m);
  t.match(await does('like', 'beta'), /^Liked Somebody - Beta$/m);
  t.match(await does('unlike', 'beta'), /^Unliked Somebody - Beta$/m);
  t.match((await quickly('playlist', 'list', '--data', data, '--profile', 'Ben')).stdout, 'playlist list --all');
  t.match(await does('rate', '3', 'alpha'), /^Rated Somebody - Alpha 3 out of 5$/m);
  t.match(await json('rate', '5', 'gamma'), { rating: 5, songs: [songs[2]] });
  t.match(await does('rate'), /^RATING +TITLE .*\n +5 +Gamma .*\n +3 +Alpha /);
  t.match(await does('rate', '0', 'alpha'), /^Removed the rating from Somebody - Alpha$/m);
  t.same((await json('rate')).map(({ rating, song }: any) => [rating, song.title]), [[5, 'Gamma']]);
  await json('playlist', 'create', id.slice(0, 6));
  const cases: readonly [what: string, code: number, says: RegExp, ...args: string[]][] = [
    ['a name that is taken', 1, /already has a playlist named Home/, 'playlist', 'create', 'HOME'],
    ['a playlist that is not there', 4, /no playlist named 'Away'/, 'playlist', 'show', 'Away'],
    ['what fits two', 2, /matches more than one playlist: .*Home \(Nora, /, 'playlist', 'show', id.slice(0, 6)],
    ['a number that is none', 2, /invalid position 'two'/, 'playlist', 'remove', 'home', 'two'],
    ['a number beyond the end', 4, /no song at position 9 in Home, which has 5 songs/, 'playlist', 'remove', 'home', '9'],
    ['a place beyond the end', 2, /can't move to position 9/, 'playlist', 'move', 'home', '1', '9'],
    ['a song that is not there', 4, /no song matches/, 'playlist', 'add', 'home', 'zzzz'],
    ['a star that is not there', 4, /nora has no liked song/, 'unlike', 'beta'],
    ['a rating that is none', 2, /a rating from 1 to 5 .* and a song, for example: .* rate 4 please hold/, 'rate', '6', 'beta'],
    ['a rating of no song', 2, /a rating from 1 to 5 .* and a song/, 'rate', '4'],
    ['a rating that is not there', 4, /nora has no rated song matching 'beta'/, 'rate', '0', 'beta'],
    ['a command that is none', 2, /^spotify-peer: unknown command 'sing' for 'playlist'; choose from list, show, .*; see: .*playlist --help$/m, 'playlist', 'sing'],
    ['an argument too many', 2, /too many arguments for 'list'.*; see: .*playlist list --help$/m, 'playlist', 'list', 'all'],
    ['an option typed wrong', 2, /unknown option '--al'; did you mean --all\?$/m, 'playlist', '--al'],
    ['a name that is empty', 2, /a playlist name is empty/, 'playlist', 'create', ' '],
    ['a new name that is empty', 2, /a playlist name is empty/, 'playlist', 'rename', 'home', ''],
  ];
  for (const [what, code, says, ...args] of cases) {
    const result = await quickly(...args, '--data', data, '--profile', 'nora');
    t.equal(result.code, code, what);
    t.match(result.stderr, says, what);
    t.equal(result.stderr.trim().split('\n').length, 1, `${what}: one line`);
  }
  t.match((await quickly('playlist', 'delete', 'home', '--data', data, '--profile', 'Ben')).stderr, /to use Nora's, add --profile 'Nora'/);
  await does('playlist', 'delete', 'home');
  t.same((await json('playlist', 'list')).length, 1);
});

t.test('what cannot work is said in one line, with the code for scripts', async (t) => {
  const { music, data } = await home(t);
  await startPeerOf(t, { music, data });
  const taken = createServer().listen(0, '0.0.0.0');
  await once(taken, 'listening');
  t.teardown(() => taken.close());
  const { port } = taken.address() as { port: number };
  const file = join(music, 'a-file');
  await writeFile(file, '');
  const other = join(music, '../other');
  const cases: readonly [what: string, code: number, says: RegExp, ...args: string[]][] = [
    ['a second peer on one data folder', 1, /is already running/, 'start', '--data', data],
    ['a data folder that is a file', 1, /choose another folder with --data/, 'start', '--data', file],
    ['a data folder where no folder can be', 1, /choose another folder with --data/, 'start', '--data', '/proc/self/nowhere'],
    ['a taken port', 1, /port \d+ is already in use.*--port/, 'start', '--data', other, '--port', String(port)],
    ['a taken web port', 1, /--http/, 'start', '--data', other, '--http', `0.0.0.0:${port}`],
    ['a port that is none', 2, /invalid port 'many'/, 'start', '--data', other, '--port', 'many'],
    ['a group that is no multicast address', 2, /multicast/, 'start', '--data', other, '--group', '10.0.0.1'],
    ['a cache of no size', 2, /invalid size/, 'start', '--data', other, '--cache', 'large'],
    ['a network with an odd name', 2, /a house name/, 'start', '--data', other, '--network', 'my home!'],
    ['an unknown command', 2, /unknown command/, 'sing'],
    ['a song that is not there', 4, /no song matches/, 'play', 'nothing', '--data', data],
    ['a machine that was never here', 4, /no computer is named/, 'forget', 'nobody', '--data', data],
    ['a limit that is none', 2, /--limit/, 'search', '--limit', '0', '--data', data],
    ['a limit of events that is none', 2, /--limit/, 'events', '--limit', 'all', '--data', data],
    ['a network command that is none', 2, /unknown command 'sho' for 'house'; choose from show, close, open, trust, untrust, back, set, join; see/, 'house', 'sho'],
    ['a network that is not here', 4, /no other house has an ID starting with deadbeef/, 'house', 'join', 'deadbeef', '--data', data],
    ['a wrong code', 2, /code/, 'house', 'join', 'lusab-babad', '--data', data],
    ['no peer here', 3, /not running on this computer/, 'login', '--data', other],
  ];
  for (const [what, code, says, ...args] of cases) {
    const result = await (args[0] === 'start' ? run : quickly)(...args);
    t.equal(result.code, code, what);
    t.match(result.stderr, says, what);
    t.notMatch(result.stderr, /\n\s+at /, `${what}: no stack trace`);
    t.equal(result.stderr.trim().split('\n').length, 1, `${what}: one line`);
  }
});
