// Playlists that name the tracks of an album in one file, as other players save them.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { flac } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { cueSheet, cueTrack } from '../../fixtures/music/cue.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const FILE = 'Ada Reed/Reeds.flac';
const SHEET = 'Ada Reed/Reeds.cue';
const described = (info: string, path = FILE): string => `#EXTINF:${info}\n${path}`;
const started = (seconds: number): string => `#EXTVLCOPT:start-time=${seconds}\n${FILE}`;
const numbered = (track: number): string => `<track><location>${FILE}</location><trackNum>${track}</trackNum></track>`;
const tracks = (first: number, titles: readonly string[]): string[] =>
  titles.flatMap((title, i) => cueTrack(first + i, title, `01 00:${i}0:00`));

/** The lines of each playlist and its songs. The whole file is "all", and a missing song is "?". */
const PLAYLISTS: Readonly<Record<string, readonly [lines: readonly string[], songs: string]>> = {
  'mpd.m3u': [[`${SHEET}/track0003`, `${FILE}/track0002`, `${SHEET}/track0001`], 'Cane Reeds Rush'],
  'player.m3u': [[described('14,Ada Reed - Cane'), described('-1,Rush')], 'Cane Rush'],
  'winamp.pls': [['[playlist]', `File1=${FILE}`, 'Title1=Cane', `File2=${SHEET}`, 'Title2=Rush'], 'Cane Rush'],
  'numbers.xspf': [['<playlist>', numbered(3), numbered(1), '</playlist>'], 'Cane Rush'],
  'starts.m3u': [[started(10), started(20), `${FILE}#0-9.9`], 'Reeds Cane Rush'],
  'whole.m3u': [[FILE, SHEET], 'all all'],
  'title track.m3u': [[described('34,Ada Reed - Reeds'), described('10,Ada Reed - Reeds')], 'all Reeds'],
  'absent.m3u': [[`${SHEET}/track0004`, described('12,Ada Reed - Moss'), `${FILE}#5-9`], '? ? ?'],
  'elsewhere.m3u': [[`/srv/${SHEET}/track0003`, described('-1,Rush', 'D:\\Ada Reed\\Reeds.ape')], 'Cane Rush'],
  'sides.m3u': [['Ada Reed/Tides.cue/track0003', '/srv/Ada Reed/Tides.cue/track0002'], 'Neap Flood'],
  'other artist.m3u': [['/srv/Ivo Stern/Marsh/Reeds.cue/track0001'], '?'],
};

t.test('a playlist gets the cue tracks that it names, whether it is imported, uploaded or followed', async (t) => {
  const folders = await home(t);
  const write = (name: string, content: Uint8Array | readonly string[]): void =>
    writeFileSync(join(folders.music, name), content instanceof Uint8Array ? content : content.join('\n'));
  mkdirSync(join(folders.music, 'Ada Reed'), { recursive: true });
  write(FILE, flac({ seconds: 34 }));
  const album = (title: string): string[] => ['PERFORMER "Ada Reed"', `TITLE "${title}"`];
  write(SHEET, [...album('Reeds'), 'FILE "Reeds.flac" WAVE', ...tracks(1, ['Rush', 'Reeds', 'Cane'])]);
  write('Ada Reed/Front.flac', flac({ seconds: 12 }));
  write('Ada Reed/Back.flac', flac({ seconds: 13 }));
  write('Ada Reed/Tides.cue', [
    ...album('Tides'),
    'FILE "Front.flac" WAVE',
    ...tracks(11, ['Ebb', 'Flood']),
    'FILE "Back.flac" WAVE',
    ...tracks(13, ['Neap', 'Spring']),
  ]);
  for (const [name, [lines]] of Object.entries(PLAYLISTS)) write(name, lines);

  const { api, run } = await computer(t, 'attic', folders);
  const titlesIn = async ({ id }: { readonly id: string }): Promise<string> =>
    (await api.get(`playlists/${id}`)).items
      .map(({ song }: any) => (song?.durationMs > 30_000 ? 'all' : (song?.title ?? '?')))
      .join(' ');

  await run('import', folders.music, '--profile', 'Anna');
  const imported = await api.get('playlists');
  for (const [name, [lines, songs]] of Object.entries(PLAYLISTS)) {
    const path = join(folders.music, name);
    const content = Buffer.from(lines.join('\n')).toString('base64');
    const bodies = {
      imported: { path },
      uploaded: { path: name, content },
      followed: { path, follow: true },
    };
    for (const [how, body] of Object.entries(bodies)) {
      const label = `${name} ${how}`;
      t.equal(await titlesIn(await api.act('playlists/import', { ...body, name: label })), songs, label);
    }
    const withFolder = imported.find((list: any) => name.startsWith(`${list.name}.`));
    t.equal(await titlesIn(withFolder), songs, `${name} in an import of the folder`);
  }
});

t.test('an exported playlist comes back exactly, even if its tracks have the same title and length', async (t) => {
  const folders = await home(t);
  mkdirSync(folders.music, { recursive: true });
  writeFileSync(join(folders.music, 'Suite.flac'), flac({ seconds: 3 }));
  writeFileSync(join(folders.music, 'Suite.cue'), cueSheet('Suite.flac', ['Part', 'Part', 'Part']));
  const { api, run, peer } = await computer(t, 'attic', folders);
  const ids = (await songsOf(peer)).map(({ id }) => id);
  const songs = [ids[2], ids[0], ids[1], ids[2]];
  await api.act('playlists', { name: 'Parts', songs });
  const idsIn = async (id: string): Promise<string[]> =>
    (await api.get(`playlists/${id}`)).items.map(({ song }: any) => song?.id);

  const { stdout } = await run('playlist', 'export', 'Parts', '--profile', 'Anna');
  writeFileSync(join(folders.music, 'Copy.m3u8'), stdout.replace('#PLAYLIST:Parts', '#PLAYLIST:Copy'));
  await run('import', folders.music, '--profile', 'Anna');
  const copy = (await api.get('playlists')).find(({ name }: any) => name === 'Copy');
  t.same(await idsIn(copy.id), songs, 'in an import of the folder');

  const upload = async (name: string, text: string): Promise<string[]> => {
    const content = Buffer.from(text).toString('base64');
    return idsIn((await api.act('playlists/import', { path: 'Parts.m3u8', name, content })).id);
  };
  t.same(await upload('Uploaded', stdout), songs);
  const foreign = await upload('Foreign', stdout.replaceAll(/(?<=-SONG:)\w+/g, '0'.repeat(32)));
  t.ok(ids.includes(foreign[0] as SongId), 'a song with an unknown id is found by its tags');
});
