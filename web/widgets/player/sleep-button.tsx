// The sleep timer button.
import { IconButton } from '../../components/controls.tsx';
import { type MenuItem, openMenu } from '../../components/menu.tsx';
import { showToast } from '../../components/toast.tsx';
import { number, timeOfDay } from '../../locales/format.ts';
import { current, isBook, sleep } from '../../state/player/now.ts';
import { setSleep } from '../../state/player/player.ts';
import { player as words } from '../../locales/texts.ts';
import { networkNow } from '../../api/time.ts';

const MINUTES = [15, 30, 60];

const stayAwake = (): void => setSleep({});

function stopIn(minutes: number): void {
  // Undo could not bring back an earlier timer.
  const undo = sleep.peek() === null ? stayAwake : undefined;
  setSleep({ afterMs: minutes * 60_000 });
  showToast(words.stopsAt(timeOfDay(Date.now() + minutes * 60_000)), undo);
}

const offLabel = (atMs: number | null): string =>
  atMs === null ? words.noSleep : words.noSleepLeft(number(Math.max(1, Math.round((atMs - networkNow()) / 60_000))));

const atEndItem = (): MenuItem => ({
  icon: isBook.value ? 'book' : 'song',
  text: isBook.value ? words.afterChapter : words.afterSong,
  worksOffline: true,
  act: () => setSleep(isBook.peek() ? { afterChapter: true } : { afterSong: true }),
});

const itemsOf = (): MenuItem[] => [
  ...(sleep.value === null
    ? []
    : [{ icon: 'close', text: offLabel(sleep.value.atMs), worksOffline: true, act: stayAwake } as const]),
  ...(current.value?.isStation ? [] : [atEndItem()]),
  ...MINUTES.map((minutes): MenuItem => ({
    icon: 'sleep',
    text: minutes === 60 ? words.anHour : words.afterMinutes(number(minutes)),
    worksOffline: true,
    act: () => stopIn(minutes),
  })),
];

export function SleepButton() {
  const isOn = sleep.value !== null;
  return (
    <IconButton
      icon="sleep"
      label={words.sleep}
      aria-pressed={isOn}
      disabled={current.value === undefined}
      aria-haspopup="menu"
      onClick={(event) => openMenu(event, words.sleep, itemsOf())}
    />
  );
}
