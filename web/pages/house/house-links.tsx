// Links to the everyday tasks of running the house, for those who may use them.
import type { VNode } from 'preact';
import { isGuest, session } from '../../api/session.ts';
import { house as words } from '../../locales/later-texts.ts';

export function HouseLinks(): VNode | null {
  if (isGuest.value) return null;
  const mayInvite = session.value?.open || session.value?.owner;
  return (
    <p class="house-links">
      {mayInvite && <a href="/settings/house#people">{words.invite}</a>}
      <a href="/recovery">{words.trash}</a>
      <a href="/upload">{words.uploads}</a>
    </p>
  );
}
