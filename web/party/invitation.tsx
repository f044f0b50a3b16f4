// The QR code that leads phones to the party. In a closed house its link lets guests in, to the party and nowhere else.
import { isGuest } from '../api/session.ts';
import { originForPhones } from '../settings/app-login.ts';
import { QrCode } from '../settings/qr-code.tsx';
import { party } from './party.ts';
import { party as words } from './words.ts';

export function Invitation() {
  if (isGuest.value) return null;
  const origin = originForPhones.value;
  if (origin === undefined) return <p class="soft small">{words.inviteNobody}</p>;
  const { link } = party.value;
  return (
    <figure class="party-invitation">
      <QrCode text={`${origin}/party${link === null ? '' : `#${link}`}`} label={words.inviteCode} />
      <figcaption>{words.invite}</figcaption>
    </figure>
  );
}
