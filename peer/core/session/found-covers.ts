// Opens the search for missing covers, and the cache of their pictures.
import { join } from 'node:path';
import { storeOf } from '../../../lib/crypto/network-key.ts';
import { FOUND_COVERS_STORED_BYTES } from '../../../lib/limits.ts';
import { ThumbnailStore } from '../../../storage/cache/thumbnail-store.ts';
import type { PictureDecoder } from '../../library/picture-decoder.ts';
import { CoverSearch } from '../../lookup/covers/cover-search.ts';
import { FoundPictures } from '../../lookup/covers/found-pictures.ts';
import type { LookupParts } from './lookup.ts';
import type { MemberParts } from './members.ts';
import type { SessionContext } from './stores.ts';
import type { Views } from './views.ts';

export function openFoundCovers(
  context: SessionContext & MemberParts & Views & LookupParts,
  decoder: PictureDecoder,
): FoundPictures {
  const { lookup: client, clock, machine, members, neighbours, catalog, shownCovers, shutdown, trouble } = context;

  const store = new ThumbnailStore(join(machine.caches.data, 'found-covers'), FOUND_COVERS_STORED_BYTES);
  const misses = new ThumbnailStore(join(machine.caches.data, 'cover-misses'));
  shutdown.add(() => Promise.all([store.close(), misses.close()]));

  // Pictures from one network's computers must never show in another network.
  const nameOf = (cover: string): string => `${storeOf(context.network)}-${cover}`;
  const pictures = new FoundPictures({
    client,
    clock,
    decoder,
    store: { read: (cover) => store.read(nameOf(cover)), keep: (cover, picture) => store.keep(nameOf(cover), picture) },
    links: () => [...members.online()].flatMap((peer) => neighbours.paths.chunkLink(peer) ?? []),
    sourceOf: (cover) => shownCovers.sourceOf(cover),
  });

  const search = new CoverSearch({ ...context, client, pictures, misses, onError: trouble('cannot look up a cover') });
  client.onChange(() => search.changed());
  catalog.onChange(() => client.isBackgroundComputer && search.changed());
  return pictures;
}
