// Says whether a computer may be switched off, and whose music would continue.
import { untracked, useSignal, useSignalEffect } from '@preact/signals';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { OutageJson } from '../../../lib/api/house.ts';
import { api } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import type { HouseComputer } from '../../state/house-computers.ts';
import { computers } from '../../api/status.ts';
import { device } from '../../api/this-device.ts';
import { useQuery } from '../../api/use-query.ts';
import { isVisible, pollWhileVisible } from '../../api/visibility.ts';
import { Icon } from '../../components/icon.tsx';
import { displayName } from '../../components/names.ts';
import { switchOff as words } from '../../locales/later-texts.ts';
import { verdictOf } from './verdict.ts';

/** No event announces that another computer's speakers have changed, or that it responds again. */
const RECHECK_MS = 5_000;

/** Fetches what depends on a computer, and keeps it up to date. It isn't cached, because an old answer may be wrong.
 *  @param id must stay the same while the component is mounted */
export function useOutage(id: string): OutageJson | undefined {
  const answer = useSignal<OutageJson | undefined>(undefined);
  const [ask] = useState(() =>
    oneAtATime(async () => {
      // This request keeps the house at its active pace, which a hidden page must not do.
      if (!isVisible.peek()) return;
      answer.value = await api('GET /api/house/:id/off', { params: { id } }).catch(() => undefined);
    }),
  );
  useSignalEffect(() => {
    void [changes.members.value, changes.userData.value];
    untracked(ask);
    return pollWhileVisible(ask, RECHECK_MS);
  });
  return answer.value;
}

interface Props {
  readonly computer: HouseComputer;
  readonly outage: OutageJson | undefined;
  /** The demo's computers are simulated, so no browser runs on one of them. */
  readonly isDemo: boolean;
}

function listenerNotes({ computer, outage, isDemo }: Props): readonly string[] {
  const notes = (outage?.listeners ?? [])
    .filter(({ silent }) => !silent)
    .map(({ player, person, local }) => {
      if (local && !isDemo) return words.browserOn(displayName(person), computer.name);
      return player === device ? words.yourSong : words.songOf(displayName(person));
    });
  return [...new Set(notes)];
}

export function SwitchOff(props: Props): VNode {
  const { computer, outage } = props;
  const isLast = computers.value.every(({ id, isOnline }) => !isOnline || id === computer.id);
  const isInQuestion = computer.isOnline && !computer.isUnreachable && !isLast;
  // The full check is costly, so it only confirms what the status already suggests.
  const input = isInQuestion && computer.only === 0 ? { query: { peer: computer.id } } : null;
  const { value: safe, error } = useQuery('GET /api/safe', input, ['members', 'catalog', 'scan', 'cache']).value;
  const { tone, text } = verdictOf({ computer, isLast, outage, vanishing: (!error && safe?.vanishing) || undefined });
  return (
    <section class="switch-off" aria-live="polite">
      <p class={`verdict ${tone}`} dir="auto">
        {tone !== 'neutral' && <Icon name={tone === 'yes' ? 'check' : 'warn'} />}
        {text}
      </p>
      {isInQuestion &&
        listenerNotes(props).map((note) => (
          <p key={note} class="small" dir="auto">
            {note}
          </p>
        ))}
    </section>
  );
}
