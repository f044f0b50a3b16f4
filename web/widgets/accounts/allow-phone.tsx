// "Allow another device": shows a link with this computer's login as a QR code.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { apiHere } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { CopyButton } from '../../components/forms/copy-button.tsx';
import { QrCode } from '../../components/forms/qr-code.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { addDevices, invitations, logins as words } from '../../locales/later-texts.ts';
import { isRemote } from '../../state/app-login.ts';
import './invite-sheet.css';

function AllowPhoneSheet({ link, numeric }: { readonly link: string; readonly numeric?: string }): VNode {
  const shown = useSignal(link);
  const user = session.value?.user;
  return (
    <Sheet title={words.allowPhone} onClose={closeSheet}>
      <div class="invite-link">
        <p>
          {words.scan(computerName())} {user && words.alsoAs(user.name)}
        </p>
        <QrCode text={shown.value} label={words.qrCode} />
        <code>{shown.value}</code>
        <CopyButton text={shown.value} what={invitations.link}>
          {invitations.copy}
        </CopyButton>
        {shown.value === numeric && <p role="status">{words.numeric(computerName())}</p>}
        {numeric && (
          <Button onClick={() => (shown.value = shown.value === link ? numeric : link)}>{words.otherCode}</Button>
        )}
      </div>
    </Sheet>
  );
}

export async function allowPhone(): Promise<void> {
  const [lan] = await apiHere('GET /api/addresses');
  const { url, host } = await apiHere('POST /api/login-link/computer');
  if (isRemote.value) return openSheet(<AllowPhoneSheet link={location.origin + url} />);
  if (!lan) return showToast(addDevices.noAddress(computerName()));
  // The name comes first, because the router may give the numeric address to another computer.
  openSheet(<AllowPhoneSheet link={`http://${host}:${new URL(lan.url).port}${url}`} numeric={lan.url + url} />);
}
