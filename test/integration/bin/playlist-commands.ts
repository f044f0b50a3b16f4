// Playlists from files of other programs, and back, beside a whole peer.
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { NamedProfile } from '../../../peer/user-data/base/profile.ts';
import { decodeRules } from '../../../peer/user-data/playlists/smart/rules.ts';
import { flac } from '../../fixtures/audio.ts';
import { quickly, run } from '../../fixtures/command.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test(
  'a playlist of another computer is imported in its order; a song that nobody has keeps its place until somebody has it',
  async (t) => {
    const here = await home(t);
    const put = async (name: string, title: string, frequency: number): Promise<void> => {
      await mkdir(join(here.music, 'Nora Feld', 'Blue Hour'), { recursive: true });
      await writeFile(
        join(here.music, 'Nora Feld', 'Blue Hour', name),
        flac({ frequency, tags: { title, artist: 'Nora Feld', album: 'Blue Hour' } }),
      );
    };
    await put('01 First.flac', 'First', 300);
    await put('02 Second.flac', 'Second', 340);
    // as a Windows program saves it: UTF-16 with a mark, its own separators and line ends, another letter case
    const lines = [
      '#EXTM3U',
      '#EXTINF:1,Nora Feld - Third',
      'D:\\Music\\nora feld\\blue hour\\03 Third.flac',
      'D:\\Music\\NORA FELD\\Blue Hour\\02 Second.flac',
      '',
      '..\\Nora Feld\\Blue Hour\\01 First.flac',
      'http://radio.example/live',
    ];
    await mkdir(join(here.music, 'Lists'));
    await writeFile(join(here.music, 'Lists', 'Évening.m3u'), Buffer.from(`\ufeff${lines.join('\r\n')}`, 'utf16le'));
    const peer = await settledPeer(t, here);
    const does = async (...args: readonly string[]): Promise<string> => {
      const { code, stdout, stderr } = await (args.includes('play') ? run : quickly)(...args, '--data', here.data);
      t.equal(code, 0, `${args.join(' ')} ${stderr}`);
      return stdout;
    };
    const file = join(here.music, 'Lists', 'Évening.m3u');

    t.match(await does('playlist', 'import'), new RegExp(`^${file}\n`), 'what lies in a music folder is offered');
    t.same(JSON.parse(await does('playlist', 'list', '--json')), [], 'and not swallowed');
    t.match(
      await does('playlist', 'import', file),
      /^Imported Évening with 3 songs\n1 song is unavailable\. .*\n {2}Nora Feld - Third\nSkipped 1 URL\n$/,
    );
    const titles = async (playlist = 'évening'): Promise<readonly string[]> =>
      [...(await does('playlist', 'show', playlist)).matchAll(/^\d +(.*?) {2,}Nora Feld/gm)].map(
        ([, title]) => title as string,
      );
    t.same(await titles(), ['(missing) Third', 'Second', 'First']);

    await put('03 Third.flac', 'Third', 380);
    await until(
      'the third song has come',
      () => songsOf(peer),
      ({ length }) => length === 3,
    );
    t.same(await titles(), ['Third', 'Second', 'First']);

    const written = join(here.data, 'out.m3u8');
    t.match(await does('playlist', 'export', 'Évening', '--output', written), /^Exported 3 songs to /);
    t.same(
      (await readFile(written, 'utf8')).split('\n').filter((line) => line.startsWith('/')),
      ['03 Third', '02 Second', '01 First'].map((name) => join(here.music, 'Nora Feld', 'Blue Hour', `${name}.flac`)),
    );
    await does('playlist', 'import', written, '--name', 'Again');
    const [again] = JSON.parse(await does('playlist', 'list', '--json'));
    t.match(again, { name: 'Again', songs: 3 });

    t.match(
      await does('playlist', 'create', 'Unheard', '--rule', 'never played', '--order', 'title', '--limit', '2'),
      /^Created Unheard /,
    );
    t.same(await titles('unheard'), ['First', 'Second']);
    const first = (await songsOf(peer)).find(({ title }) => title === 'First')?.id as SongId;
    const me = (await peer.core.people(({ profiles }) => profiles.all()))[0] as NamedProfile;
    await peer.core.people(({ plays }) => plays.played(me, first, { listenedMs: 1_000 }));
    t.same(await titles('unheard'), ['Second', 'Third'], 'a song that was heard makes room for another');
    const { profile } = me;
    const heard = decodeRules({ all: [{ field: 'plays', op: 'moreThan', value: 0 }] });
    t.match(await (await peer.core.session()).smartLists.preview(profile, heard, { shown: 6 }), {
      songs: [first],
      counts: { left: [1], fitting: 1, songs: 3 },
    });
    t.same(await titles('unheard'), ['Second', 'Third'], 'a preview changes nothing');
    const rules = join(here.data, 'unheard.nsp');
    await does('playlist', 'export', 'unheard', '--output', rules);
    t.match(await does('playlist', 'import', rules, '--name', 'Unheard too'), /^Imported Unheard too with 2 songs\n$/);
    t.same(await titles('unheard too'), ['Second', 'Third']);
    t.match(await quickly('playlist', 'add', 'unheard', 'first', '--data', here.data), {
      code: 2,
      stderr: /is a smart playlist, so songs cannot be/,
    });

    const wrong = await quickly(
      'playlist',
      'import',
      written,
      join(here.data, 'nothing.m3u'),
      join(here.music, 'Nora Feld', 'Blue Hour', '01 First.flac'),
      '--data',
      here.data,
    );
    t.equal(wrong.code, 1);
    t.match(
      wrong.stderr,
      /already has a playlist named .*; choose another name \(use --name\)\n.*file not found: .*nothing\.m3u\n.*01 First\.flac is not a playlist.*\n$/,
      'each in one line',
    );
  },
);
