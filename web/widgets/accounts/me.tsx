// The row of the person who is logged in to a private house.
import type { VNode } from 'preact';
import type { UserJson } from '../../../lib/api/users.ts';
import { isGuest, logOut } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { needsComputer } from '../../components/needs-computer.tsx';
import { Person } from '../../components/person.tsx';
import { showError } from '../../components/toast.tsx';
import { date } from '../../locales/format.ts';
import { people as words } from '../../locales/later-texts.ts';
import { useUsers } from '../../state/users.ts';
import { openPassword } from './person-sheets.tsx';
import { openRename } from '../profiles/rename-sheet.tsx';

export const rankOf = ({ rank, endsAtMs }: UserJson): string =>
  `${words.ranks[rank]}${endsAtMs === null ? '' : ` ${words.until(date(endsAtMs))}`}`;

/** Renders nothing on an open house, or for a browser that only has the computer's login. */
export function Me(): VNode | null {
  const { me } = useUsers();
  if (me === undefined) return null;
  return (
    <div class="setting">
      <Person name={me.name} isBig />
      <span class="setting-text">
        <span>
          <b dir="auto">{me.name}</b> <span class="soft">{words.thatsYou}</span>
        </span>
        <span class="soft small">{rankOf(me)}</span>
        {me.wanted !== undefined && <span class="soft small">{words.wanted(me.wanted)}</span>}
      </span>
      <span class="line wrap">
        {!isGuest.value && <Button onClick={() => openRename({ from: me.name })}>{words.rename}</Button>}
        {!isGuest.value && <Button onClick={() => openPassword(me, true)}>{words.password}</Button>}
        <Button icon="door" {...needsComputer(() => void logOut().catch(showError))}>
          {words.logOut}
        </Button>
      </span>
    </div>
  );
}
