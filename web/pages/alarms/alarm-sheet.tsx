// The dialog that adds, edits or removes an alarm.
import { useSignal } from '@preact/signals';
import type { AlarmJson } from '../../../lib/api/alarms.ts';
import { ALARM_DEFAULTS } from '../../../lib/playback/alarm-defaults.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { EVERY_LIBRARY } from '../../api/chosen-library.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import '../../components/forms/forms.css';
import { closeSheet, Sheet } from '../../components/sheet.tsx';
import { language } from '../../locales/language.ts';
import { alarms as words } from '../../locales/later-texts.ts';
import { intlFor } from '../../locales/shared/intl.ts';
import { nameOfDevice } from '../../state/player/devices.ts';
import { sectionAddress } from '../../state/settings-sections.ts';
import { nameOf } from '../../widgets/recommendations/mixes-shelf.tsx';
import { usePlaylists } from '../../state/playlists/use-playlists.ts';
import { inLibraryOrder } from '../../state/playlists/your-library.ts';

type Draft = Pick<AlarmJson, keyof typeof ALARM_DEFAULTS | 'time' | 'timeZone' | 'device'> & { readonly id?: string };
type Choice = readonly [value: string, name: string];

export const { locale } = intlFor(language);
export const OWN_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;
/** Days run from 1 for Monday to 7, like the first days of January 2024. */
export const dayName = (day: number): string => new Date(2024, 0, day).toLocaleString(locale, { weekday: 'short' });

/** Without `isOn`, only a new time turns the alarm on. */
export function saveAlarm(draft: Draft, { isOn }: { readonly isOn: boolean | undefined }) {
  const { id, time, timeZone, days, device, fallback, music, volume, fadeSeconds } = draft;
  const settings = { time, timeZone, days, device, fallback, music, volume, fadeSeconds, isOn };
  return api('POST /api/alarms', { body: { profile: profile.value, id, ...settings } });
}

