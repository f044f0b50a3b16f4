// Sends the "places" that were saved offline: positions in audiobooks and long recordings, and marks that they are
// finished. They are sent apart from the outbox's other reports, because a computer evaluates them together.
import { effect } from '@preact/signals';
import { PLACES_MAX } from '../../../lib/limits.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { changes, reconnections } from '../../api/live.ts';
import { offline } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import { queueOldBookmarks } from '../player/bookmarks.ts';
import { isAtHome, owner } from './owner.ts';
import { noteTrips, settleTrips } from './trips.ts';

async function send(): Promise<void> {
  const who = owner.peek();
  if (!who) return;

  queueOldBookmarks();
  if (who.outbox.places().length === 0 || !isConnected.peek() || !(await isAtHome(who))) return;

  const places = who.outbox.places().slice(0, PLACES_MAX);
  const body = { profile: profile.peek(), networkTag: who.networkTag, places, sentAt: Date.now() };
  await api('POST /api/bookmarks', { body });
  for (const place of places) who.outbox.removePlace(place);

  // A computer that already has newer places announces no change, so this makes the page fetch them.
  changes.ownBookmarks.value += 1;
}

function settleIfSent(): void {
  if (isConnected.peek() && owner.peek()?.outbox.places().length === 0) settleTrips().catch(console.warn);
}

let sending = Promise.resolve();
const sendInTurn = (): Promise<void> => (sending = sending.then(send).then(settleIfSent).catch(console.warn));

offline.noteTrips = noteTrips;
offline.places = {
  add: (place) => owner.peek()?.outbox.addPlace(place),
  send: () => sendInTurn().then(() => owner.peek()?.outbox.places().length === 0),
};

effect(() => {
  void [owner.value, reconnections.value];
  void sendInTurn();
});
