// Shows controls to a browser that may use them. Any other gets a link to the page that explains the login.
import type { ComponentChildren, VNode } from 'preact';
import { isGuest, session } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import { logins as words } from '../../locales/later-texts.ts';
import { SettingsLink } from '../settings/settings-link.tsx';

/** The section of the computer's page for each purpose. */
const SECTIONS = {
  scrobbling: 'logins',
  restore: 'logins',
  privacy: 'logins',
  copies: 'logins',
  folders: 'folders',
  inbox: 'folders',
  network: 'network',
} as const;

interface Props {
  /** The audience of the routes that the controls call. */
  readonly needs: 'machine' | 'owner';
  readonly to: keyof typeof SECTIONS;
  readonly children?: ComponentChildren;
}

export function LoginGate({ needs, to, children }: Props): VNode | null {
  if (session.value?.[needs]) return <>{children}</>;
  if (isGuest.value) return null;
  return (
    <p>
      <SettingsLink section={SECTIONS[to]} text={words.changeOn(computerName())} />
    </p>
  );
}
