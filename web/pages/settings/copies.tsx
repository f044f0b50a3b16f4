// Space for songs of other computers, and on how many of them each song is kept.
import { useSignal } from '@preact/signals';
import { api } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { computers, status } from '../../api/status.ts';
import { copies as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { size } from '../../locales/format.ts';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Meter } from '../../components/forms/meter.tsx';
import { Section } from '../../components/forms/section.tsx';
import { Pinned } from './pinned.tsx';
import { pendingCopies, Protection } from '../../widgets/shortfall.tsx';
import { Storage } from './storage.tsx';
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
      <label class="line wrap">
        {words.wanted}
        <select
          class="button"
          value={isBusy ? asked.value : wanted}
          onChange={(event) => void set(Number(event.currentTarget.value))}
        >
          {Array.from({ length: COPIES_MAX }, (_, i) => (
            <option key={i} value={i + 1}>
              {i === 0 ? words.single : common.computers(i + 1)}
            </option>
          ))}
        </select>
      </label>
      {fault}
    </>
  );
}

export function Copies() {
  if (status.value === undefined) return null;
  const { cache, copies } = status.value;
  const on = computers.value.filter(({ isOnline }) => isOnline).length;
  return (
    <Section id="copies" title={words.title} about={words.more}>
      <Meter label={words.space} value={cache.bytes} max={cache.bytesMax} />
      <p>
        {words.used(size(cache.bytes), size(cache.bytesMax))} <span class="soft">{words.whenFull}</span>
      </p>
      {copies != null && (
        <>
          {session.value?.owner ? <Wanted wanted={copies.wanted} /> : <p>{words.wantedIs(copies.wanted)}</p>}
          <Protection copies={copies} />
          <p class="soft">
            {pendingCopies(copies) > 0 ? words.toDo(pendingCopies(copies)) : !copies.shortfall && words.done}{' '}
            {on < copies.wanted && words.tooFew(on)}
          </p>
          {copies.missing > 0 && <p class="setting-fault">{words.missing(copies.missing)}</p>}
        </>
      )}
      <LoginGate needs="owner" to="copies">
        <Storage />
      </LoginGate>
      <Pinned />
    </Section>
  );
}
