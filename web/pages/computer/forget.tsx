// Forgetting an offline computer, after showing what goes with it.
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { shownName } from '../../api/computer-names.ts';
import { apiHere } from '../../api/client.ts';
import { isAtOwnAddress } from '../../api/machines.ts';
import { houseComputers } from '../../state/house-computers.ts';
import { isGuest, session } from '../../api/session.ts';
import type { Computer } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { redirect } from '../../components/navigate.ts';
import { closeSheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { replacement, thisComputer as words } from '../../locales/later-texts.ts';
import { sectionAddress } from '../../state/settings-sections.ts';

type Named = Pick<Computer, 'id' | 'name'>;

async function askToForget(peer: string, name: string): Promise<void> {
  const { vanishing } = await apiHere('GET /api/safe', { query: { peer } });
  const lost = vanishing?.lost ?? vanishing;
  const resetsPasswords = (await apiHere('GET /api/users')).some(({ resetsOn }) => resetsOn === peer);
  const alarms = (await apiHere('GET /api/computers')).find(({ id }) => id === peer)?.alarms ?? 0;
  const own = (await apiHere('GET /api/status')).peer;
  const successor = resetsPasswords && session.value?.user?.rank === 'owner' && !own.leaving ? own.id : undefined;
  askToConfirm({
    title: words.forget(name),
    text: lost?.total ? replacement.acceptMissing(lost.total) : words.nothingLost,
    items: lost?.songs.map(({ title, artist }) => `${title} · ${artist}`),
    action: words.forget(name),
    act: () => apiHere('POST /api/forget', { body: { peer, successor } }).then(() => redirect('/house')),
    children: (
      <>
        {vanishing?.scanning === null && <p>{words.notCounted(name)}</p>}
        {alarms > 0 && <p>{words.alarmsOff(alarms)}</p>}
        {resetsPasswords && <p>{successor ? replacement.resets(shownName(own), name) : words.resetsLost(name)}</p>}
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

/** A browser without the login is led to its explanation. */
export function Forget({ id, name }: Named): VNode | null {
  if (isGuest.value || !isAtOwnAddress.value) return null;
  return (
    <section>
      <p class="soft">{words.forgetMore}</p>
      {session.value?.machine ? (
        <Button onClick={() => void askToForget(id, name).catch(showError)}>{words.forget(name)}</Button>
      ) : (
        <a class="button" href={sectionAddress('logins')}>
          {words.forget(name)}
        </a>
      )}
    </section>
  );
}

/** Leaves the page of a forgotten computer for House, since the tab's history or a bookmark may still lead there. */
export function NotFound({ id }: Pick<Computer, 'id'>): VNode | null {
  const { value: computers, error } = useQuery('GET /api/computers', {}, ['members', 'catalog']).value;
  const isForgotten = computers?.some((one) => one.id === id && one.forgotten);
  useEffect(() => void (isForgotten && redirect('/house')), [isForgotten]);
  if (isForgotten || !(computers ?? error)) return null;
  return <EmptyState isPage title={words.unknown} text={words.unknownMore} />;
}

/** The offline computers that have no window in House, such as one that this computer never met. */
export function useAbsentComputers(): readonly Named[] | undefined {
  return useQuery('GET /api/computers', {}, ['members', 'catalog'])
    .value.value?.filter(
      ({ id, online, forgotten }) =>
        !online && !forgotten && !houseComputers.value.some((computer) => computer.id === id),
    )
    .map(({ id, name }) => ({ id, name: shownName({ id, name }) }));
}

export function AbsentComputers(): VNode | null {
  const absent = useAbsentComputers();
  if (!absent?.length) return null;
  return (
    <CollapsedSection id="former" title={words.former}>
      {absent.map(({ id, name }) => (
        <p key={id} dir="auto">
          <a href={`/house/computers/${id}`}>{name}</a>
        </p>
      ))}
    </CollapsedSection>
  );
}
