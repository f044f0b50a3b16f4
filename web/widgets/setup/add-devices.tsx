// Explains how to add a phone or another computer.
import type { VNode } from 'preact';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { isOverTunnel, isRemote, lanAddress } from '../../state/app-login.ts';
import { QrCode } from '../../components/forms/qr-code.tsx';
import './setup.css';
import { addDevices as words } from '../../locales/later-texts.ts';

export function AddPhone(): VNode | null {
  const { value: addresses, error } = useQuery('GET /api/addresses', {}, ['network']).value;
  if (addresses === undefined && error === undefined) return null;
  const url = isRemote.value ? location.origin : (addresses?.[0]?.url ?? lanAddress.value);
  if (url === undefined || status.value?.network.away)
    return <p class="soft">{words.noAddress(status.value?.peer.name ?? location.hostname)}</p>;
  return (
    <div class="add-phone">
      <QrCode text={url} label={words.qrCode} />
      <div>
        {!session.value?.open && !session.value?.user && <span>{words.needsAccount}</span>}
        <span class="soft">{isOverTunnel.value ? words.phoneVpn : words.phoneMore}</span>
        <code>{url}</code>
        {addresses?.[0]?.isWindows && !isRemote.value && <span class="soft small">{words.windows}</span>}
      </div>
    </div>
  );
}

export const AddComputer = (): VNode => (
  <p class="soft">{session.value?.open ? words.computerMore : words.computerPrivate}</p>
);
