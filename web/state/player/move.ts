// Moves this page to another computer's address. A browser keeps its name, login and queue separately for each address,
// so they are passed along.
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { api } from '../../api/client.ts';
import { setProfile, waitForAccess, hasName, profile, session } from '../../api/session.ts';
import { device, playerTabChosen } from '../../api/this-device.ts';
import { reportPosition, queueSync } from './moves.ts';
import { current } from './now.ts';
import { transferPlayback } from './player.ts';
import { playsHere, shown } from './shared-queue.ts';
import { currentAddress, replaceAddress } from '../../storage/address.ts';

function pageAddress(): string {
  const { pathname, search } = currentAddress();
  return pathname + search;
}

/** @param url of the computer that is answering this page's requests */
export async function moveTo(url: string): Promise<void> {
  const isLoggedIn = session.peek()?.user != null;
  const path = isLoggedIn
    ? (await api('POST /api/login-link/own', { query: { sameBrowser: true } })).url
    : pageAddress();
  const passed = new URLSearchParams();
  if (!isLoggedIn && hasName.peek()) passed.set('listener', profile.peek());
  if (current.peek() && playsHere.peek()) {
    reportPosition();
    passed.set('queue', shown.peek().id);
    passed.set('of', shown.peek().person);
  }
  location.assign(`${url}${path}#${passed}`);
}

/** Takes over what `moveTo`, or a link to this computer's settings, put in the address. */
export async function arriveFromMove(): Promise<void> {
  const passed = new URLSearchParams(location.hash.slice(1));
  const [name, id, person] = ['listener', 'queue', 'of'].map((key) => passed.get(key));
  if (!name && !id) return;

  const section = passed.get('section');
  replaceAddress(pageAddress() + (section ? `#${section}` : ''));
  if (name) setProfile(name.slice(0, PROFILE_CHARACTERS_MAX));
  if (!id || !person) return;
  await Promise.all([waitForAccess(), playerTabChosen]);
  await queueSync.control(await api('GET /api/queues/:person/:id', { params: { person, id } }));
  transferPlayback([device]);
}
