// Explains a login link that didn't work.
import type { VNode } from 'preact';
import { command } from '../../../lib/command.ts';
import { EXPIRED_LINK } from '../../../lib/http-address.ts';
import { session } from '../../api/session.ts';
import { inLanguage } from '../../i18n/language.ts';

const words = inLanguage({
  en: { title: 'That link has expired or was already used.', more: 'To get a new one, run this on the computer:' },
  es: { title: 'Ese enlace ha caducado o ya se ha usado.', more: 'Para obtener otro, ejecuta esto en el ordenador:' },
});

export function ExpiredLink(): VNode | null {
  if (location.hash !== EXPIRED_LINK || session.value?.machine) return null;
  return (
    <div class="network-banner" role="alert">
      <strong>{words.title}</strong> {words.more} <code>{command()} login</code>
    </div>
  );
}
