// Finds the drives behind a path on Linux, through partitions, device-mapper, RAID and disk images.
import { basename, dirname, join } from 'node:path';
import { readdir, readFile, realpath } from '../gate/fs.ts';
import { type Disk, UNKNOWN_DISK } from './disk.ts';
import { hostOf, shareOn } from './file-server.ts';

/** Shares whose source names their server, and those whose source doesn't. */
const NAMED_SHARES = /^(nfs4?|cifs|smb3|fuse\.sshfs)$/;
const OTHER_SHARES = /^(afs|ceph|davfs|fuse\.(rclone|s3fs|glusterfs|gvfsd-fuse|kio-fuse))$/;
/** A file system may be mounted over the folder that holds its own image, which would be followed forever. */
const LAYERS_MAX = 8;

interface Mount {
  readonly device: string;
  readonly folder: string;
  readonly type: string;
  readonly source: string;
  readonly options: string;
}

const unescaped = (field: string): string =>
  field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

const textOf = async (path: string): Promise<string> => (await readFile(path, 'utf8').catch(() => '')).trim();

/** @param root the folder that contains /proc, /sys and /dev */
export async function readMounts(root: string): Promise<Mount[]> {
  const lines = (await textOf(join(root, 'proc/self/mountinfo'))).split('\n').filter(Boolean);
  return lines.map((line) => {
    const [before = [], after = []] = line.split(' - ').map((half) => half.split(' ').map(unescaped));
    const [type = '', source = '', options = ''] = after;
    return { device: before[2] ?? '', folder: before[4] ?? '', type, source, options };
  });
}

/** @param path without symbolic links @returns drives by their names on this computer */
export async function linuxDiskOf(path: string, root: string, layers = 0): Promise<Disk> {
  const mount = (await readMounts(root))
    .filter(({ folder }) => folder === '/' || `${path}/`.startsWith(`${folder}/`))
    .sort((a, b) => a.folder.length - b.folder.length)
    .at(-1);
  if (!mount || layers > LAYERS_MAX) return UNKNOWN_DISK;

  const { device, type, source, options } = mount;
  if (NAMED_SHARES.test(type)) return shareOn(/(?:^|,)addr=([^,]+)/.exec(options)?.[1] ?? hostOf(source));
  if (OTHER_SHARES.test(type) || /^https?:/.test(source)) return shareOn(undefined);
  if (type === 'zfs') return { ids: [`pool ${source.split('/')[0]}`], isShare: false };
  if (type === 'tmpfs') return { ids: [`memory ${device}`], isShare: false };
  if (type === 'ecryptfs') return linuxDiskOf(source, root, layers + 1);

  // Btrfs reports a made-up device number, so its source is looked up instead.
  const block = await realpath(join(root, 'sys/dev/block', device))
    .catch(() => blockOf(source, root))
    .catch(() => undefined);
  return block === undefined ? UNKNOWN_DISK : drivesBehind(block, root, layers);
}

async function blockOf(source: string, root: string): Promise<string | undefined> {
  if (!source.startsWith('/dev/')) return undefined;
  const blocks = join(root, 'sys/class/block');

  // A container lacks the links /dev/mapper/NAME and /dev/GROUP/VOLUME. LVM doubles the hyphens within the latter two.
  const [, , group = '', volume = ''] = source.split('/');
  const mapped = group === 'mapper' ? volume : [group, volume].map((part) => part.replaceAll('-', '--')).join('-');
  for (const name of volume ? await readdir(blocks) : [])
    if ((await textOf(join(blocks, name, 'dm/name'))) === mapped) return realpath(join(blocks, name));

  return realpath(join(blocks, basename(await realpath(join(root, source)).catch(() => source))));
}

async function drivesBehind(block: string, root: string, layers: number): Promise<Disk> {
  if (await textOf(join(block, 'partition'))) return drivesBehind(dirname(block), root, layers);

  const image = await textOf(join(block, 'loop/backing_file'));
  if (image) return linuxDiskOf(image, root, layers + 1);

  const names = await readdir(join(block, 'slaves')).catch(() => []);
  if (names.length === 0) return { ids: [basename(block)], isShare: false };
  const parts = await Promise.all(
    names.map(async (name) => drivesBehind(await realpath(join(block, 'slaves', name)), root, layers)),
  );
  return { ids: parts.flatMap(({ ids }) => ids), isShare: parts.some(({ isShare }) => isShare) };
}
