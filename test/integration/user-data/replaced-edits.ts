// An edit follows its song to a better file, until that file gets a new tag in the same field.
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { type FixtureTags, flac, mp3 } from '../../fixtures/audio.ts';
import { fill, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { until } from '../../lab/until.ts';

type Tags = FixtureTags & { readonly disc?: number };

const TAGS = { title: 'Heron', artist: 'Ida', albumArtist: 'Ida', album: 'Reeds', track: 1, year: 2003, genre: 'Rock' };
const EDIT = {
  title: 'Egret',
  artist: 'Eda',
  albumArtist: 'Kit',
  album: 'Sedge',
  disc: 2,
  track: 3,
  year: 1999,
  genre: 'Jazz',
};
const NEW = {
  title: 'Crane',
  artist: 'Oda',
  albumArtist: 'Bo',
  album: 'Rushes',
  disc: 4,
  track: 5,
  year: 2010,
  genre: 'Pop',
};
const FIELDS = Object.keys(EDIT) as (keyof typeof EDIT)[];
const COVER = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==';

const EDITED = { ...EDIT, hasCover: true };
const UNEDITED = { ...TAGS, disc: 0, hasCover: false };

const OLD = { 'old/a.mp3': await mp3({ tags: TAGS }) };
function better({ disc, ...tags }: Tags = {}, frequency = 500): Buffer {
  const comments = disc ? [['DISCNUMBER', `${disc}`] as const] : [];
  return flac({ frequency, tags: { ...TAGS, ...tags, comments } });
}

const songsOn = async (api: Listener): Promise<any[]> => (await api.get('search?q=&limit=100')).songs;

/** Asserts what the FLAC shows. */
async function shows(t: Test, api: Listener, expected: object, what: string): Promise<void> {
  const read = async () =>
    (await songsOn(api))
      .filter(({ suffix }) => suffix === 'flac')
      .map((song) => ({
        ...Object.fromEntries(FIELDS.map((field) => [field, song[field]])),
        genre: song.genre.join(),
        hasCover: Boolean(song.cover),
      }));
  t.strictSame(...(await eventually(read, [expected])), what);
}

async function listed(api: Listener): Promise<string[]> {
  const { corrections } = await api.get('corrections');
  return corrections.flatMap(({ fields }: any) => fields.map(({ field }: any) => field)).sort();
}

async function editOnly(api: Listener, edit: object = { ...EDIT, cover: COVER }): Promise<SongId> {
  const { value: songs } = await until(
    'there is a song',
    () => songsOn(api),
    ({ length }) => length === 1,
  );
  await api.act('corrections', { songs: [songs[0].id], ...edit });
  return songs[0].id;
}

async function write({ music, peer }: Computer, files: Record<string, Buffer>): Promise<void> {
  await fill(music, files);
  await peer.core.folders.rescan();
  await settled(peer);
}

async function deleteReplaced({ music, peer }: Computer, folder: string, song: SongId): Promise<void> {
  await rm(join(music, folder), { recursive: true });
  await peer.core.folders.rescan();
  const library = await (await peer.core.session()).catalog.library();
  await until('the replacement is recorded', () => library.entry(song)?.successor, Boolean);
}

for (const where of ['the same', 'another'])
  t.test(`only the retagged field of a replacement on ${where} computer loses its edit`, async (t) => {
    const first = await withMusic(t, 'desk', OLD);
    const second = where === 'another' ? await computer(t, 'attic') : first;
    const old = await editOnly(first.api);
    await write(second, { 'new/a.flac': better() });
    await deleteReplaced(first, 'old', old);

    for (const field of FIELDS) {
      await write(second, { 'new/a.flac': better({ [field]: NEW[field] }) });
      for (const { api } of [first, second]) await shows(t, api, { ...EDITED, [field]: NEW[field] }, field);
      t.strictSame(await listed(first.api), [...FIELDS.filter((each) => each !== field), 'cover'].sort());
    }
  });

t.test('a new tag wins in a better file beside the old one, and another spelling is no new tag', async (t) => {
  const desk = await withMusic(t, 'desk', OLD);
  await editOnly(desk.api);
  await write(desk, { 'new/a.flac': better({ title: 'HERON', album: 'reeds', genre: 'rock', disc: 1 }) });
  await shows(t, desk.api, EDITED, 'respelled');

  for (const field of ['genre', 'year', 'albumArtist'] as const) {
    await write(desk, { 'new/a.flac': better({ [field]: NEW[field] }) });
    await shows(t, desk.api, { ...EDITED, [field]: NEW[field] }, field);
  }
});

t.test('an edit outlasts two replacements and a restart, and can be undone and restored', async (t) => {
  const desk = await withMusic(t, 'desk', OLD);
  const old = await editOnly(desk.api);
  await write(desk, { 'new/a.flac': better() });
  await deleteReplaced(desk, 'old', old);
  await write(desk, { 'new/a.flac': better({ album: NEW.album }) });
  const [{ id: second }] = await songsOn(desk.api);
  await write(desk, { 'best/a.flac': better({ album: NEW.album }, 600) });
  await deleteReplaced(desk, 'new', second);

  const retagged = { album: NEW.album, track: NEW.track };
  await write(desk, { 'best/a.flac': better(retagged, 600) });
  await shows(t, desk.api, { ...EDITED, ...retagged }, 'in the third file');
  await desk.peer.stop();

  const { api, run } = await computer(t, 'desk', desk);
  await shows(t, api, { ...EDITED, ...retagged }, 'after a restart');
  const backup = join(dirname(desk.music), 'edits.backup');
  t.match(await run('backup', backup), { code: 0 });

  const undo = async () => api.act('corrections/undo', { songs: [(await songsOn(api))[0].id] });
  const { editedAtMs } = await undo();
  await shows(t, api, { ...UNEDITED, ...retagged }, 'undone');
  await api.act('corrections/revert', { editedAtMs });
  await shows(t, api, { ...EDITED, ...retagged }, 'the undo is taken back');
  await undo();
  t.match(await run('restore', '--backup', backup, '--yes'), { code: 0 });
  await shows(t, api, { ...EDITED, ...retagged }, 'restored');

  const other = await withMusic(t, 'new house', { 'a.flac': better(retagged, 600) }, { network: `new-${process.pid}` });
  await shows(t, other.api, { ...UNEDITED, ...retagged }, 'a new house');
  t.match(await other.run('restore', '--backup', backup, '--yes'), { code: 0 });
  await shows(t, other.api, { ...EDITED, ...retagged }, 'restored in a house that has only the last file');
});

t.test("a deleted song's cover doesn't pass to its appearance on another album", async (t) => {
  const deluxe = { album: 'Reeds (Deluxe Edition)' };
  const desk = await withMusic(t, 'desk', OLD);
  const old = await editOnly(desk.api, { genre: 'Jazz', cover: COVER });
  await write(desk, { 'new/a.flac': better(deluxe) });
  await deleteReplaced(desk, 'old', old);
  await settled(desk.peer);
  await shows(t, desk.api, { ...UNEDITED, ...deluxe }, 'the other album');
});

t.test(
  'an edit of release 0.10 still shows in a respelled file, and gives way to a new tag',
  { skip: releasedMissing() },
  async (t) => {
    const respelled = { title: 'HERON', artist: 'IDA', album: 'reeds', disc: 1 };
    const old = await releasedComputer(t, TENTH, OLD);
    await editOnly(old.api);
    await fill(old.music, { 'new/a.flac': better(respelled) });
    await shows(t, old.api, EDITED, 'in 0.10');
    await old.stop();

    const desk = await computer(t, 'desk', old);
    await shows(t, desk.api, EDITED, 'after the update');
    t.strictSame(await listed(desk.api), [...FIELDS, 'cover'].sort());
    await write(desk, { 'new/a.flac': better({ ...respelled, genre: NEW.genre }) });
    await shows(t, desk.api, { ...EDITED, genre: NEW.genre }, 'retagged');
  },
);

t.test('release 0.10 shows a new edit', { skip: releasedMissing() }, async (t) => {
  const desk = await withMusic(t, 'desk', OLD);
  await editOnly(desk.api);
  await write(desk, { 'new/a.flac': better() });
  const old = await releasedComputer(t, TENTH, {});
  await shows(t, old.api, EDITED, 'in 0.10');
});
