// Dialogs that change the network of this computer. Each says first what it means.
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { NetworkJson } from '../../../lib/api/network.ts';
import type { InputArguments } from '../../../lib/api/request.ts';
import { handOver } from '../../../lib/hand-over.ts';
import { api, type RequestOptions } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { setProfile, openSession, session } from '../../api/session.ts';
import { computers, status } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { openFirstOwner } from './person-sheets.tsx';
import { network as words, settings as page } from '../../locales/later-texts.ts';

const PASSPHRASE_CHARACTERS_MIN = 12;
const CODE_CHARACTERS_MAX = 512;

type How = 'back' | 'close' | 'join' | 'open';

/** The latest change, with its answer, which says what stayed behind. */
export interface Change {
  readonly how: How;
  readonly network: NetworkJson;
}
export const changed = signal<Change | null>(null);

/** Changes the network, and asks what this browser may do in the new one. */
export async function change<H extends How>(
  how: H,
  ...input: InputArguments<`POST /api/network/${H}`, RequestOptions>
): Promise<void> {
  const { user } = session.value ?? {};
  if (how !== 'close' && !(how === 'open' && status.value?.network.open)) {
    await handOver({
      status: () => api('GET /api/status'),
      setLeaving: (leaving) => api('POST /api/leave', { body: { leaving } }),
      onStart: (songs) => showToast(words.handingOver(songs)),
    });
  }
  const network = await api(`POST /api/network/${how}` as const, ...input);
  changed.value = { how, network };
  // A login ends with its network. The name goes on.
  if (user != null && network.open) setProfile(user.name);
  await openSession();
  reconnections.value += 1;
  changes.network.value += 1;
}

/** Other computers that are on. */
export const others = (): number => computers.value.filter(({ isOnline, isLocal }) => isOnline && !isLocal).length;

export function ChangeSheet({
  title,
  action,
  onSend,
  reasons,
  children,
}: {
  readonly title: string;
  readonly action: string;
  readonly onSend: (typed: string, form: FormData) => Promise<unknown>;
  /** More specific error messages, by code. */
  readonly reasons?: Readonly<Record<string, string>>;
  readonly children: ComponentChildren;
}) {
  const { isBusy, attempt, fault } = useAttempt();
  return (
    <Sheet title={title} onClose={closeSheet}>
      <form
        class="setting-form"
        onSubmit={(event) => {
          event.preventDefault();
          const form = new FormData(event.currentTarget);
          const typed = String(form.get('code') ?? '').trim();
          void attempt(() => onSend(typed, form), { BAD_CODE: words.badCode, ...reasons });
        }}
      >
        {children}
        {fault}
        <div class="line wrap">
          <Button type="submit" class="main" aria-disabled={isBusy}>
            {isBusy ? words.changing : action}
          </Button>
          <Button onClick={closeSheet}>{page.cancel}</Button>
        </div>
      </form>
    </Sheet>
  );
}

async function close(passphrase: string): Promise<void> {
  await change('close', { body: { passphrase: passphrase || undefined } });
  const users = await api('GET /api/users');
  if (users.length === 0) openFirstOwner();
  else closeSheet();
}

const CloseSheet = () => (
  <ChangeSheet title={words.closeTitle} action={words.close} onSend={close}>
    <p>
      {words.closeMore} {others() > 0 && words.outside(others())}
    </p>
    <label class="setting-field">
      {words.passphrase}
      <span class="field">
        <input
          name="code"
          minLength={PASSPHRASE_CHARACTERS_MIN}
          maxLength={CODE_CHARACTERS_MAX}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
        />
      </span>
    </label>
    <p class="soft small">{words.passphraseMore}</p>
  </ChangeSheet>
);

const JoinSheet = () => (
  <ChangeSheet
    title={words.join}
    action={words.joinIt}
    onSend={(code) => change('join', { body: { code } }).then(closeSheet)}
  >
    <p>
      {words.joinMore} {!session.value?.machine && words.joinLogin()}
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

export const openMakePrivate = (): void => openSheet(<CloseSheet />);
export const openJoin = (): void => openSheet(<JoinSheet />);
