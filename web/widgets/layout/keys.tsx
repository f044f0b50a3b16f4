// Global keyboard shortcuts. "?" lists them.
import type { SongJson } from '../../../lib/api/songs.ts';
import { isGuest } from '../../api/session.ts';
import { toggleLike } from '../../state/library/marks.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { isMenuOpen } from '../../components/menu.tsx';
import { navigate } from '../../components/navigate.ts';
import { closeSheet, isSheetOpen, openSheet, Sheet } from '../../components/sheet.tsx';
import { showError, undoToast } from '../../components/toast.tsx';
import { likeTargetOf } from '../player/like-playing.tsx';
import { toggleLarge, toggleQueue } from '../player/queue-panel.tsx';
import { pressPlay } from '../../state/player/any-music.ts';
import { setVolume, volumeDevice, volumeOf } from '../../state/player/devices.ts';
import { cycleRepeat, toggleShuffle } from '../../state/player/modes.ts';
import { current } from '../../state/player/now.ts';
import { skipBack, skipForward, stepBy } from '../../state/player/skip.ts';
import './keys.css';
import { common, frame as words, player } from '../../locales/texts.ts';
import { currentAddress } from '../../storage/address.ts';

const STEP_SECONDS = 5;
const VOLUME_STEP = 0.04;

const KEYS: readonly (readonly [keys: string, what: string])[] = [
  ['Space', words.keys.play],
  ['← →', words.keys.seek],
  ['Shift ← →', words.keys.songs],
  ['− +', player.volume],
  ['S', common.shuffle],
  ['R', player.repeatOff],
  ['↑ ↓', words.keys.choose],
  ['Shift ↑ ↓', words.keys.several],
  ['Ctrl A', words.keys.selectAll],
  ['Alt ↑ ↓', words.keys.move],
  ['Enter', words.keys.enter],
  ['/', words.keys.search],
  ['L', words.keys.love],
  ['N', words.keys.next],
  ['A', words.keys.add],
  ['E', words.keys.correct],
  ['Q', words.keys.queue],
  ['W', words.keys.nowPlaying],
  ['H', words.keys.house],
  ['Ctrl Z', words.keys.undo],
  ['?', words.keys.all],
];

const KeysSheet = () => (
  <Sheet worksOffline title={words.keys.title} isWide onClose={closeSheet}>
    <dl class="keys">
      {KEYS.map(([keys, what]) => (
        <div key={keys}>
          <dt>
            <kbd>{keys}</kbd>
          </dt>
          <dd>{what}</dd>
        </div>
      ))}
    </dl>
  </Sheet>
);

export const showKeys = (): void => openSheet(<KeysSheet />);

const goToSearch = (): void => {
  const fields = document.querySelectorAll<HTMLInputElement>(':is(.side > .field, .search-page-field) input');
  const field = [...fields].find(({ offsetParent }) => offsetParent !== null);
  if (field === undefined) return navigate('/search');
  field.focus();
  field.select();
};

function changeVolume(step: number): void {
  const level = volumeOf(volumeDevice.value);
  if (level !== undefined) setVolume(volumeDevice.value, Math.min(1, Math.max(0, level + step)));
}

/** Makes a shortcut that acts on the current song, except for stations and guests. A song that is selected in a list
 *  gets the key first. */
const onCurrent = (act: (song: SongJson) => unknown) => (): void =>
  void (current.value !== undefined && !current.value.isStation && !isGuest.value && act(current.value));

function like(song: SongJson): void {
  const { kind, id } = likeTargetOf(song);
  void toggleLike(kind, id);
}

const songMenu = lazyModule(() => import('../song-list/song-menu.ts'));

const ACTIONS: Readonly<Record<string, () => void>> = {
  ' ': pressPlay,
  ArrowLeft: () => stepBy(-STEP_SECONDS),
  ArrowRight: () => stepBy(STEP_SECONDS),
  'Shift ArrowLeft': skipBack,
  'Shift ArrowRight': skipForward,
  '-': () => changeVolume(-VOLUME_STEP),
  '+': () => changeVolume(VOLUME_STEP),
  '=': () => changeVolume(VOLUME_STEP),
  s: toggleShuffle,
  r: cycleRepeat,
  '/': goToSearch,
  l: onCurrent(like),
  a: onCurrent((song) => songMenu().then(({ addToPlaylist }) => addToPlaylist([song]), showError)),
  q: toggleQueue,
  w: toggleLarge,
  h: () => navigate('/house'),
  '?': showKeys,
  Escape: () => currentAddress().pathname === '/playing' && toggleLarge(),
  'Ctrl z': undoToast,
};

/** Whether the focus is in a form field. Checkboxes and radio buttons count, because they use Space and the arrows. */
const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.isContentEditable || target.matches('input:not([type=range]), textarea, select'));

/** Whether the focus was last moved by a click or a tap. Space then pauses, instead of pressing that button again. */
let isFocusByPointer = false;

/** Whether a control does something with a key itself: Space presses a button, and arrows move a slider. */
function hasOwnUse(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (key === ' ') return !isFocusByPointer && target.matches('button, summary');
  return key.startsWith('Arrow') && target.matches('input');
}

/** The first song that is fully on the screen. The down arrow moves the focus there. */
const firstSong = (): HTMLElement | undefined =>
  [...document.querySelectorAll<HTMLElement>('main .song[tabindex]')].find((song) => {
    const { top, bottom } = song.getBoundingClientRect();
    return top >= 0 && bottom < innerHeight;
  });

export function followKeys(): void {
  addEventListener('pointerdown', () => (isFocusByPointer = true), { capture: true });
  addEventListener('keydown', ({ key }) => /^(Tab|ArrowUp|ArrowDown)$/.test(key) && (isFocusByPointer = false), {
    capture: true,
  });

  // Firefox presses a button when Space is released, whatever happened when it went down.
  addEventListener('keyup', (event) => {
    const { key, target } = event;
    const isOnPage = target instanceof HTMLButtonElement && target.closest('dialog, .menu') === null;
    if (key === ' ' && isFocusByPointer && isOnPage) event.preventDefault();
  });

  addEventListener('keydown', (event) => {
    const { key, shiftKey, ctrlKey, metaKey, altKey, target } = event;
    if (isSheetOpen() || isMenuOpen()) return;
    if (isTyping(target) || altKey || event.defaultPrevented) return;
    if (hasOwnUse(target, key)) return;

    if (key === 'ArrowDown' && (target === document.body || target === document.getElementById('main'))) {
      const song = firstSong();
      if (song !== undefined) event.preventDefault();
      return song?.focus();
    }

    const name = ctrlKey || metaKey ? `Ctrl ${key}` : shiftKey && key.startsWith('Arrow') ? `Shift ${key}` : key;
    const act = ACTIONS[name.length === 1 ? name.toLowerCase() : name];
    if (act === undefined) return;

    event.preventDefault();
    act();
  });
}
