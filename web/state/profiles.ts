// Keeps the list of profiles current, so that a page follows a rename that was made anywhere.
import { effect } from '@preact/signals';
import { api } from '../api/client.ts';
import { changes } from '../api/live.ts';
import { oneAtATime } from '../api/one-at-a-time.ts';
import { hasAccess, openSession, session, setProfiles } from '../api/session.ts';

export async function refreshProfiles(): Promise<void> {
  const profiles = await api('GET /api/profiles');
  // The name in this page's session may have passed to someone who took it at the same time.
  if (profiles.some(({ wanted }) => wanted !== undefined && wanted === session.peek()?.user?.name)) await openSession();
  setProfiles(profiles);
}

export function followProfiles(): void {
  const refresh = oneAtATime(refreshProfiles);
  effect(() => {
    void [changes.profiles.value, changes.accounts.value];
    if (hasAccess.value) refresh();
  });
}
