// The page of a person's alarms.
import { useEffect } from 'preact/hooks';
import type { AlarmJson } from '../../../lib/api/alarms.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { changes } from '../../api/live.ts';
import { isGuest, profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { EmptyState, LoadError } from '../../components/empty-state.tsx';
import { openSheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { alarms as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { AlarmSheet, dayName, locale, OWN_ZONE, saveAlarm } from './alarm-sheet.tsx';
import { refreshRings, Ringing, rings } from './ringing.tsx';

/** No event reports that an alarm was missed, or that another computer has lost its speaker. */
const REFRESH_MS = 15_000;

function Row({ alarm }: { readonly alarm: AlarmJson }) {
  const { timeZone, days, nextAtMs, missedAtMs, missedBecause, warning, isOn, needsSpeaker } = alarm;
  const edit = (): void => openSheet(<AlarmSheet alarm={alarm} />);
  const time = new Date(`2024-01-01T${alarm.time}Z`).toLocaleTimeString(locale, {
    timeZone: 'UTC',
    timeStyle: 'short',
  });
  const when = (at: number): string =>
    new Date(at).toLocaleString(locale, {
      timeZone,
      weekday: 'long',
      day: 'numeric',
      month: 'short',
      hour: 'numeric',
      minute: '2-digit',
    });
  const repeats = days.length === 7 ? words.daily : days.map(dayName).join(', ') || words.once;
  const facts = [repeats, timeZone !== OWN_ZONE && timeZone, alarm.deviceName, alarm.musicName ?? words.library];
  return (
    <li>
      <div class="line">
        <h2 class={isOn ? '' : 'soft'}>{time}</h2>
        <Button class="push" onClick={edit}>
          {words.edit}
        </Button>
        <input
          type="checkbox"
          role="switch"
          class="switch"
          aria-label={`${words.alarm} ${time}`}
          checked={isOn}
          onClick={(event) => {
            // The switch must not show an alarm as on before that is saved.
            event.preventDefault();
            if (needsSpeaker) openSheet(<AlarmSheet alarm={alarm} turnsOn />);
            else saveAlarm(alarm, { isOn: !isOn }).catch(showError);
          }}
        />
      </div>
      <p class="soft">{facts.filter(Boolean).join(' · ')}</p>
      {nextAtMs && <p>{words.next(when(nextAtMs))}</p>}
      {missedAtMs && <p class="setting-fault">{words.missed(when(missedAtMs))}</p>}
      {missedBecause && <p class="setting-fault">{entryFor(words.failures, missedBecause)}</p>}
      {needsSpeaker && <p class="setting-fault">{words.speakerForgotten}</p>}
      {warning && <p class="setting-fault">{words[warning]}</p>}
    </li>
  );
}

function OwnAlarms() {
  const query = { profile: profile.value };
  const { value, error } = useQuery('GET /api/alarms', { query }, ['alarms', 'playing', 'members']).value;
  useEffect(() => void refreshRings(), [changes.playing.value]);
  useEffect(() => pollWhileVisible(() => (changes.alarms.value += 1), REFRESH_MS), []);
  return (
    <div class="alarms">
      <div class="line wrap">
        <h1>{common.alarmsPage}</h1>
        <Button class="push" icon="alarm" onClick={() => openSheet(<AlarmSheet />)}>
          {words.add}
        </Button>
      </div>
      {rings.value.map((ring) => (
        <Ringing key={ring.id} ring={ring} />
      ))}
      {error && <LoadError error={error} />}
      {value?.length === 0 && <EmptyState title={words.none} text={words.noneMore} />}
      <ul>
        {value?.map((alarm) => (
          <Row key={alarm.id} alarm={alarm} />
        ))}
      </ul>
    </div>
  );
}

export const Alarms = () =>
  isGuest.value ? <EmptyState title={common.alarmsPage} text={words.noGuests} /> : <OwnAlarms />;
