// Recognises swipes. It follows touch events, because the browser cancels a pointer as soon as it may be scrolling.
import { h, render } from 'preact';
import { Icon, type IconName } from './icon.tsx';
import { isMenuOpen } from './menu.tsx';
import './swipe.css';

type Direction = 'left' | 'right' | 'up' | 'down';

interface SwipeAction {
  readonly icon: IconName;
  readonly act: () => void;
}

/** The direction is fixed after this distance, so a scroll that drifts sideways never becomes a swipe. */
const START_PIXELS = 12;
const SWIPE_PIXELS = 72;
/** A swipe from the edge of the screen is the system's Back gesture. */
const EDGE_PIXELS = 24;

/** Shows the action's icon behind the element, and lights it up once lifting the finger would run the action. */
function drawHint(hint: HTMLElement, icon: IconName, direction: Direction, distance: number): void {
  const gap = `${-distance}px`;
  const insets = { left: `0 ${gap} 0 100%`, right: `0 100% 0 ${gap}`, down: `${gap} 0 100%`, up: `100% 0 ${gap}` };
  hint.className = `swipe-hint ${distance >= SWIPE_PIXELS ? 'is-ready' : ''}`;
  hint.style.inset = insets[direction];
  render(h(Icon, { name: icon }), hint);
}

/** Call this on `pointerdown`. The element follows the finger, and the action runs when the finger lifts. */
export function followSwipe(start: PointerEvent, actions: Partial<Record<Direction, SwipeAction>>): void {
  const isAtEdge = Math.min(start.clientX, innerWidth - start.clientX) < EDGE_PIXELS;
  const isZoomed = (visualViewport?.scale ?? 1) > 1.01;
  if (start.pointerType !== 'touch' || !start.isPrimary || isAtEdge || isZoomed) return;

  const element = start.currentTarget as HTMLElement;
  const hint = document.createElement('span');
  const listening = new AbortController();
  let direction: Direction | undefined;
  let distance = 0;

  const stop = (): void => {
    listening.abort();
    hint.remove();
    element.style.translate = '';
    element.toggleAttribute('data-swiping', false);
  };

  const move = ({ touches }: TouchEvent): void => {
    const touch = touches[0];
    if (!touch || touches.length > 1 || isMenuOpen()) return stop();

    const x = touch.clientX - start.clientX;
    const y = touch.clientY - start.clientY;
    if (!direction && Math.hypot(x, y) < START_PIXELS) return;
    direction ??= Math.abs(x) > 2 * Math.abs(y) ? (x < 0 ? 'left' : 'right') : y < 0 ? 'up' : 'down';
    const action = actions[direction];
    if (!action) return stop();

    distance = { left: -x, right: x, up: -y, down: y }[direction];
    drawHint(hint, action.icon, direction, distance);
    element.append(hint);
    element.toggleAttribute('data-swiping', true);
    element.style.translate = direction === 'left' || direction === 'right' ? `${x}px` : `0 ${y}px`;
  };

  const lift = (): void => {
    stop();
    if (direction && distance >= SWIPE_PIXELS) actions[direction]?.act();
  };

  // Touch events stay with their first target, even if a new song removes it from the page.
  const target = start.target as HTMLElement;
  const options = { signal: listening.signal, passive: true };
  target.addEventListener('touchmove', move, options);
  target.addEventListener('touchend', lift, options);
  target.addEventListener('touchcancel', stop, options);
}
