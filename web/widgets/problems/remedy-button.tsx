// A problem's one button.
import { useSignal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import type { Problem, Remedy } from '../../../lib/problems/kinds.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { attention as words, logins, thisComputer } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { JoinOrStayOpen, openJoinNearby } from '../accounts/join-sheets.tsx';
import { askToTrust, HomeAnswers } from '../accounts/network-access.tsx';
import { openAddDisk } from '../backup-disks/add-disk.tsx';
import { openRecoverDatabase } from '../restore/recover-database.tsx';
import { addressOn } from '../settings/computer-settings.ts';
import { openNetworkCheck } from '../this-computer/network-check.tsx';
import { actionOf } from './actions.ts';

const SONGS_SHOWN = 10;

const DIALOGS: Partial<Record<Remedy, () => void>> = {
  'add-disk': openAddDisk,
  'check-network': openNetworkCheck,
  'recover-database': openRecoverDatabase,
};

/** A button that reveals its content, which isn't loaded until then. */
function Reveal({ label, children }: { readonly label: string; readonly children: ComponentChildren }): VNode {
  const isOpen = useSignal(false);
  return (
    <details onToggle={(event) => (isOpen.value = event.currentTarget.open)}>
      <summary class="button">{label}</summary>
      {isOpen.value && children}
    </details>
  );
}

function SongsOnlyOn({ peer }: { readonly peer: string }): VNode {
  const { value, error } = useQuery('GET /api/safe', { query: { peer } }, ['members']).value;
  if (!value?.vanishing) return <p class="small soft">{error ? words.noSongList : words.loading}</p>;
  const { songs, total } = value.vanishing;
  return (
    <ul class="small">
      {songs.slice(0, SONGS_SHOWN).map(({ id, title, artist }) => (
        <li key={id} dir="auto">
          {title || common.unknownTitle} <span class="soft">{artist}</span>
        </li>
      ))}
      {total > SONGS_SHOWN && <li class="soft">{words.more(total - SONGS_SHOWN)}</li>}
    </ul>
  );
}

/** Returns a function that opens the remedy's dialog, if there is one that this browser may use. */
function dialogOf(problem: Problem): (() => void) | undefined {
  const { owner, machine } = session.value ?? {};
  if (owner && problem.kind === 'away') return () => askToTrust();
  if (owner && problem.kind === 'assumed-network') return () => askToTrust(problem.lan);
  if (!machine || problem.computer.id !== status.value?.peer.id) return undefined;
  if (problem.kind === 'private-nearby') return () => openJoinNearby(problem.nearby);
  return DIALOGS[problem.remedy];
}

/** House and the trash are the same on every computer, but settings and backups are not. */
const linkTo = (path: string, computerId: string): string | undefined =>
  /^\/(house#|recovery)/.test(path) ? path : addressOn(computerId, path);

export function RemedyButton({ problem }: { readonly problem: Problem }): VNode {
  if (problem.kind === 'away' && problem.asksIfHome && session.value?.owner) return <HomeAnswers />;
  if (problem.kind === 'closed' && session.value?.machine && problem.computer.id === status.value?.peer.id)
    return <JoinOrStayOpen nearby={problem.nearby} />;

  const { computer } = problem;
  const action = actionOf(problem);
  const open = dialogOf(problem);
  if (open) return <Button onClick={() => open()}>{action.label}</Button>;
  const href = action.kind === 'page' && linkTo(action.path, computer.id);
  if (href) {
    // The router doesn't scroll for a link to its current address.
    const scrollToSection = (): void => document.getElementById(href.split('#')[1] ?? '')?.scrollIntoView();
    const needsLoginThere = !href.startsWith('/') && session.value?.user?.rank !== 'owner';
    return (
      <>
        <a class="button" href={href} onClick={scrollToSection}>
          {action.label}
        </a>
        {needsLoginThere && <span class="small soft">{logins.needs(computer.name)}</span>}
      </>
    );
  }
  return (
    <Reveal label={action.label}>
      {action.kind === 'songs' ? (
        <SongsOnlyOn peer={computer.id} />
      ) : (
        <p class="small" dir="auto">
          {action.kind === 'advice' ? action.text : thisComputer.openThere(computer.name)}
        </p>
      )}
    </Reveal>
  );
}
