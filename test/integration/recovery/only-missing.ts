// A restore with `onlyMissing` compares a disk with the library, and its preview counts the same songs.
import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { IndexedSong } from '../../../storage/backup-disk/entry.ts';
import { scanFile } from '../../../storage/scanner/scan-file.ts';
import { flac } from '../../fixtures/audio.ts';
import { computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { put, writtenDisk } from '../../fixtures/backups/written-disk.ts';

t.test('it skips readable originals and deleted songs, and finishes its own sidecars', async (t) => {
  const { base, from, to, backup } = await writtenDisk(t);
  const { root, song, sidecar } = await backup();
  const here = await home(t);
  const there = await home(t);
  async function onDisk(title: string, frequency: number): Promise<Buffer> {
    const name = `${title}/1.flac`;
    const bytes = flac({ frequency, tags: { title } });
    await put(join(base, name), bytes);
    const { description } = await scanFile(join(base, name));
    const fields: Partial<IndexedSong> = { ...description, sidecars: [await sidecar(`${title}/1.lrc`, title)] };
    await song(name, '', fields);
    await put(join(root, 'Music', name), bytes);
    return bytes;
  }
  await put(join(here.music, 'interrupted/1.flac'), await onDisk('interrupted', 300));
  await onDisk('compilation', 300);
  await onDisk('retagged', 310);
  await put(join(here.music, 'by hand.flac'), flac({ frequency: 310, tags: { title: 'Mine' } }));
  await put(join(here.music, 'deleted.flac'), await onDisk('deleted', 320));
  await put(join(there.music, 'dead.flac'), await onDisk('dead', 330));
  await onDisk('new', 340);
  const hall = await computer(t, 'hall', here);
  const laptop = await computer(t, 'laptop', there);
  await protectedSongs(hall, 4);
  await rm(join(here.music, 'deleted.flac'));
  await eventually(async () => (await hall.api.get('trash')).total, 1);

  const preview = (onlyMissing: boolean) => hall.api.post('restore/preview', { from, to, onlyMissing });
  t.match(await preview(false), { songs: 6, free: Number });
  t.match(await preview(true), { songs: 2 });
  await laptop.peer.stop();
  await eventually(async () => (await preview(true)).songs, 3);
  await t.rejects(stat(to), { code: 'ENOENT' }, 'a preview creates no folder');

  await put(join(root, 'Music/unlisted.flac'), flac({ frequency: 310 }));
  t.match(await preview(true), { songs: 3 }, 'a song that the index lacks is recognised by its audio');
  await hall.api.post('restore', { from, to: here.music, onlyMissing: true });
  await settled(hall);
  t.match(await hall.api.get('restore'), { state: 'done', songs: 3, restored: 3, problems: { length: 0 } });
  const folders = ['compilation', 'dead', 'interrupted', 'new'];
  t.strictSame((await readdir(here.music)).sort(), ['by hand.flac', ...folders]);
  t.strictSame(Object.keys(await hashesIn(here.music)).sort(), [
    'by hand.flac',
    ...folders.flatMap((folder) => [`${folder}/1.flac`, `${folder}/1.lrc`]),
  ]);
});
