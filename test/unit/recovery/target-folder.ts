// A restore never replaces a file, and only skips a song whose exact bytes are already there.
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { NO_DETAILS } from '../../../lib/music/file-details.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { SongPath } from '../../../peer/recovery/file-names.ts';
import type { Source } from '../../../peer/recovery/restore-plan.ts';
import { sidecarFactsOf, sidecarsBeside } from '../../../peer/recovery/sidecars.ts';
import { NamedFolder } from '../../../peer/recovery/named-folder.ts';
import { Problems } from '../../../peer/recovery/problems.ts';
import { describeFile } from '../../fixtures/description.ts';
import { madeSong, noise, tagged } from '../../fixtures/made-song.ts';

const audio = madeSong(80, noise('audio', 80));
const { file, prefix, suffix } = tagged(audio, noise('prefix', 10), noise('suffix', 10));
const BYTES = Buffer.concat([prefix, audio.bytes, suffix]);
const HERON = describeFile({ file, payload: audio.payload });
const NAME: SongPath = { folders: ['Ida', 'Reeds'], stem: 'Heron', extension: 'mp3' };

const inAlbum = (name: string): string => `Ida/Reeds/${name}`;
const folderAt = (root: string): NamedFolder => new NamedFolder(root, new Problems());

async function textsIn(folder: string): Promise<Record<string, string>> {
  const read = async (name: string) => [name, await readFile(join(folder, name), 'utf8')];
  return Object.fromEntries(await Promise.all((await readdir(folder)).map(read)));
}

t.test('a different file of the same size does not count as restored', async (t) => {
  const root = t.testdir({ Ida: { Reeds: { 'Heron.mp3': BYTES } } });
  const place = () => folderAt(root).reserve(NAME, HERON);
  t.strictSame(await place(), { path: inAlbum('Heron.mp3'), exists: true }, 'the same file does');
  for (const [part, at] of Object.entries({ 'leading tags': 0, audio: 50, 'trailing tags': 99 })) {
    await writeFile(join(root, inAlbum('Heron.mp3')), BYTES.with(at, BYTES.readUInt8(at) ^ 1));
    t.strictSame(await place(), { path: inAlbum('Heron (2).mp3'), exists: false }, `one bit differs in the ${part}`);
  }
});

t.test('a folder with the name of a song is left alone', async (t) => {
  const target = folderAt(t.testdir({ Ida: { Reeds: { 'Heron.mp3': {} } } }));
  t.strictSame(await target.reserve(NAME, HERON), { path: inAlbum('Heron (2).mp3'), exists: false });
});

t.test('a file that appears while a song is being restored is not overwritten', async (t) => {
  const root = t.testdir();
  async function* contents(): AsyncGenerator<Buffer> {
    yield prefix;
    await writeFile(join(root, 'Heron.mp3'), 'mine', { flag: 'wx' });
    yield suffix;
  }
  const problems = new Problems();
  await new NamedFolder(root, problems).put('Heron.mp3', HERON, { open: contents, changedMs: 0 });
  t.match(problems.sorted, [{ path: 'Heron.mp3', reason: 'unwritable' }]);
  t.strictSame(await textsIn(root), { 'Heron.mp3': 'mine' });
});

t.test('an existing cover, lyrics file or cue sheet is kept, even in another format', async (t) => {
  const mine = { 'cover.png': 'my cover', 'Heron.txt': 'my lyrics', 'Heron.cue': 'my sheet' };
  const root = t.testdir({ mine, empty: {} });
  const planned: FileDescription = {
    ...HERON,
    details: { ...NO_DETAILS, cover: { id: 'cover', place: 'folder' }, lyricsFile: 'lyrics' },
  };
  const source: Source = {
    description: planned,
    planned,
    cueTracks: [HERON],
    providers: [],
    files: [{ description: planned, owners: [], providers: [] }],
    copies: new Map(),
  };
  const read = async () => Buffer.from('[00:01.00]Grey');
  for (const folder of ['mine', 'empty'])
    await folderAt(root).putSidecars(sidecarsBeside(`${folder}/Heron.mp3`, sidecarFactsOf(source), read), 'no-copy');
  t.strictSame(await textsIn(join(root, 'mine')), mine);
  t.strictSame((await readdir(join(root, 'empty'))).sort(), ['Heron.cue', 'Heron.lrc', 'cover.jpg']);
});
