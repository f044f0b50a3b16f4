// The register in which a computer says which disks it uses. It is below `holding/`, so it isn't user data.
//
// Disk ids and addresses are stored as 8 characters of their hashes. The register is written once the library has
// songs, and renewed daily.
import { createHash } from 'node:crypto';
import { DISK_LAYOUT_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { Disk } from '../../../storage/disks/disk.ts';
import type { Layout } from './rule.ts';

export const LAYOUT_KEY = 'holding/computer/disks';
const ID_CHARACTERS = 8;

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

/** Replaces disk ids and addresses with hashes. Music disks of one kind (local or shared, identified or not) are
 *  merged, since an original may be on any of them. */
export function opaque({ music, spares, addresses }: Layout): Layout {
  const kinds = new Map<string, Disk>();
  for (const { ids, isShare } of music) {
    const kind = `${isShare} ${ids.length > 0}`;
    kinds.set(kind, { ids: [...(kinds.get(kind)?.ids ?? []), ...ids], isShare });
  }
  return { music: [...kinds.values()].map(opaqueDisk), spares: opaqueDisk(spares), addresses: hashed(addresses) };
}

/** A list whose items after the first `most` are ignored, even if they are damaged. */
const firstItems = <T>(item: codec.Codec<T>, most: number): codec.Codec<readonly T[]> => ({
  encode: (values) => values.map((value) => item.encode(value)),
  decode(wire) {
    const first = codec.check.list(wire).slice(0, most);
    return first.map((one) => item.decode(one));
  },
});

const idsField = firstItems(codec.text(ID_CHARACTERS), DISK_LAYOUT_MAX.ids);
const diskFields = { isShare: codec.flag, ids: idsField };
const PLAIN_DISK = codec.tuple(diskFields);
const SEPARATE_DISK = codec.tuple({ ...diskFields, isSeparate: codec.flag });

/** A disk only has `isSeparate` once a person has confirmed that, both in the register and when it is read. */
export const diskField: codec.Codec<Disk> = {
  encode: (disk) => (disk.isSeparate ? SEPARATE_DISK.encode({ ...disk, isSeparate: true }) : PLAIN_DISK.encode(disk)),
  decode(wire) {
    const { isSeparate, ...disk } = SEPARATE_DISK.decode(wire);
    return isSeparate ? { ...disk, isSeparate } : disk;
  },
};

const LAYOUT = defineValue({
  atMs: codec.count,
  spares: diskField,
  music: firstItems(diskField, DISK_LAYOUT_MAX.disks),
  addresses: idsField,
});

export const encodeLayout = ({ layout, atMs }: DatedLayout): Value =>
  LAYOUT.encode({ ...layout, atMs: Math.round(atMs) });

/** @throws PeerError BAD_OPERATION */
export function decodeLayout(value: Value): DatedLayout {
  const { atMs, ...layout } = LAYOUT.decode(value);
  return { atMs, layout };
}
