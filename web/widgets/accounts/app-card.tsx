// A password for music apps, with all that an app asks for, and a QR code that takes it to a phone.
import { Button } from '../../components/controls.tsx';
import { linkOf, server } from '../../state/app-login.ts';
import { CopyButton } from '../../components/forms/copy-button.tsx';
import { QrCode } from '../../components/forms/qr-code.tsx';
import { apps as words } from '../../locales/later-texts.ts';

export function AppCard({
  title,
  text,
  name,
  password,
  onDone,
}: {
  readonly title: string;
  readonly text: string;
  readonly name: string;
  readonly password: string;
  /** Hides a password that is shown once. */
  readonly onDone?: () => void;
}) {
  const link = linkOf({ server: server.value, name, password });
  return (
    <div class="app-card">
      {link !== undefined && <QrCode text={link} label={words.code} />}
      <div>
        <h3 tabIndex={-1}>{title}</h3>
        <p class="soft">{text}</p>
        <dl>
          <dt>{words.server}</dt>
          <dd>{server.value}</dd>
          <dt>{words.user}</dt>
          <dd dir="auto">{name}</dd>
          <dt>{words.password}</dt>
          <dd class="app-password">{password}</dd>
        </dl>
        <p class="soft small">{link === undefined ? words.noCode : words.cameraShows}</p>
        <div class="line wrap">
          <CopyButton text={password} what={words.password}>
            {words.copyPassword}
          </CopyButton>
          {onDone !== undefined && <Button onClick={onDone}>{words.done}</Button>}
        </div>
      </div>
    </div>
  );
}