/** The current choice stays in the list, even if it is offline or doesn't match the search. */
const select = (label: string, current: Choice, all: readonly Choice[], set: (value: string) => void) => (
  <label class="setting-field">
    {label}
    <select class="button" value={current[0]} onChange={({ currentTarget }) => set(currentTarget.value)}>
      {(all.some(([value]) => value === current[0]) ? all : [current, ...all]).map(([value, name]) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </select>
  </label>
);

function useMusic(q: string): readonly Choice[] {
  const playlists = usePlaylists().value ?? [];
  const stations = useQuery('GET /api/stations', {}).value.value ?? [];
  const mixes =
    useQuery('GET /api/mixes', { query: { profile: profile.value, ...EVERY_LIBRARY } }).value.value?.mixes ?? [];
  const albums =
    useQuery('GET /api/albums', { query: { limit: 50, ...EVERY_LIBRARY, ...(q && { q }) } }).value.value?.albums ?? [];

  const others = [
    ...inLibraryOrder(playlists).map(({ id, name }): Choice => [`playlist:${id}`, `${words.playlist}: ${name}`]),
    ...stations.map(({ id, name }): Choice => [`station:${id}`, `${words.station}: ${name}`]),
    ...mixes.map((mix): Choice => [`mix:${mix.key}`, `${words.mix}: ${nameOf(mix)}`]),
  ];
  return [
    ['library', words.library],
    ...others.filter(([, name]) => name.toLowerCase().includes(q.toLowerCase())),
    ...albums.map(({ id, name }): Choice => [`album:${id}`, `${words.album}: ${name}`]),
  ];
}

interface Props {
  readonly alarm?: AlarmJson;
  /** Set if the dialog was opened by the alarm's switch. */
  readonly turnsOn?: true;
}

export function AlarmSheet({ alarm, turnsOn }: Props) {
  const stored = alarm?.needsSpeaker ? { ...alarm, device: '', fallback: null } : alarm;
  const draft = useSignal<Draft>(stored ?? { ...ALARM_DEFAULTS, time: '07:00', timeZone: OWN_ZONE, device: '' });
  const search = useSignal('');
  const musicName = useSignal(alarm?.musicName ?? words.library);
  const choices = useMusic(search.value.trim());
  const { isBusy, attempt, fault } = useAttempt();

  const devices = useQuery('GET /api/devices', {}, ['playing', 'members']).value.value;
  const speakers =
    devices?.filter(({ type }) => type === 'speaker').map((one): Choice => [one.id, nameOfDevice(one)]) ?? [];

  const { time, timeZone, days, music, volume, fadeSeconds } = draft.value;
  const device = draft.value.device || (speakers[0]?.[0] ?? '');
  const fallback = draft.value.fallback === device ? null : draft.value.fallback;
  const fallbacks: Choice[] = [['', words.nothing], ...speakers.filter(([id]) => id !== device)];

  const set = (change: Partial<Draft>): void => void (draft.value = { ...draft.value, ...change });
  const toggle = (day: number) =>
    set({ days: days.includes(day) ? days.filter((one) => one !== day) : [...days, day] });
  const fade = (seconds: number): Choice => [`${seconds}`, seconds > 0 ? `${seconds} s` : words.nothing];

  const submit = (event: Event): void => {
    event.preventDefault();
    void attempt(() => saveAlarm({ ...draft.value, device, fallback }, { isOn: turnsOn }).then(closeSheet));
  };
  const remove = (id: string) =>
    api('POST /api/alarms/remove', { body: { profile: profile.value, id } }).then(closeSheet);

  return (
    <Sheet title={alarm ? words.alarm : words.add} onClose={closeSheet}>
      <form class="setting-form alarm-form" onSubmit={submit}>
        <label class="setting-field">
          {words.time}
          <span class="field">
            <input type="time" required value={time} onInput={(event) => set({ time: event.currentTarget.value })} />
          </span>
        </label>
        {alarm &&
          alarm.timeZone !== OWN_ZONE &&
          select(words.timeZone, [timeZone, timeZone], [[OWN_ZONE, OWN_ZONE]], (zone) => set({ timeZone: zone }))}
        <div class="line wrap" role="group" aria-label={words.repeat}>
          {[1, 2, 3, 4, 5, 6, 7].map((day) => (
            <button key={day} type="button" class="chip" aria-pressed={days.includes(day)} onClick={() => toggle(day)}>
              {dayName(day)}
            </button>
          ))}
        </div>
        {devices && !device && (
          <p class="setting-fault">
            {words.needsSpeaker}{' '}
            <a class="link" href={sectionAddress('computer')} onClick={closeSheet}>
              {words.speakerSettings}
            </a>
          </p>
        )}
        {select(words.speaker, [device, device && (alarm?.deviceName ?? '')], speakers, (id) => set({ device: id }))}
        {select(words.fallback, [fallback ?? '', words.offline], fallbacks, (id) => set({ fallback: id || null }))}
        {select(words.music, [music, musicName.value], choices, (value) => {
          musicName.value = new Map(choices).get(value) ?? '';
          set({ music: value });
        })}
        <span class="field">
          <input
            type="search"
            aria-label={words.search}
            placeholder={words.search}
            onInput={(event) => (search.value = event.currentTarget.value)}
            onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          />
        </span>
        <label class="setting-field">
          {words.volume(volume)}
          <input
            class="slider"
            type="range"
            min={1}
            value={volume}
            onInput={(event) => set({ volume: +event.currentTarget.value })}
          />
        </label>
        {select(words.fade, fade(fadeSeconds), [0, 15, 30, 60, 120, 300].map(fade), (s) => set({ fadeSeconds: +s }))}
        <p class="soft small">{words.staysAwake}</p>
        {fault}
        <div class="line">
          <Button type="submit" class="main" disabled={!device} aria-disabled={isBusy}>
            {words.save}
          </Button>
          {alarm && (
            <Button class="bad push" onClick={() => void attempt(() => remove(alarm.id))}>
              {words.remove}
            </Button>
          )}
        </div>
      </form>
    </Sheet>
  );
}
