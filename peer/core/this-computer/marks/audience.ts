// The one rule for when shown folders become hidden again. Showing a folder is consent to one house as it was then, so
// that house is saved with the mark, and the mark only counts while it still matches. Nothing has to be written for a
// folder to become hidden, and so no crash can leave one shown.
import { storeOf } from '../../../../lib/crypto/network-key.ts';
import { forgetKey, forgottenAt } from '../../../../lib/protocol/forget.ts';
import type { Session } from '../../session/session.ts';
import type { Audience } from '../../settings/settings-format.ts';
import type { Settings } from '../../settings/settings.ts';

export async function audienceOf({ network, replica, store }: Session): Promise<Audience> {
  let forgotten = 0;
  for await (const operations of store.registers(forgetKey(replica.self)))
    forgotten = Math.max(forgotten, forgottenAt(operations));

  return { key: storeOf(network), ids: [...replica.networks].sort().join(), forgottenAt: forgotten };
}

/** Whether folders that were shown to `before` may be shown to `now`. A house may become private or get a new key, but
 *  must not be opened, left or merged with another, or have forgotten this computer since. */
export function isSameAudience(
  before: Audience,
  now: Audience,
  { isOpen, settings }: { readonly isOpen: boolean; readonly settings: Pick<Settings, 'areOneHouse'> },
): boolean {
  const hasSameKey = before.key === now.key || (!isOpen && settings.areOneHouse(before.key, now.key));
  // A new house has no id for its first seconds.
  const hasSameIds = before.ids === now.ids || before.ids === '';
  return hasSameKey && hasSameIds && now.forgottenAt <= before.forgottenAt;
}
