// Puts good bytes in the place of a damaged music file, which stays beside it as `NAME.damaged`. Nothing is touched
// until all of the good bytes are on the disk.
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { exists, syncName } from './durable.ts';
import { link, open, realpath, rename, renameAtOnce, rm, stat } from '../gate/fs.ts';

/** The owner's write permission. Windows can't sync a read-only file, so a read-only song only loses it at the end. */
const WRITABLE = 0o200;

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
      await handle.chmod(mode | WRITABLE).catch(() => undefined);
      await handle.utimes(new Date(), new Date(mtimeMs)).catch(() => undefined);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await swap(temporary, target);
    await syncName(target);
    if ((mode & WRITABLE) === 0) await setMode(target, mode).catch(() => undefined);
  } finally {
    await rm(temporary, { force: true });
  }
}

async function setMode(path: Buffer, mode: number): Promise<void> {
  const file = await open(path, 'r+');
  await file.chmod(mode).finally(() => file.close());
}

const succeeds = (call: Promise<void>): Promise<boolean> => call.then(() => true).catch(() => false);

async function swap(good: Buffer, path: Buffer): Promise<void> {
  let aside = withEnding(path, '.damaged');
  for (let number = 2; await exists(aside); number++) aside = withEnding(path, `.damaged-${number}`);
  // With a link, the song's name is never missing. FAT disks and some network drives have no links.
  const isLinked = await succeeds(link(path, aside));
  if (isLinked && (await succeeds(renameAtOnce(good, path)))) return;
  // Windows can't replace a file that is open, but it can rename one.
  const moved = isLinked ? withEnding(aside, '-old') : aside;
  try {
    await rename(path, moved);
    await rename(good, path);
  } catch (error) {
    // Without its name, the song would count as deleted.
    if (!(await exists(path))) await rename(moved, path);
    if (isLinked) await rm(aside);
    throw error;
  }
  if (isLinked) await rm(moved);
}
