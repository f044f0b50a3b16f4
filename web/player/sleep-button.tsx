// The moon: stops the music later.
import { IconButton } from '../components/controls.tsx';
import { type MenuItem, openMenu } from '../components/menu.tsx';
import { tell } from '../components/toast.tsx';
import { number, timeOfDay } from '../i18n/language.ts';
import { current, sleep } from './now.ts';
import { setSleep } from './player.ts';
import { player as words } from './words.ts';

const MINUTES = [15, 30, 60];

const stayAwake = (): void => setSleep({});

function stopIn(minutes: number): void {
  setSleep({ afterMs: minutes * 60_000 });
  tell(words.stopsAt(timeOfDay(Date.now() + minutes * 60_000)), stayAwake);
}

const itemsOf = (): MenuItem[] => [
  ...(sleep.value === null ? [] : [{ icon: 'close', text: words.noSleep, act: stayAwake } as const]),
  { icon: 'song', text: words.afterSong, act: () => setSleep({ afterSong: true }) },
  ...MINUTES.map((minutes) => ({ icon: 'sleep', text: words.afterMinutes(number(minutes)), act: () => stopIn(minutes) }) as const),
];

export function SleepButton() {
  const isOn = sleep.value !== null;
  return <IconButton icon="sleep" label={words.sleep} aria-pressed={isOn} disabled={current.value === undefined} aria-haspopup="menu" onClick={(event) => openMenu(event, words.sleep, itemsOf())} />;
}
