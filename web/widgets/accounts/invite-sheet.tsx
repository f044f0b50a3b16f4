// The dialogs that invite a person to a private house, with a single-use link.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Output } from '../../../lib/api/request.ts';
import type { UserJson } from '../../../lib/api/users.ts';
import { RANKS } from '../../../lib/user-data/ranks.ts';
import { api } from '../../api/client.ts';
import { computers, status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { CopyButton } from '../../components/forms/copy-button.tsx';
import { QrCode } from '../../components/forms/qr-code.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { date } from '../../locales/format.ts';
import { invitations as words, people } from '../../locales/later-texts.ts';
import { isRemote, originForPhones, server } from '../../state/app-login.ts';
import { NameInput, PersonForm } from './person-sheets.tsx';
import './invite-sheet.css';

type Rank = UserJson['rank'];
type Created = Output<'POST /api/invitations'>;

const GUEST_DAYS = [1, 2, 7, 30];

/** A link to this house, at an address that a phone can open. */
export function Link({ path, about }: { readonly path: string; readonly about: string }): VNode | null {
  const { value: addresses, error } = useQuery('GET /api/addresses', {}, ['network']).value;
  const isReady = addresses !== undefined || error !== undefined;

  const intro = useRef<HTMLParagraphElement>(null);
  // The form that had the focus is gone.
  useLayoutEffect(() => intro.current?.focus(), [isReady]);
  if (!isReady) return null;

  const origin = isRemote.value ? location.origin : (addresses?.[0]?.url ?? originForPhones.value);
  const url = (origin ?? location.origin) + path;
  const isReachable = origin !== undefined && !status.value?.network.away;
  const hasSharedAddress = status.value?.gatewayName && computers.value.length > 1 && server.value !== origin;

  return (
    <div class="invite-link">
      <p ref={intro} tabIndex={-1}>
        {about}
      </p>
      {isReachable ? (
        <QrCode text={url} label={words.qrCode} />
      ) : (
        <p class="setting-note">{words.unreachable(status.value?.peer.name ?? location.hostname)}</p>
      )}
      <code>{url}</code>
      <CopyButton text={url} what={words.link}>
        {words.copy}
      </CopyButton>
      {hasSharedAddress && (
        <details class="soft small">
          <summary>{words.otherLink}</summary>
          <code>{server.value + path}</code>
        </details>
      )}
    </div>
  );
}

function InviteForm({
  name,
  onCreated,
}: {
  readonly name: string;
  readonly onCreated: (made: Created) => void;
}): VNode {
  const rank = useSignal<Rank>('member');
  const days = useSignal(2);
  const create = async (typed: { readonly name: string; readonly samePerson?: true }): Promise<void> => {
    const end = rank.value === 'guest' && days.value > 0 ? { days: days.value } : {};
    const body = { name: typed.name, samePerson: typed.samePerson, rank: rank.value, ...end };
    onCreated(await api('POST /api/invitations', { body }));
  };
  return (
    <PersonForm action={words.create} onSend={create}>
      <NameInput value={name} warning={words.hasData} />
      <label class="setting-field">
        {words.rank}
        <select
          class="button"
          value={rank.value}
          onChange={(event) => (rank.value = event.currentTarget.value as Rank)}
        >
          {RANKS.map((one) => (
            <option key={one} value={one}>
              {people.ranks[one]}
            </option>
          ))}
        </select>
      </label>
      <p class="soft small">{words.may[rank.value]}</p>
      {rank.value === 'guest' && (
        <label class="setting-field">
          {words.days}
          <select
            class="button"
            value={days.value}
            onChange={(event) => (days.value = Number(event.currentTarget.value))}
          >
            {GUEST_DAYS.map((count) => (
              <option key={count} value={count}>
                {words.forDays(count)}
              </option>
            ))}
            <option value={0}>{words.always}</option>
          </select>
        </label>
      )}
    </PersonForm>
  );
}

function InviteSheet({ name }: { readonly name: string }): VNode {
  const created = useSignal<Created | undefined>(undefined);
  const made = created.value;
  return (
    <Sheet title={made ? words.titleFor(made.name) : words.invite} onClose={closeSheet}>
      {made ? (
        <Link path={made.path} about={words.send(made.name, date(made.expiresAtMs))} />
      ) : (
        <InviteForm name={name} onCreated={(invitation) => (created.value = invitation)} />
      )}
    </Sheet>
  );
}

export const openInvite = (name = ''): void => openSheet(<InviteSheet name={name} />);

export const openLink = (title: string, path: string, about: string): void =>
  openSheet(
    <Sheet title={title} onClose={closeSheet}>
      <Link path={path} about={about} />
    </Sheet>,
  );
