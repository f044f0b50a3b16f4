// A listing on its way between threads. V8 copies a few arrays many times faster than an object for each file.
import type { Listing, SeenFile } from './folder.ts';

/** What all files of a folder have in common. */
type Common = Pick<SeenFile, 'companionStamp' | 'disk' | 'sheetStamp'>;

export type PackedListing = readonly [
  /** Without its empty lists. */
  rest: Partial<Listing>,
  common: Common,
  paths: readonly string[],
  numbers: readonly number[],
];

/** In the order of the request, which it may not exhaust. Undefined stands for a folder that couldn't be listed. */
export type ListReply = readonly (PackedListing | undefined)[];

const NUMBERS_PER_FILE = 7;

const EMPTY: Listing = {
  files: [],
  folders: [],
  artistFiles: [],
  unscanned: [],
  playlists: [],
  loneSheets: [],
  deadLinks: [],
  unreadable: [],
  leftOut: [],
  exclusion: undefined,
  ignoreFiles: [],
  hidden: [],
};

export function packListing(listing: Listing): PackedListing {
  const rest: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(listing))
    if (name !== 'files' && value && value.length !== 0) rest[name] = value;

  const { files } = listing;
  const { disk = '', companionStamp, sheetStamp } = files[0] ?? {};
  const common = {
    disk,
    ...(companionStamp !== undefined && { companionStamp }),
    ...(sheetStamp !== undefined && { sheetStamp }),
  };

  const numbers: number[] = [];
  for (const file of files)
    numbers.push(
      file.sizeBytes,
      file.mtimeMs,
      file.ctimeMs,
      file.inode,
      file.device,
      Number(file.isPlaceholder),
      Number(file.isOnOtherDisk),
    );
  return [rest, common, files.map(({ path }) => path), numbers];
}

export function unpackListing([rest, common, paths, numbers]: PackedListing): Listing {
  const files = paths.map((path, i): SeenFile => {
    const at = i * NUMBERS_PER_FILE;
    return {
      path,
      sizeBytes: numbers[at]!,
      mtimeMs: numbers[at + 1]!,
      ctimeMs: numbers[at + 2]!,
      inode: numbers[at + 3]!,
      device: numbers[at + 4]!,
      isPlaceholder: numbers[at + 5] === 1,
      isOnOtherDisk: numbers[at + 6] === 1,
      ...common,
    };
  });
  return { ...EMPTY, ...rest, files };
}
