// Tells a playlist's maker, once in each browser, that someone else has deleted it.
import { effect } from '@preact/signals';
import { api } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, isGuest, permanentName } from '../../api/session.ts';
import { store, storedJson } from '../../api/stored.ts';
import { queueToast } from '../../components/toast.tsx';
import { notices as words } from '../../locales/later-texts.ts';
import { isMine } from '../../state/playlists/your-library.ts';

const report = oneAtATime(async () => {
  if (document.hidden || !hasAccess.peek() || isGuest.peek()) return;
  const deleted = (await api('GET /api/playlists/deleted')).filter(isMine);
  const key = `reported-deletions/${permanentName.peek()}`;
  const reported = new Set(storedJson<string[]>(key));
  const namesByPerson = new Map<string, string[]>();
  for (const { id, name, deletedBy } of deleted) {
    if (reported.has(id) || deletedBy === null || isMine({ owner: deletedBy })) continue;
    namesByPerson.set(deletedBy, [...(namesByPerson.get(deletedBy) ?? []), name]);
  }
  if (namesByPerson.size > 0) store(key, JSON.stringify(deleted.map(({ id }) => id)));
  for (const [person, names] of namesByPerson) queueToast(words.deletedPlaylists(person, names));
});

effect(() => {
  void [changes.playlists.value, permanentName.value, hasAccess.value];
  report();
});
document.addEventListener('visibilitychange', () => report());
