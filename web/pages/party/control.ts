// The permission to control the party, and the party's queue.
import { computed } from '@preact/signals';
import { hasAccess, hasName, isGuest, profile, profiles, session } from '../../api/session.ts';
import { isInvited, party } from '../../state/player/party.ts';
import { isSame, isSameName, queues } from '../../state/player/shared-queue.ts';

/** In an open house, a guest can also open the whole app, and is only known by name. */
function isPartyGuest(): boolean {
  const { guests, startedBy } = party.value;
  if (!session.value?.open || session.value.owner || !hasName.value || startedBy === null) return false;
  const isMe = ({ name }: { readonly name: string }): boolean => isSameName(name, profile.value);
  // A guest who was removed is no longer listed, but is still unknown to the house.
  return guests.some(isMe) || ![startedBy, ...profiles.value].some(isMe);
}

/** True if this person may begin a party, end it, and take songs out. */
export const mayChange = computed(() => hasAccess.value && !isGuest.value && !isInvited && !isPartyGuest());

/** The party's queue, once this page has loaded it. Guests without an account never get it. */
export const partyQueue = computed(() => {
  const owner = party.value.queue;
  return owner === null ? undefined : queues.value.find((one) => isSame(one, owner));
});
