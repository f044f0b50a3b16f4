// Finds the data that early releases left under a former key when this house closed its network. They drew a new
// network id then, and did not record the change.
import { openNetwork, storeOf } from '../../../lib/crypto/network-key.ts';
import type { Move } from '../../../storage/cache/network-cache.ts';
import { type FormerNetworks, type FormerState, intersects } from '../networks/former.ts';
import type { Settings } from '../settings/settings.ts';

/** Saves what it finds as moves, which the next session carries out. The setting `lookedBack` makes this run once. */
export async function migrateFormerKeys(settings: Settings, former: FormerNetworks): Promise<void> {
  if (settings.lookedBack) return;

  const { network: last } = settings;
  const keys = last && { here: storeOf(last), open: storeOf(openNetwork(last.name)) };
  await settings.addMoves(keys ? await leftUnderFormerKeys(former, keys) : [], { lookedBack: true });
}

/** The computers that wrote in a state decide whether it belongs here:
 *
 *  - An open network's state belongs here if nobody else has written here yet, or if another computer wrote in both.
 *  - Another closed network's state may be that of friends. So it belongs here only if all computers that wrote there
 *    write here too.
 *  - Nothing moves into an open network by itself.
 *
 *  @param open hash of the open key of this name */
export async function leftUnderFormerKeys(
  former: FormerNetworks,
  { here, open }: { readonly here: string; readonly open: string },
): Promise<readonly Move[]> {
  if (here === open) return [];

  const { others } = await former.inspect(here);
  const isOurs = (state: FormerState): boolean =>
    state.key === open
      ? others.size === 0 || intersects(state.others, others)
      : state.others.size > 0 && state.others.isSubsetOf(others);
  return (await former.all({ except: [here] })).filter(isOurs).map(({ key }) => ({ from: key, to: here }));
}
