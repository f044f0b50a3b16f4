// Lets a browser tell its own network from another house's at the same address. The password for music apps derives from
// a network's id, so browsers get a hash of it.
import { PeerError } from '../../lib/errors.ts';
import { contentId } from '../../lib/ids.ts';
import type { Core } from '../core/core.ts';

export async function networkTagsOf(core: Core): Promise<string[]> {
  const { replica } = await core.session();
  return [...replica.networks, ...(await replica.formerIds.all())].map((id) => contentId('network tag', id));
}

/** @throws PeerError FORBIDDEN if a request is meant for another network */
export async function checkNetworkTag(core: Core, tag: string | undefined): Promise<void> {
  if (tag !== undefined && !(await networkTagsOf(core)).includes(tag))
    throw new PeerError('FORBIDDEN', 'this was meant for another house');
}
