// Albums, artists and genres as people list and play them, beside a whole peer.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdir, rename, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import t from 'tap';
import { albumTable, albumText, artistTable, genreTable } from '../../../bin/output/library.ts';
import { colorsFor, lookOf } from '../../../bin/output/table.ts';
import { widthOf } from '../../../bin/output/text.ts';
import { bestNameMatch } from '../../../bin/resolve/albums.ts';
import type { AlbumJson, TrackJson } from '../../../lib/api/library.ts';
import type { SongId } from '../../../lib/ids.ts';
import { type FixtureTags, flac } from '../../fixtures/audio.ts';
import { PROGRAM, quickly, run } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, type Home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('the very name wins over one that begins with it, and that over any other hit', async (t) => {
  const found = (words: string, ...names: readonly string[]): unknown => {
    const { best, others } = bestNameMatch(
      names.map((name) => ({ name })),
      words,
    );
    return [best?.name, ...others.map(({ name }) => name)];
  };
  t.same(found('blue', 'Kind of Blue', 'Blue Hour', 'Blue'), ['Blue']);
  t.same(found('lanterns', 'Lanterns at Sea', 'The Lanterns'), ['The Lanterns'], 'with or without its article');
  t.same(found('bjork', 'Björk Live', 'BJÖRK'), ['BJÖRK'], 'with or without its accents');
  t.same(found('blu', 'Kind of Blue', 'Blue Hour', 'Blue'), ['Blue Hour', 'Blue']);
  t.same(found('hits', 'Greatest Hits', 'More Hits'), ['Greatest Hits', 'More Hits']);
  t.same(found('hits'), [undefined]);
});

const ALBUM: AlbumJson = {
  ...{
    id: 'al-1',
    name: `\x1b[2J${'雨の街'.repeat(20)}`,
    artist: 'x\ny'.repeat(30),
    artists: [],
    year: 0,
    genres: [],
    songs: 2,
  },
  ...{ durationMs: 61_000, sizeBytes: 1, addedAtMs: 0, addedBy: null, cover: null },
};
const track = (disc: number, number: number, artist = ALBUM.artist): TrackJson => ({
  ...{
    id: 'ab'.repeat(16),
    title: 'Quiet '.repeat(30),
    artist,
    album: ALBUM.name,
    albumArtist: '',
    track: number,
    disc,
    year: 0,
    genre: [],
  },
  ...{ durationMs: 30_000, codec: 'flac', bitrate: 1, sizeBytes: 1, providers: [], files: [], versions: [] },
});

t.test('lists fit their terminal, and a pipe gets whole names', async (t) => {
  const colors = colorsFor({});
  const found = { total: 3, items: [ALBUM] };
  const named = { total: 1, items: [{ id: 'x', name: ALBUM.name, albums: 1, songs: 1_234, cover: null }] };
  for (const width of [40, 80, 133]) {
    const look = { width, colors };
    for (const text of [albumTable(found, look), artistTable(named, look), genreTable(named, look)]) {
      for (const line of text.split('\n'))
        t.ok(widthOf(line) <= width && !/[\x00-\x1f]/.test(line), `${width}: ${line}`);
    }
  }
  const whole = albumTable(found, lookOf({}));
  t.ok(whole.includes('雨の街'.repeat(20)));
  t.match(whole, /\nand 2 more albums \(raise --limit\)$/);
  const numbers = (...tracks: TrackJson[]): string[] =>
    albumText({ album: ALBUM, tracks }, { width: 80, colors })
      .split('\n')
      .slice(2)
      .map((line) => line.trim().split(' ')[0] as string);
  t.same(numbers(track(0, 1), track(1, 0)), ['1', '-']);
  t.same(numbers(track(1, 1), track(2, 1)), ['1-1', '2-1']);
  t.match(
    albumText({ album: ALBUM, tracks: [track(1, 1, 'Guest')] }, { width: 80, colors }),
    /TITLE +ARTIST .*\n.* Guest /,
  );
});

