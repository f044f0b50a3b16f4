// Tells how to set up a music app. QR codes lead phones here too, also those without a login.
import { useState } from 'preact/hooks';
import { profile, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { type AppLogin, linkedLogin, linkOf, lanAddress, server } from '../../state/app-login.ts';
import { CopyButton } from '../../components/forms/copy-button.tsx';
import { QrCode } from '../../components/forms/qr-code.tsx';
import './music-app.css';
import { apps as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { withLink } from '../../widgets/settings/settings-link.tsx';

/** On an open network, all apps have one password. */
function houseLogin(): AppLogin | undefined {
  const password = status.value?.network.appPassword;
  return password == null ? undefined : { server: server.value, name: profile.value, password };
}

export function MusicApp() {
  const [linked] = useState(linkedLogin);
  const login = linked ?? houseLogin();
  const link = linked === undefined && login !== undefined ? linkOf(login) : undefined;
  const address = linked === undefined ? lanAddress.value : location.origin;
  return (
    <>
      <p>
        <a href="/settings#apps">{common.settingsPage}</a>
      </p>
      <h1>{words.guideTitle}</h1>
      {login === undefined ? (
        <p class="guide-about">{withLink(words.none, 'apps')}</p>
      ) : (
        <div class="guide">
          <div>
            <p class="guide-about">{words.guide}</p>
            <ol>
              {(
                [
                  [words.guideServer, login.server],
                  [words.guideUser, login.name],
                  [words.password, login.password],
                ] as const
              ).map(([what, text]) => (
                <li key={what}>
                  <span class="soft small">{what}</span>
                  <b dir="auto">{text}</b>
                  <CopyButton text={text} what={what} />
                </li>
              ))}
            </ol>
            {session.value?.open && <p class="soft small">{words.keepsOut}</p>}
            {address !== undefined && address !== login.server && (
              <details>
                <summary>{words.noServer}</summary>
                <p class="small">{words.noServerMore(address)}</p>
              </details>
            )}
          </div>
          {link !== undefined && (
            <figure>
              <QrCode text={link} label={words.code} />
              <figcaption class="soft small">{words.cameraShows}</figcaption>
            </figure>
          )}
        </div>
      )}
    </>
  );
}
