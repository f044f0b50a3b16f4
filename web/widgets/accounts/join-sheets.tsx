// Dialogs that move this computer and its music into another house.
import type { VNode } from 'preact';
import type { Problem } from '../../../lib/problems/kinds.ts';
import { apiHere } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { computerName, status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { closeSheet, openSheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { access, goPrivate, network as words, people } from '../../locales/later-texts.ts';
import { offerToBring } from './move-sheets.tsx';
import { change, changed, ChangeSheet } from './network-sheets.tsx';
import { enter, loginIn } from './person-sheets.tsx';

const CODE_CHARACTERS_MAX = 512;

async function joinHouse(body: { readonly code: string; readonly alone?: true }): Promise<void> {
  await change('join', { body });
  // This browser may have no rights in the new house.
  const isAsking = changed.value?.network.stayed && (await offerToBring().catch(() => false));
  if (!isAsking) closeSheet();
}

export const openJoinAlone = (id: string, computer: string): void =>
  openSheet(
    <ChangeSheet
      title={words.joinHouseOf(computer)}
      action={words.joinIt}
      onSend={() => joinHouse({ code: id, alone: true })}
    >
      <p>{words.joinMore(computerName())}</p>
    </ChangeSheet>,
  );

const JoinSheet = () => (
  <ChangeSheet title={words.join} action={words.joinIt} onSend={(code) => joinHouse({ code })}>
    <p>
      {words.joinMore(computerName())} {!session.value?.machine && words.joinLogin(computerName())}
    </p>
    <label class="setting-field">
      {words.joinCode}
      <span class="field">
        <input
          name="code"
          required
          autofocus
          maxLength={CODE_CHARACTERS_MAX}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
        />
      </span>
    </label>
  </ChangeSheet>
);

export const openJoinByCode = (): void => openSheet(<JoinSheet />);

type Nearby = Problem<'private-nearby'>['nearby'];

/** Joins a private house on this network with the login of one of its owners. */
function JoinNearbySheet({ nearby }: { readonly nearby: Nearby }): VNode {
  const own = status.value?.peer.name ?? location.hostname;
  const join = async (_: string, form: FormData): Promise<void> => {
    const { name, password } = loginIn(form);
    await change('join-nearby', { body: { peer: String(form.get('peer')), name, password } });
    const toast = await enter(name, password).then(
      () => goPrivate.added(own),
      () => goPrivate.addedSyncing(own),
    );
    closeSheet();
    showToast(toast);
  };
  const reasons = {
    FORBIDDEN: goPrivate.notOwner,
    NOT_FOUND: goPrivate.notFound,
    UNSUPPORTED: goPrivate.needsCode,
    BUSY: goPrivate.tooManyAttempts,
  };
  return (
    <ChangeSheet title={goPrivate.addTitle(own)} action={access.add(own)} onSend={join} reasons={reasons}>
      <p>{goPrivate.addAbout(own)}</p>
      <label class="setting-field">
        {goPrivate.computer}
        <select class="button" name="peer" required>
          {nearby.length > 1 && <option value="" />}
          {nearby.map(({ peer, name }) => (
            <option key={peer} value={peer}>
              {name}
            </option>
          ))}
        </select>
      </label>
      <label class="setting-field">
        {goPrivate.ownerName}
        <span class="field">
          <input name="name" required autofocus autocomplete="username" autocapitalize="none" spellcheck={false} />
        </span>
      </label>
      <label class="setting-field">
        {people.password}
        <span class="field">
          <input name="password" type="password" required autocomplete="current-password" />
        </span>
      </label>
      <Button onClick={openJoinByCode}>{goPrivate.useCode}</Button>
    </ChangeSheet>
  );
}

/** The list is fixed when the dialog opens, so that the chosen computer can't change while someone is typing. */
export const openJoinNearby = (nearby: Nearby): void => openSheet(<JoinNearbySheet nearby={nearby} />);

/** The two ways on for a closed computer. */
export function JoinOrStayOpen({ nearby }: { readonly nearby: Nearby }): VNode {
  const { attempt, fault } = useAttempt();
  const join = (): void => (nearby.length > 0 ? openJoinNearby(nearby) : openJoinByCode());
  const stayOpen = (): void => void attempt(() => apiHere('POST /api/network/open', { body: {} }));
  return (
    <div class="line wrap">
      <Button onClick={join}>{access.add(computerName())}</Button>
      <Button onClick={stayOpen}>{goPrivate.stayOpen}</Button>
      {fault}
    </div>
  );
}
