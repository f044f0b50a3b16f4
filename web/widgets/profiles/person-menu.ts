// The menu behind the person's button.
import { effect } from '@preact/signals';
import { api } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, isGuest, logOut, profile, session } from '../../api/session.ts';
import { linkItem, type MenuItem, openMenu } from '../../components/menu.tsx';
import { displayName } from '../../components/names.ts';
import { common, profiles as words } from '../../locales/texts.ts';
import { devices } from '../../state/player/devices.ts';
import { openProfileSheet } from './profile-sheet.tsx';

/** This is fetched in advance, so that the menu opens without waiting for a computer. */
let hasAlarms = false;

const refreshAlarms = oneAtATime(async () => {
  hasAlarms = (await api('GET /api/alarms', { query: { profile: profile.peek() } })).length > 0;
});

effect(() => {
  void [changes.alarms.value, profile.value];
  if (hasAccess.value && !isGuest.value) refreshAlarms();
});

export function openPersonMenu(event: MouseEvent): void {
  const { open, user } = session.value ?? {};
  const hasSpeaker = devices.value.some(({ type }) => type === 'speaker');

  const items: MenuItem[] = [];
  if (open) items.push({ icon: 'artist', text: words.switchPerson, act: openProfileSheet });
  items.push(linkItem({ icon: 'clock', text: common.historyPage, href: '/history' }));
  if (!isGuest.value && (hasSpeaker || hasAlarms))
    items.push(linkItem({ icon: 'alarm', text: common.alarmsPage, href: '/alarms' }));
  items.push(linkItem({ icon: 'settings', text: common.settingsPage, worksOffline: true, href: '/settings' }));
  // Log out comes last because it removes the downloads, and the first item has the focus.
  if (user) items.push({ icon: 'door', text: words.logOut, act: logOut });

  openMenu(event, displayName(profile.value), items);
}
