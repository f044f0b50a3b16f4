// The register in which a computer says which disks it uses. It is below `holding/`, which older releases don't log.
//
//     holding/computer/disks   [wall ms, disk of its spares, [disk of a music folder, …], [id of an address, …]]
//     disk                     [is a share, [id, …], true if a person confirmed that it is separate]
//
// An id is 8 characters of a hash. The register is written once the library has songs, and renewed daily.
import { createHash } from 'node:crypto';
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { DISK_LAYOUT_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Disk } from '../../../storage/disks/disk.ts';
import type { Layout } from './rule.ts';

export const LAYOUT_KEY = 'holding/computer/disks';
const ID_CHARACTERS = 8;
const check = checker('BAD_OPERATION');

export interface DatedLayout {
  readonly layout: Layout;
  readonly atMs: WallClock;
}

const hashed = (ids: readonly string[]): string[] =>
  [...new Set(ids)]
    .slice(0, DISK_LAYOUT_MAX.ids)
    .map((id) => createHash('sha256').update(id).digest('base64url').slice(0, ID_CHARACTERS))
    .sort();

/** A disk with too many ids to list becomes unknown, because any that were left out would look independent. */
export const opaqueDisk = ({ ids, isShare, isSeparate }: Disk): Disk => ({
  ids: new Set(ids).size > DISK_LAYOUT_MAX.ids ? [] : hashed(ids),
  isShare,
  ...(isSeparate && { isSeparate }),
});

/** Replaces names with hashes. Music disks of one kind are merged, since an original may be on any of them. */
export function opaque({ music, spares, addresses }: Layout): Layout {
  const kinds = new Map<string, Disk>();
  for (const { ids, isShare } of music) {
    const kind = `${isShare} ${ids.length > 0}`;
    kinds.set(kind, { ids: [...(kinds.get(kind)?.ids ?? []), ...ids], isShare });
  }
  return { music: [...kinds.values()].map(opaqueDisk), spares: opaqueDisk(spares), addresses: hashed(addresses) };
}

export const diskTuple = ({ isShare, ids, isSeparate }: Disk): unknown => [isShare, ids, ...(isSeparate ? [true] : [])];

export const encodeLayout = ({ layout: { spares, music, addresses }, atMs }: DatedLayout): Value =>
  encode([Math.round(atMs), diskTuple(spares), music.map(diskTuple), addresses]);

const parseIds = (list: unknown): string[] =>
  check
    .list(list)
    .slice(0, DISK_LAYOUT_MAX.ids)
    .map((id) => check.text(id, ID_CHARACTERS));

export function parseDisk(tuple: unknown): Disk {
  const [isShare, ids, isSeparate] = check.list(tuple, 2);
  return { ids: parseIds(ids), isShare: isShare === true, ...(isSeparate === true && { isSeparate }) };
}

/** @throws PeerError BAD_OPERATION */
export function decodeLayout(value: Value): DatedLayout {
  const [atMs, spares, disks, addresses] = decodeTuple(value, 4);
  const music = check.list(disks).slice(0, DISK_LAYOUT_MAX.disks).map(parseDisk);
  return { atMs: check.count(atMs), layout: { music, spares: parseDisk(spares), addresses: parseIds(addresses) } };
}
