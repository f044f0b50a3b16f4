// Tells whether a backup disk would survive the failure of the disks that hold this computer's music.
import type { PeerId } from '../../lib/ids.ts';
import type { Disk } from '../../storage/disks/disk.ts';
import { opaque } from '../copies/protection/layout-register.ts';
import { isProtected, type Layout } from '../copies/protection/rule.ts';
import type { ConnectedDisk } from './connected-disk.ts';
import type { KnownDisks } from './known-disks.ts';

export type Separation = 'separate' | 'same' | 'unknown';

export interface SeparationOptions {
  readonly self: PeerId;
  readonly known: Pick<KnownDisks, 'here'>;
  readonly places: { readonly measured: Layout | undefined };
}

/** A person's confirmation that the disk is separate only counts where the system can't tell, and only for the music
 *  folders that existed when it was given. */
export function separationOf(
  { id, connection: { drive } }: Pick<ConnectedDisk, 'id' | 'connection'>,
  { self, known, places: { measured } }: SeparationOptions,
): { readonly drive: Disk; readonly separation: Separation } {
  if (!measured?.music.length) return { drive, separation: 'separate' };
  // The disk is separate if a copy on it would protect a song whose original is on this computer.
  const view = { layoutOf: () => opaque({ ...measured, spares: drive }), includes: () => true };
  if (isProtected({ owners: [self], copiers: [self] }, view)) return { drive, separation: 'separate' };
  const isSame = ({ ids, volume }: Disk): boolean =>
    ids.some((each) => drive.ids.includes(each)) || (Boolean(volume) && volume === drive.volume);
  if (measured.music.some(isSame)) return { drive, separation: 'same' };
  const confirmed = known.here(id)?.separateFrom.split('\0') ?? [];
  return measured.folders?.every((folder) => confirmed.includes(folder))
    ? { drive: { ...drive, isSeparate: true }, separation: 'separate' }
    : { drive, separation: 'unknown' };
}
