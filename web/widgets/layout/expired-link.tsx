// Explains a login link that didn't work.
import type { VNode } from 'preact';
import { EXPIRED_LINK } from '../../../lib/text/http-address.ts';
import { session } from '../../api/session.ts';
import { expiredLink as words } from '../../locales/texts.ts';
import { SettingsLink } from '../settings/settings-link.tsx';

export function ExpiredLink(): VNode | null {
  if (location.hash !== EXPIRED_LINK || session.value?.machine) return null;
  return (
    <div class="network-banner" role="alert">
      <strong>{words.title}</strong> <SettingsLink section="logins" text={words.allowDevice} />
    </div>
  );
}
