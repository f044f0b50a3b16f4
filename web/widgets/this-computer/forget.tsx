// Forgetting an offline computer, after showing what goes with it.
import type { VNode } from 'preact';
import { apiHere } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { closeSheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { replacement, thisComputer as words } from '../../locales/later-texts.ts';

async function askToForget(peer: string, name: string): Promise<void> {
  const { vanishing } = await apiHere('GET /api/safe', { query: { peer } });
  const lost = vanishing?.lost ?? vanishing;
  const resetsPasswords = (await apiHere('GET /api/users')).some(({ resetsOn }) => resetsOn === peer);
  const own = (await apiHere('GET /api/status')).peer;
  const successor = resetsPasswords && session.value?.user?.rank === 'owner' && !own.leaving ? own.id : undefined;
  askToConfirm({
    title: words.forget(name),
    text: lost?.total ? replacement.acceptMissing(lost.total) : words.nothingLost,
    items: lost?.songs.map(({ title, artist }) => `${title} · ${artist}`),
    action: words.forget(name),
    act: () => apiHere('POST /api/forget', { body: { peer, successor } }),
    children: (
      <>
        {resetsPasswords && <p>{successor ? replacement.resets(own.name, name) : words.resetsLost(name)}</p>}
        <p>
          {words.copiesStay}{' '}
          <a href="/restore#computers" onClick={closeSheet}>
            {words.restoreFirst}
          </a>
        </p>
      </>
    ),
  });
}

export function OfflineComputers(): VNode {
  const all = useQuery('GET /api/computers', {}, ['members', 'catalog']).value.value ?? [];
  const unreachable = new Set(status.value?.unreachable?.map(({ id }) => id));
  const offline = all.filter(({ id, online, forgotten }) => !online && !forgotten && !unreachable.has(id));
  return (
    <div class="line wrap">
      {offline.map(({ id, name }) => (
        <Button key={id} onClick={() => void askToForget(id, name || id.slice(0, 8)).catch(showError)}>
          {words.forget(name || id.slice(0, 8))}
        </Button>
      ))}
    </div>
  );
}
