// The QR code that leads phones to the party. On a private network, its link admits guests to the party and nothing else.
import { originForPhones } from '../../state/app-login.ts';
import { QrCode } from '../../components/forms/qr-code.tsx';
import { OPEN_INVITATION, party } from '../../state/player/party.ts';
import { mayChange } from './control.ts';
import { partyPage as words } from '../../locales/later-texts.ts';
import { songMenu } from '../../locales/texts.ts';
import { Button } from '../../components/controls.tsx';
import { copyLink } from '../../state/copy-link.ts';

export function Invitation() {
  if (!mayChange.value) return null;
  const origin = originForPhones.value;
  if (origin === undefined) return <p class="party-invitation soft small">{words.inviteNobody}</p>;
  const { link } = party.value;
  const url = `${origin}/party#${link ?? OPEN_INVITATION}`;
  return (
    <figure class="party-invitation">
      <QrCode text={url} label={words.inviteCode} />
      <figcaption>
        <p>{words.invite}</p>
        <Button icon="link" onClick={() => copyLink(url)}>
          {songMenu.copyLink}
        </Button>
      </figcaption>
    </figure>
  );
}
