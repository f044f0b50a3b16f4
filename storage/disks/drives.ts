// Lists where disks and shares are mounted, apart from the system's own. It touches none of them.
import { entriesOf } from '../gate/entries.ts';
import { readMounts } from './linux.ts';

export type ListDrives = () => Promise<readonly string[]>;

const SYSTEM_FOLDER = /^\/(?:$|(?:home|tmp|var)$|(?:boot|dev|efi|etc|nix|proc|snap|sys|usr|run(?!\/media\/))(?:\/|$))/;
const SERVICE_FOLDER = /^\/var\/(?:cache|lib|log|snap)(?:\/|$)/;
const NOT_A_DISK = /^(?:autofs|nsfs|overlay|squashfs|iso9660)$/;

/** On Windows these are all drive letters, whether or not they are in use. */
export const systemDrives: ListDrives = async () => {
  if (process.platform === 'win32') return [...'DEFGHIJKLMNOPQRSTUVWXYZ'].map((letter) => `${letter}:\\`);
  if (process.platform === 'darwin') {
    // The system disk is a link in /Volumes, so keeping only the directories leaves it out.
    const volumes = await entriesOf('/Volumes');
    return volumes.flatMap((one) => (one.isDirectory() && !one.name.startsWith('.') ? `/Volumes/${one.name}` : []));
  }
  const folders = (await readMounts('/')).flatMap(({ folder, type }) => (NOT_A_DISK.test(type) ? [] : folder));
  // A container's data folder is a mount too.
  const data = process.env['SPOTIFY_PEER_CONTAINER'] && process.env['SPOTIFY_PEER_DATA'];
  return [...new Set(folders)].filter(
    (folder) => folder !== data && !SYSTEM_FOLDER.test(folder) && !SERVICE_FOLDER.test(folder),
  );
};

/** The simulated computers of the demo and the tests must not find the real computer's backups. */
export const drivesToSearch: ListDrives = async () =>
  process.env['SPOTIFY_PEER_SIMULATED_COMPUTER'] ? [] : systemDrives();
