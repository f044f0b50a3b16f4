// Marks on albums and artists stay with their music through imports and moves, and beside a real computer of 0.10.
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { flac } from '../../fixtures/audio.ts';
import { caughtUp, type Files, fill, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

const ARTIST = 'Ida Marsh';

/** An album of two songs in each of the folders 0, 1 and so on. A folder always has the same audio. */
const albums = (...names: string[]): Files =>
  Object.fromEntries(
    names.flatMap((album, folder) =>
      [1, 2].map((track) => {
        const tags = { title: `Song ${folder}-${track}`, artist: ARTIST, album, track };
        return [`${folder}/${track}.flac`, flac({ frequency: 300 + 50 * folder + 10 * track, tags })];
      }),
    ),
  );

async function retag(here: Computer, ...names: string[]): Promise<void> {
  await fill(here.music, albums(...names));
  await caughtUp(here);
}

const idOf = async (api: Listener, name: string): Promise<string> => (await api.album(name, 2))[0]!.albumId!;

const like = async (api: Listener, name: string, starred = true): Promise<void> =>
  api.act('stars', { albums: [await idOf(api, name)], starred });

async function liked(api: Listener, profile = 'Anna'): Promise<string[]> {
  const { albums, artists } = await api.get(`stars?profile=${profile}`);
  return [...albums, ...artists].map(({ name }) => name).sort();
}

t.test('imports and their Undo go by the music, also after a restore', async (t) => {
  const here = await withMusic(t, 'attic', albums('Reeds', 'Tides'));
  const { api, peer } = here;
  const importLike = async (album: string): Promise<string> =>
    (await runImport(peer, 'Anna', { spotify: [{ type: 'likeAlbum', artist: ARTIST, album }] })).id;
  const undo = (id: string) => api.post(`imports/${id}/undo`, {});

  const first = await importLike('Reeds');
  await retag(here, 'Rushes', 'Reeds');
  t.strictSame(await liked(api), ['Rushes']);

  const backup = join(here.data, '../backup.gz');
  await here.run('backup', backup);
  await undo(first);
  t.strictSame(await liked(api), []);
  await peer.core.backups.merge(backup);
  t.strictSame(await liked(api), ['Rushes']);
  await undo(first);
  t.strictSame(await liked(api), []);

  await like(api, 'Rushes');
  await retag(here, 'Sedges', 'Rushes');
  const second = await importLike('Rushes');
  t.strictSame(await liked(api), ['Rushes', 'Sedges']);
  await undo(second);
  t.strictSame(await liked(api), ['Sedges']);
});

t.test('a like takes its songs along when its person is renamed and moves to another house', async (t) => {
  const here = await withMusic(t, 'laptop', albums('Reeds', 'Tides'));
  const { api } = here;
  await like(api, 'Reeds');
  await api.post('profiles/rename', { from: 'Anna', to: 'Mum' });
  await api.post('network/join', { code: codeOf(closeNetwork(networkOf(t))), bring: true, profile: 'Mum' });
  await retag(here, 'Tides', 'Reeds');
  t.strictSame(...(await eventually(() => liked(api, 'Mum'), ['Tides'])));
});

t.test('0.10 agrees on likes and unlikes, and restores a new backup', { skip: releasedMissing() }, async (t) => {
  const here = await withMusic(t, 'attic', albums('Reeds', 'Tides'));
  const old = await releasedComputer(t, TENTH, {});
  const agreeOn = async (...names: string[]): Promise<void> => {
    for (const { api } of [here, old]) t.strictSame(...(await eventually(() => liked(api), names)));
  };

  await like(here.api, 'Reeds');
  await like(old.api, 'Tides');
  await agreeOn('Reeds', 'Tides');
  await retag(here, 'Rushes', 'Waves');
  await agreeOn('Rushes', 'Waves');

  const backup = join(here.data, '../backup.gz');
  await here.run('backup', backup);
  await like(old.api, 'Rushes', false);
  await like(here.api, 'Waves', false);
  await agreeOn();

  await old.api.post('backup/restore', { file: await readFile(backup, 'base64') });
  await agreeOn('Rushes', 'Waves');
});

t.test('the marks that 0.10 wrote show what they showed', { skip: releasedMissing() }, async (t) => {
  const old = await releasedComputer(t, TENTH, albums('Reeds', 'Tides', 'Kites', 'Owls'));
  const artists = [(await old.api.album('Reeds', 2))[0]!.artists![0]!.id];
  for (const name of ['Reeds', 'Tides', 'Kites']) await like(old.api, name);
  await old.api.act('stars', { artists, starred: true });
  await old.api.act('hidden', { albums: [await idOf(old.api, 'Reeds')], artists, hidden: true });

  await fill(old.music, albums('Rushes'));
  await rm(join(old.music, '2'), { recursive: true });
  await old.api.post('folders/rescan', {});
  await eventually(() => liked(old.api), [ARTIST, 'Kites', 'Rushes', 'Tides']);
  await eventually(async () => (await old.api.get('albums')).albums.length, 3);

  const shown = async (api: Listener) => [
    await api.get('stars?profile=Anna'),
    (await api.get('hidden?profile=Anna')).hidden,
  ];
  const before = await shown(old.api);
  await old.stop();
  t.strictSame(await shown((await computer(t, 'updated', old)).api), before);
});
