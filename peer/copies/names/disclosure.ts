// Decides which of a copy's stored names a computer gets when it asks for them, or restores from its own copy.
//
// The names are the paths that the file has in its owners' music folders. An original is "in place" if a computer other
// than the asker has it, can read it, and is online and not leaving.
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { FileName } from '../../../storage/cache/file-name.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import { isFile } from '../../../storage/library/song-view.ts';
import type { CopiedFile } from './messages.ts';

interface Context {
  readonly asker: PeerId;
  readonly isOpenHouse: boolean;
  readonly catalog: Pick<Catalog, 'complete' | 'holdingsOf' | 'leaves' | 'library'>;
  readonly isOnline: (peer: PeerId) => boolean;
}

/** A computer only gets its own names, and those of originals that may need restoring. In a private house, one with a
 *  copy gets them all. That would be no barrier in an open house, where a visitor's computer makes copies too.
 *  @throws PeerError EXISTS if every original is in its place, so that a restore doesn't silently use other names */
export async function namesToDisclose(
  names: readonly FileName[],
  { payload, file }: CopiedFile,
  { asker, isOpenHouse, catalog, isOnline }: Context,
): Promise<readonly FileName[]> {
  if (names.length === 0) return names;

  await catalog.complete();
  const { holders } = await catalog.library();
  const hasCopy = holders.copiesOf(payload).some(({ peer, files }) => peer === asker && files.includes(file));
  if (hasCopy && !isOpenHouse) return names;

  const [song] = holders.audiosOf(payload);
  if (song === undefined) return names.filter(({ computer }) => computer === asker);

  const originals = (await catalog.holdingsOf(song)).filter(isFile);
  const inPlace = originals.filter(
    ({ origin, description }) =>
      origin !== asker && isOnline(origin) && !catalog.leaves(origin) && !holders.unreadable.has(origin, description),
  );
  const disclosed = names.filter(
    ({ computer }) => !inPlace.some(({ origin, description }) => origin === computer && description.file === file),
  );

  if (disclosed.length > 0 || inPlace.length < originals.length) return disclosed;
  throw new PeerError('EXISTS', 'the original is still in its place');
}
