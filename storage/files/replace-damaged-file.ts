// Puts good bytes in the place of a damaged music file, which stays beside it as `NAME.damaged`. Nothing is touched
// until all of the good bytes are on the disk.
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { exists, putInPlace } from './durable.ts';
import { link, open, realpath, rm, stat } from '../gate/fs.ts';
import { rename } from './rename.ts';

const withEnding = (path: Buffer, ending: string): Buffer => Buffer.concat([path, Buffer.from(ending)]);

/** @throws whatever `contents` or the disk throws */
export async function replaceDamagedFile(
  path: string,
  contents: AsyncIterable<Uint8Array>,
  mtimeMs: number,
): Promise<void> {
  // A symbolic link stays, and its target is repaired.
  const target = await realpath(pathOnDisk(path), 'buffer');
  const { mode, uid, gid } = await stat(target);
  // The name is the same in every run, so that the next one removes what a kill has left.
  const temporary = withEnding(target, '.repairing');
  await rm(temporary, { force: true });
  try {
    const handle = await open(temporary, 'wx');
    try {
      for await (const bytes of contents) await handle.appendFile(bytes);
      // Some disks have no owners or permissions, and refuse these.
      await handle.chown(uid, gid).catch(() => undefined);
      await handle.chmod(mode).catch(() => undefined);
      await handle.utimes(new Date(), new Date(mtimeMs)).catch(() => undefined);
      await handle.sync();
    } finally {
      await handle.close();
    }
    const aside = await keepAside(target);
    await putInPlace(temporary, target).catch(async (error: unknown) => {
      // Without its name, the song would count as deleted.
      if (!(await exists(target))) await rename(aside, target);
      throw error;
    });
  } finally {
    await rm(temporary, { force: true });
  }
}

async function keepAside(path: Buffer): Promise<Buffer> {
  let aside = withEnding(path, '.damaged');
  for (let number = 2; await exists(aside); number++) aside = withEnding(path, `.damaged-${number}`);
  // With a link, the song's name is never missing. FAT disks and some network drives have no links.
  await link(path, aside).catch(() => rename(path, aside));
  return aside;
}
