// The moon: stops the music later.
import { IconButton } from '../components/controls.tsx';
import { type MenuItem, openMenu } from '../components/menu.tsx';
import { tell } from '../components/toast.tsx';
import { number, timeOfDay } from '../i18n/language.ts';
import { sleep, sleepAfter, sleepAfterSong, stayAwake } from './sleep.ts';
import { player as words } from './words.ts';

const MINUTES = [15, 30, 60];

function stopIn(minutes: number): void {
  sleepAfter(minutes);
  tell(words.stopsAt(timeOfDay(Date.now() + minutes * 60_000)), stayAwake);
}

const itemsOf = (): MenuItem[] => [
  ...(sleep.value === null ? [] : [{ icon: 'close', text: words.noSleep, act: stayAwake } as const]),
  { icon: 'song', text: words.afterSong, act: sleepAfterSong },
  ...MINUTES.map((minutes) => ({ icon: 'sleep', text: words.afterMinutes(number(minutes)), act: () => stopIn(minutes) }) as const),
];

export function SleepButton() {
  const isOn = sleep.value !== null;
  return <IconButton icon="sleep" label={words.sleep} aria-pressed={isOn} aria-haspopup="menu" onClick={(event) => openMenu(event, words.sleep, itemsOf())} />;
}
