// Turns pull-to-refresh off while away. A reload stops the music, and over plain HTTP it ends in an error page.
import { effect } from '@preact/signals';
import { isConnected } from '../../api/connection.ts';

let start = { x: 0, y: 0 };

function rememberStart({ touches: [touch] }: TouchEvent): void {
  if (touch) start = { x: touch.clientX, y: touch.clientY };
}

/** Safari on iOS refreshes whatever `overscroll-behavior` says. */
function cancelPull(event: TouchEvent): void {
  const [touch, secondFinger] = event.touches;
  if (!touch || secondFinger || !event.cancelable) return;
  const isDownward = touch.clientY - start.y > Math.abs(touch.clientX - start.x);
  const canScrollUp = event.composedPath().some((target) => target instanceof Element && target.scrollTop > 0);
  if (isDownward && !canScrollUp) event.preventDefault();
}

effect(() => {
  document.documentElement.style.overscrollBehaviorY = isConnected.value ? '' : 'none';
  if (isConnected.value) return undefined;
  const away = new AbortController();
  addEventListener('touchstart', rememberStart, { passive: true, signal: away.signal });
  addEventListener('touchmove', cancelPull, { passive: false, signal: away.signal });
  return () => away.abort();
});
