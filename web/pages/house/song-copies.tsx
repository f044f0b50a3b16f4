// How many computers keep each song, and how many should.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { api } from '../../api/client.ts';
import { isOnlyComputer, houseComputers } from '../../state/house-computers.ts';
import { status } from '../../api/status.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Choice } from '../../components/forms/choice.tsx';
import { useLinkedId } from '../../components/forms/linked-section.ts';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { Panes } from '../../components/panes.tsx';
import { number } from '../../locales/format.ts';
import { copies as words, house } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';

const COPIES_MAX = 8;

function Wanted({ wanted }: { readonly wanted: number }) {
  const asked = useSignal(wanted);
  const { isBusy, attempt, fault } = useAttempt();
  const set = (copies: number): Promise<boolean> => {
    asked.value = copies;
    return attempt(async () => {
      await api('POST /api/network/set', { body: { copies } });
      status.value = await api('GET /api/status');
    });
  };
  return (
    <>
      <Choice
        label={words.wanted}
        value={String(isBusy ? asked.value : wanted)}
        options={Array.from({ length: COPIES_MAX }, (_, i) => [
          String(i + 1),
          i === 0 ? words.single : common.computers(i + 1),
        ])}
        onChange={(copies) => void set(Number(copies))}
      />
      {fault}
    </>
  );
}

function Copies(): VNode | null {
  const copies = status.value?.copies;
  if (!copies) return null;
  const counts = Object.entries(copies.songs).map(([on, songs]) => [Number(on), songs] as const);
  const hasUnsafe = houseComputers.value.some(({ onlyUnsafe }) => onlyUnsafe > 0);
  return (
    <>
      <p class="soft">{house.keepsMore(copies.wanted)}</p>
      <LoginGate needs="owner" to="copies">
        <Wanted wanted={copies.wanted} />
      </LoginGate>
      <ul class="keeps">
        {counts.reverse().map(([on, songs]) => (
          <li key={on} class={on === 1 && hasUnsafe ? 'setting setting-fault' : 'setting'}>
            <Panes computers={on} />
            <span class="setting-text">{common.keptOn(on)}</span>
            <span class="number">{number(songs)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}

/** A single computer has no copies to explain, unless a link asks for the setting. */
export function SongCopies(): VNode | null {
  const isLinked = useLinkedId() === 'safety';
  if (isOnlyComputer.value && !isLinked) return null;

  return (
    <CollapsedSection id="safety" title={house.copies}>
      <Copies />
    </CollapsedSection>
  );
}
