// The section of House that adds a phone or another computer.
import type { VNode } from 'preact';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { isOverTunnel, isRemote, lanAddress } from '../../state/app-login.ts';
import { CopyButton } from '../../components/forms/copy-button.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { QrCode } from '../../components/forms/qr-code.tsx';
import './setup.css';
import { addDevices as words, invitations } from '../../locales/later-texts.ts';

/** The section is near the end of the page, where the player would cover part of the code. */
const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

function AddPhone(): VNode | null {
  const { value: addresses, error } = useQuery('GET /api/addresses', {}, ['network']).value;
  if (addresses === undefined && error === undefined) return null;
  const url = isRemote.value ? location.origin : (addresses?.[0]?.url ?? lanAddress.value);
  if (url === undefined || status.value?.network.away)
    return <p class="soft">{words.noAddress(status.value?.peer.name ?? location.hostname)}</p>;
  return (
    <div class="add-phone" ref={reveal}>
      <QrCode text={url} label={words.qrCode} />
      <div>
        {!session.value?.open && !session.value?.user && <span>{words.needsAccount}</span>}
        <span class="soft">{isOverTunnel.value ? words.phoneVpn : words.phoneMore}</span>
        <code>{url}</code>
        <CopyButton text={url} what={invitations.link}>
          {invitations.copy}
        </CopyButton>
        {addresses?.[0]?.isWindows && !isRemote.value && <span class="soft small">{words.windows}</span>}
      </div>
    </div>
  );
}

export const AddDevices = (): VNode => (
  <CollapsedSection id="add" title={words.title}>
    <AddPhone />
    <h3>{words.computer}</h3>
    <p class="soft">{session.value?.open ? words.computerMore : words.computerPrivate}</p>
  </CollapsedSection>
);
