// Turns pull-to-refresh off on iOS, where Safari refreshes whatever `overscroll-behavior` in app.css says. Other
// browsers get no listener, because one that may cancel a touch delays scrolling.
import { isIos } from '../../components/platform.ts';

let start = { x: 0, y: 0 };

function rememberStart({ touches: [touch] }: TouchEvent): void {
  if (touch) start = { x: touch.clientX, y: touch.clientY };
}

function cancelPull(event: TouchEvent): void {
  const [touch, secondFinger] = event.touches;
  if (!touch || secondFinger || !event.cancelable) return;
  const isDownward = touch.clientY - start.y > Math.abs(touch.clientX - start.x);
  const canScrollUp = event.composedPath().some((target) => target instanceof Element && target.scrollTop > 0);
  if (isDownward && !canScrollUp) event.preventDefault();
}

if (isIos()) {
  addEventListener('touchstart', rememberStart, { passive: true });
  addEventListener('touchmove', cancelPull, { passive: false });
}
