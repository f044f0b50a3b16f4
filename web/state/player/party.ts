// The state of the party. Its queue plays like any other, but votes decide the order, so songs are added here.
import { computed, effect, signal } from '@preact/signals';
import type { PartyJson } from '../../../lib/api/party.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { afterPlayingChanges, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, profile } from '../../api/session.ts';
import { showToast, showError } from '../../components/toast.tsx';
import { queueSync } from './moves.ts';
import { isSame, isSameName, shown } from './shared-queue.ts';
import { party as words } from '../../locales/texts.ts';
import { currentAddress } from '../../storage/address.ts';

const NONE: PartyJson = {
  queue: null,
  playing: null,
  isPaused: false,
  startedBy: null,
  songs: [],
  people: [],
  guests: [],
  link: null,
  you: null,
};
export const party = signal<PartyJson>(NONE);

/** An open network needs no key, so its invitations end in this instead. */
export const OPEN_INVITATION = 'guest';
/** Whether the page was opened with such an invitation. It then shows only the party. */
export const isInvited = currentAddress().pathname === '/party' && location.hash === `#${OPEN_INVITATION}`;

export const refreshParty = oneAtATime(async () => {
  const before = party.peek().queue;
  party.value = await api('GET /api/party');
  if (party.value.queue === null && hasJoined.peek() && !isInvited) showToast(words.ended);
  if (party.value.queue === null) hasJoined.value = false;
  // When the party ends, the page returns to its own queue, so that adding a song doesn't start another party.
  if (before && party.value.queue === null && isSame(before, shown.peek())) {
    queueSync.showOwn();
    // The list of queues may have arrived first, and then nothing else would fetch this one.
    await queueSync.fetchShown(false);
  }
});

effect(() => {
  void [afterPlayingChanges.value, reconnections.value, profile.value];
  if (hasAccess.value) refreshParty();
});

/** True if the player shows the party's queue. */
export const isAtParty = computed(
  () => isConnected.value && party.value.queue !== null && isSame(party.value.queue, shown.value),
);

/** Whether the listener has opened the page of the party that is running. */
export const hasJoined = signal(false);

/** Whether the songs that the listener picks may be meant for the party. */
export const isInParty = (): boolean =>
  isConnected.peek() &&
  party.peek().queue !== null &&
  (hasJoined.peek() || isAtParty.peek() || party.peek().people.some((name) => isSameName(name, profile.peek())));

const idsOf = (songs: readonly SongJson[]): string[] => songs.map(({ id }) => id);

export async function addToParty(songs: readonly SongJson[]): Promise<void> {
  await api('POST /api/party/songs', { body: { profile: profile.peek(), songs: idsOf(songs) } });
  refreshParty();
  showToast(words.isAdded(songs.length));
}

export const removeFromParty = (songs: readonly string[]): Promise<unknown> =>
  api('POST /api/party/remove', { body: { profile: profile.peek(), songs } });

/** Turns an edit of the party's queue into requests and removals. */
export function changeParty(before: readonly SongJson[], wanted: readonly SongJson[]): void {
  const [old, now] = [before, wanted].map((songs) => new Set(idsOf(songs))) as [Set<string>, Set<string>];
  const added = wanted.filter(({ id }) => !old.has(id));
  // Someone who clears the queue or starts a radio doesn't mean to remove everyone's requests.
  const removed = wanted.length === 0 && before.length > 1 ? [] : idsOf(before).filter((id) => !now.has(id));
  const work = [
    ...(added.length > 0 ? [addToParty(added)] : []),
    ...(removed.length > 0 ? [removeFromParty(removed)] : []),
  ];
  if (work.length === 0) showToast(words.votesDecide);
  Promise.all(work).catch(showError);
}
