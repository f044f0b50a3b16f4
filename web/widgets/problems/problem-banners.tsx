// The most pressing problems, above every page but House, which lists them all.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import type { Problem } from '../../../lib/problems/kinds.ts';
import { isGuest } from '../../api/session.ts';
import { store, stored } from '../../api/stored.ts';
import { Button } from '../../components/controls.tsx';
import { restore } from '../../locales/later-texts.ts';
import { isFirstRun } from '../../state/first-run.ts';
import { problems } from '../../state/problems.ts';
import { actionOf } from './actions.ts';
import { RemedyButton } from './remedy-button.tsx';
import { sentencesOf } from './texts.ts';

const SNOOZE_MS = 7 * 86_400_000;

/** A new deletion or loss has a new key, so it is shown although the last one was dismissed. */
function keyOf(problem: Problem): string {
  if (problem.kind === 'mass-deletion') return `deletion-${problem.atMs}`;
  if (problem.kind === 'locked-out') return problem.person.id;
  return problem.kind === 'database-loss' ? `loss-${problem.noticedAtMs}` : problem.kind;
}

function Banner({ problem }: { readonly problem: Problem }): VNode | null {
  const { path } = useLocation();
  const key = `snoozed-${keyOf(problem)}`;
  const snoozedAtMs = useSignal(Number(stored(key)));
  const snooze = (): void => {
    snoozedAtMs.value = Date.now();
    store(key, String(snoozedAtMs.value));
  };

  const canWait = problem.severity === 'critical' && !['database-damaged', 'cannot-save'].includes(problem.kind);
  const action = actionOf(problem);
  const isOnItsPage = action.kind === 'page' && action.path.split('#')[0] === path;
  if (canWait && (isOnItsPage || Date.now() - snoozedAtMs.value < SNOOZE_MS)) return null;
  // The first-run page has its own offer to join.
  if (problem.kind === 'private-nearby' && isFirstRun.value && path === '/') return null;

  const [heading, ...details] = sentencesOf(problem);
  return (
    <div class="network-banner line wrap" role="status">
      <p dir="auto">
        <strong>{heading}</strong> {details.join(' ')}
      </p>
      <RemedyButton problem={problem} />
      {canWait && <Button onClick={snooze}>{restore.dismiss}</Button>}
    </div>
  );
}

export function ProblemBanners(): VNode[] | null {
  if (useLocation().path === '/house' || isGuest.value) return null;
  return problems.value
    .filter(({ severity }) => severity === 'critical' || severity === 'urgent')
    .map((problem) => <Banner key={keyOf(problem)} problem={problem} />);
}