/** Says what it was told to play. An endless song it plays until Ctrl-C. BROKEN makes it fail. */
const PLAYER = `#!/bin/sh
[ -z "$BROKEN" ] || exit 2
for url; do :; done
echo "$url"
case "$*" in *Endless*) trap 'exit 4' INT; while :; do sleep 0.05; done;; esac
`;

let frequency = 300;
async function put(
  { music }: Home,
  folder: string,
  { disc = 1, ...tags }: FixtureTags & { readonly disc?: number },
): Promise<void> {
  await mkdir(join(music, folder), { recursive: true });
  await writeFile(
    join(music, folder, `${tags.title}.flac`),
    flac({ frequency: (frequency += 10), tags: { ...tags, comments: [['DISCNUMBER', String(disc)]] } }),
  );
}

t.test(
  'albums, artists and genres are listed, and played in their order',
  { skip: process.platform === 'win32' && 'the stand-in of a player is a shell script' },
  async (t) => {
    const here = await home(t);
    const away = await home(t);
    const hour = { artist: 'Nora Feld', album: 'Blue Hour', year: 2019, genre: 'Jazz' };
    await put(here, 'hour', { ...hour, title: 'Second', track: 2 });
    await put(here, 'hour', { ...hour, title: 'Encore', track: 1, disc: 2 });
    await put(here, 'hour', { ...hour, title: 'First', track: 1 });
    await put(here, 'hour', { ...hour, title: 'Coda', track: 2, disc: 2 });
    await put(away, 'hour', { ...hour, title: 'Gone', track: 3 });
    await put(here, 'nora', {
      artist: 'Nora Feld',
      album: 'Hits',
      year: 2022,
      genre: 'Folk',
      title: 'Endless',
      track: 1,
    });
    await put(here, 'ben', { artist: 'Ben Arlt', album: 'Hits', year: 1999, genre: 'Folk', title: 'Old', track: 1 });
    await put(here, '.', { artist: 'Ben Arlt', title: 'Loose' });
    // Without a cache, so that a song goes with its machine.
    const peer = await settledPeer(t, here, { cacheBytes: 0 });
    const other = await settledPeer(t, away, { cacheBytes: 0 });
    await until(
      'all songs are known',
      () => songsOf(peer),
      ({ length }) => length === 8,
    );
    await other.stop();
    await until(
      'one machine has gone',
      () => peer.core.status(),
      ({ members }) => members.every(({ state }) => state !== 'alive'),
    );

    const programs = t.testdir({ mpv: PLAYER });
    await chmod(join(programs, 'mpv'), 0o755);
    const path = process.env['PATH'];
    process.env['PATH'] = `${programs}${delimiter}${path}`;
    t.teardown(() => (process.env['PATH'] = path));
    const does = async (...args: readonly string[]): Promise<string> => {
      const { code, stdout, stderr } = await (args.includes('play') ? run : quickly)(...args, '--data', here.data);
      t.equal(code, 0, `${args.join(' ')} ${stderr}`);
      return stdout;
    };
    const json = async (...args: readonly string[]): Promise<any[]> => JSON.parse(await does(...args, '--json'));

    t.match(
      await does('albums'),
      /^ALBUM +ARTIST +YEAR +SONGS +TIME\nHits +Ben Arlt +1999 +1 +0:01\nBlue Hour +Nora Feld +2019 +5 +0:05\nHits +Nora Feld +2022 +1 +0:01\n$/,
    );
    t.match(
      await does('albums', 'blue', 'hour'),
      /^Blue Hour, Nora Feld, 2019, 5 songs, 0:05\n +# .*\n1-1 +First .*\n1-2 +Second .*\n1-3 +Gone .*\n2-1 +Encore /,
    );
    t.same(
      (await json('albums', '--genre', 'folk', '--artist', 'nora', 'feld')).map(({ name, year }) => [name, year]),
      [['Hits', 2022]],
    );
    t.match(await does('artists'), /^ARTIST +ALBUMS +SONGS\nBen Arlt +1 +2\nNora Feld +2 +6\n$/);
    t.same(
      (await json('genres')).map(({ name, songs }) => [name, songs]),
      [
        ['Folk', 2],
        ['Jazz', 5],
      ],
    );

    t.match(await does('search', 'gone'), /\nGone .* offline  [0-9a-f]{8}\n$/, 'a song whose machine is off');
    t.match(await does('search', 'encore'), /\nEncore .* 1  [0-9a-f]{8}\n$/);

    const played = (stdout: string): string[] =>
      [...stdout.matchAll(/^Playing .* - (.*)$/gm)].map(([, title]) => title as string);
    const album = await run('play', '--album', 'blue', 'hour', '--data', here.data);
    t.same(played(album.stdout), ['First', 'Second', 'Encore', 'Coda']);
    t.equal(album.stderr, 'spotify-peer: Nora Feld - Gone: no computer that has it is online\n');
    t.equal(album.code, 1, 'since one song was left out');
    const asked: (SongId | undefined)[] = [];
    const audio = peer.core.audio.bind(peer.core);
    peer.core.audio = (id, request) => {
      asked.push(id, request.next);
      return audio(id, request);
    };
    for (const [url] of album.stdout.matchAll(/^http.*$/gm)) t.equal((await fetch(url)).status, 200);
    const titles = new Map((await songsOf(peer)).map(({ id, title }) => [id, title]));
    t.same(
      asked.map((id) => titles.get(id ?? '')),
      ['First', 'Second', 'Second', 'Gone', 'Encore', 'Coda', 'Coda', undefined],
      'each is played with the next one said',
    );

    process.env['BROKEN'] = 'yes';
    const broken = await run('play', '--album', 'blue', 'hour', '--data', here.data);
    delete process.env['BROKEN'];
    t.same(played(broken.stdout), ['First', 'Second', 'Encore'], 'a player that fails thrice is given no more songs');
    t.match(
      broken.stderr,
      /First: mpv couldn't play this song.*\n.*Second: mpv .*\n.*Gone: no computer.*\nspotify-peer: mpv couldn't play this song \(exit code 2\); .*--output FILE.*\n$/,
    );

    const albums = (
      await (await peer.core.session()).library.albums({ words: 'hits', order: 'artist', seed: 0, limit: 2, offset: 0 })
    ).albums;
    const [hitsOfBen, hitsOfNora] = albums.map(({ id }) => id) as [string, string];
    const old = [...titles].find(([, title]) => title === 'Old')?.[0] as string;
    t.same(
      played(await does('play', old, hitsOfBen, old.slice(0, 8))),
      ['Old', 'Old', 'Old'],
      'songs and albums by id',
    );
    t.same(played(await does('play', '--artist', 'ben')), ['Old', 'Loose'], 'albums first');
    t.same(played(await does('play', '--album', 'hits', '--artist', 'ben')), ['Old']);
    const [first, second] = ['First', 'Second'].map(
      (wanted) => [...titles].find(([, title]) => title === wanted)?.[0] as string,
    ) as [string, string];
    await does('playlist', 'create', 'Road', 'trip');
    await does('playlist', 'add', 'road trip', second, old, first);
    t.same(
      played(await does('playlist', 'play', 'Road', 'trip')),
      ['Second', 'Old', 'First'],
      'a playlist in its order',
    );
    await does('playlist', 'create', 'Whole', 'albums');
    t.match(
      await does('playlist', 'add', 'whole', 'albums', '--album', 'hits', '--artist', 'ben', 'arlt'),
      /^Added Ben Arlt - Old to Whole albums\n/,
    );
    t.match(
      await does('playlist', 'add', 'Whole albums', '--album', 'blue', 'hour'),
      /^Added 5 songs to Whole albums\n/,
    );
    const added = JSON.parse(await does('playlist', 'show', 'whole', 'albums', '--json')).items.map(
      ({ song }: { song: TrackJson }) => song.title,
    );
    t.same(added, ['Old', 'First', 'Second', 'Gone', 'Encore', 'Coda'], 'albums in their order');
    t.match(await does('hide', '--artist', 'ben'), /^Hid Ben Arlt for /);
    const without = await run('playlist', 'play', 'road trip', '--shuffle', '--data', here.data);
    t.same(played(without.stdout).sort(), ['First', 'Second'], 'nor in any order what its listener hides');
    t.match(without.stderr, /^Skipping 1 song hidden by .*\n$/);
    const hidden = await run('play', old, '--data', here.data);
    t.equal(hidden.code, 4);
    t.match(hidden.stderr, /has hidden Ben Arlt - Old, or the artist; see: .* hide --profile .*\n$/);
    await does('unhide', 'ben', 'arlt');
    t.same(played(await does('play', old)), ['Old']);

    const either = await run('play', '--album', 'hits', '--data', here.data);
    t.match(either.stderr, /^Using Hits \(Ben Arlt\)\. 'hits' also matches Hits \(Nora Feld\)\n$/);

    const endless = spawn(process.execPath, [PROGRAM, 'play', hitsOfNora, old, '--data', here.data], {
      detached: true,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let said = '';
    endless.stdout.on('data', (text) => (said += text));
    await until(
      'the player plays',
      async () => said,
      (text) => text.includes('http'),
    );
    process.kill(-(endless.pid as number), 'SIGINT');
    t.equal((await once(endless, 'close'))[0], 130);
    t.same(played(said), ['Endless'], 'Ctrl-C ends all');

    const cases: readonly [what: string, code: number, says: RegExp, ...args: string[]][] = [
      [
        'a song that no machine here has',
        1,
        /^spotify-peer: Nora Feld - Gone: no computer that has it is online$/m,
        'play',
        'gone',
      ],
      [
        'the same song as a file',
        1,
        /^spotify-peer: Nora Feld - Gone: no computer that has it is online$/m,
        'play',
        'gone',
        '--output',
        join(here.data, 'gone.flac'),
      ],
      ['albums that are not there', 4, /no album matches 'zzz'/, 'albums', 'zzz'],
      ['an artist who is not there', 4, /no artist matches 'zzz'/, 'albums', '--artist', 'zzz'],
      [
        'an order that is none',
        2,
        /Allowed choices are name, artist, newest, year, played, random/,
        'albums',
        '--order',
        'loud',
      ],
      [
        'a limit that is none',
        2,
        /--limit must be a whole number of at least 1, not 'all'/,
        'genres',
        '--limit',
        'all',
      ],
      ['an album without a name', 2, /the album name is empty/, 'play', '--album', ''],
      ['nothing to play', 2, /name a song/, 'play'],
      ['a song and an album', 2, /IDs can't be combined with --album or --artist/, 'play', 'first', '--album', 'hits'],
      [
        'no song for a playlist',
        2,
        /specify a song, for example: .* playlist add 'road trip' SONG$/m,
        'playlist',
        'add',
        'road',
        'trip',
      ],
      [
        'an album as one file',
        2,
        /--output works with only one song, but 5 were selected/,
        'play',
        '--album',
        'blue hour',
        '--output',
        'x',
      ],
    ];
    for (const [what, code, says, ...args] of cases) {
      const result = await (args.includes('play') ? run : quickly)(...args, '--data', here.data);
      t.equal(result.code, code, what);
      t.match(result.stderr, says, what);
      t.equal(result.stderr.trim().split('\n').length, 1, `${what}: one line`);
    }

    await rename(here.music, `${here.music}-unplugged`);
    process.env['BROKEN'] = 'yes';
    const unplugged = await run('play', old, '--data', here.data);
    delete process.env['BROKEN'];
    t.match(
      unplugged.stderr,
      /^spotify-peer: Ben Arlt - Old: (no computer that has it is online|the disk .* is not responding.*)\n$/,
      'no player is to blame',
    );
    t.equal(unplugged.code, 1);
  },
);
