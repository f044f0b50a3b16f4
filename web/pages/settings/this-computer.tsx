// The part of Settings for the computer that serves this page: its name, its speaker and the programs it can use.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { ComputerSettingsJson, ProgramJson } from '../../../lib/api/computer.ts';
import { NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { apiHere, type BodyOf } from '../../api/client.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { showToast } from '../../components/toast.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { Section } from '../../components/forms/section.tsx';
import { computer as words } from '../../locales/later-texts.ts';

const change = (body: BodyOf<'POST /api/computer'>): Promise<ComputerSettingsJson> =>
  apiHere('POST /api/computer', { body });

function Name({ name }: { readonly name: string }): VNode {
  const typed = useSignal<string | undefined>(undefined);
  const { isBusy, attempt, fault } = useAttempt();
  const submit = (event: Event): void => {
    event.preventDefault();
    if (typed.value === undefined) return;
    void attempt(async () => {
      showToast(words.renamed((await change({ name: typed.value })).name));
      typed.value = undefined;
    });
  };
  return (
    <form onSubmit={submit}>
      <div class="line wrap">
        <label class="line wrap">
          {words.name}
          <span class="field">
            <input
              required
              maxLength={NAME_CHARACTERS_MAX}
              dir="auto"
              value={typed.value ?? name}
              onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
            />
          </span>
        </label>
        <Button type="submit" aria-disabled={isBusy || typed.value === undefined}>
          {words.rename}
        </Button>
      </div>
      {fault}
    </form>
  );
}

function Speaker({ speaker, speakerProblem, soundCard, soundCards }: ComputerSettingsJson): VNode {
  const { attempt, fault } = useAttempt();
  const save = (body: BodyOf<'POST /api/computer'>): void =>
    void attempt(() => change(body), { NO_PLAYER: words.needsMpv });
  const isUnlisted = soundCard !== null && !soundCards.some(({ id }) => id === soundCard);
  return (
    <>
      <div>
        <label class="line">
          <input
            type="checkbox"
            role="switch"
            class="switch"
            checked={speaker}
            onChange={({ currentTarget }) => save({ speaker: currentTarget.checked })}
          />
          {words.speaker}
        </label>
        <p class="soft small">{words.speakerMore}</p>
        {speaker && speakerProblem !== null && <p class="setting-fault">{words.speakerProblem(speakerProblem)}</p>}
        {fault}
      </div>
      {speaker && (
        <label class="line wrap">
          {words.output}
          <select
            class="button sound-cards"
            value={soundCard ?? ''}
            onChange={({ currentTarget }) => save({ soundCard: currentTarget.value || null })}
          >
            <option value="">{words.defaultOutput}</option>
            {isUnlisted && <option value={soundCard}>{soundCard}</option>}
            {soundCards.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
    </>
  );
}

const Program = ({ name, installed, install, website }: ProgramJson & { readonly name: 'ffmpeg' | 'mpv' }): VNode => (
  <li class="setting">
    <span class="setting-text">
      <b>{name}</b>
      <span class="small soft">{words.purpose[name]}</span>
      {!installed &&
        (install === null ? (
          <span class="small">
            <a href={website} target="_blank" rel="noreferrer">
              {words.download}
            </a>
            . {words.addToPath}
          </span>
        ) : (
          <span class="small">
            {words.install} <code>{install}</code>
          </span>
        ))}
    </span>
    <span class={installed ? 'soft' : ''}>{installed ? words.installed : words.missing}</span>
  </li>
);

export function ThisComputer(): VNode {
  const { value: computer, error } = useQuery('GET /api/computer', {}, ['members']).value;
  return (
    <Section id="computer" title={words.title}>
      {computer === undefined ? (
        error && <LoadError error={error} />
      ) : (
        <>
          <Name name={computer.name} />
          <Speaker {...computer} />
          <ul>
            <Program name="ffmpeg" {...computer.ffmpeg} />
            <Program name="mpv" {...computer.mpv} />
          </ul>
        </>
      )}
    </Section>
  );
}
