// Prepares the stored app, the copy in the browser's storage that opens when no computer answers. It gets what it would
// otherwise ask a computer for: the listener, the network and its computers.
import { isConnected } from '../api/connection.ts';
import { machines, networkTags } from '../api/machines.ts';
import { NOBODY, resumeSession } from '../api/session.ts';
import { storedJson } from '../api/stored.ts';
import { allKnown } from '../state/downloads/owner.ts';
import { type Launch, LAUNCH_KEY, type Listener, type StoredPlayer } from '../storage/launch.ts';

/** Reconstructs the listener. A release 0.4 page that is still open after an upgrade stores the app without one. */
function listenerOf({ store, mayLike }: StoredPlayer, launch: Launch | undefined): Listener {
  const known = allKnown().find((one) => one.store === store);
  const name = known && known.person !== NOBODY ? known.person : null;
  const open = name === null || launch?.listener !== undefined;
  return {
    session: {
      open,
      owner: false,
      user: open ? null : { name, rank: mayLike ? 'member' : 'guest' },
      networkTags: known ? [known.networkTag] : [],
    },
    name,
    profiles: [],
  };
}

export function startAway(stored: StoredPlayer): void {
  const launch = storedJson<Launch>(LAUNCH_KEY);
  const listener = stored.listener ?? listenerOf(stored, launch);
  networkTags.value = listener.session.networkTags ?? [];
  const isSameNetwork = launch?.networkTags.some((tag) => networkTags.peek().includes(tag));
  // Without a token, another computer of a private network would stop the music to ask for a login.
  const others = launch && isSameNetwork && listener.session.open ? launch.computers : [];
  machines.value = [...new Set([location.origin, ...others])].map((url) => ({ name: new URL(url).hostname, url }));
  isConnected.value = false;
  resumeSession(listener);
}
