// The first letters of the page's long list, at the edge of the screen. A press jumps there, and a finger can slide.
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { LetterOffset } from '../../../lib/music/letters.ts';
import { songs as words } from '../../locales/texts.ts';
import './letter-rail.css';

/** Shorter lists are quicker to scroll. */
const ITEMS_MIN = 20;

interface LetterRailProps {
  readonly letters: readonly LetterOffset[] | undefined;
  /** The number of items in the list. */
  readonly total: number;
}

/** How far the page must scroll to bring an item to the top, below the bar that stays there. */
function measureList(total: number): (offset: number) => number {
  const list = document.querySelector('main :is(.long-list, .long-tiles)');
  if (list === null) return () => 0;

  const { top, height } = list.getBoundingClientRect();
  const columns = getComputedStyle(list.firstElementChild ?? list).gridTemplateColumns.split(' ').length;
  const bars = [...document.querySelectorAll('.top, .table-head')];
  const covered = bars.reduce(
    (sum, bar) => sum + (getComputedStyle(bar).position === 'sticky' ? bar.clientHeight : 0),
    0,
  );
  return (offset) => top - covered + (Math.floor(offset / columns) * height) / Math.ceil(total / columns);
}

function step(event: KeyboardEvent): void {
  const { nextElementSibling, previousElementSibling } = event.target as Element;
  const next = { ArrowDown: nextElementSibling, ArrowUp: previousElementSibling }[event.key];
  if (!(next instanceof HTMLElement)) return;

  event.preventDefault();
  next.focus();
  next.click();
}

function slide({ currentTarget, clientY, buttons }: PointerEvent): void {
  if (buttons === 0) return;
  const letters = [...(currentTarget as Element).querySelectorAll('button')];
  letters.findLast((letter) => letter.getBoundingClientRect().top <= clientY)?.click();
}

function Rail({ letters = [], total }: LetterRailProps): VNode {
  const [current, setCurrent] = useState(0);
  useEffect(() => {
    const follow = (): void => {
      const distanceTo = measureList(total);
      const distances = letters.map(({ offset }) => Math.round(distanceTo(offset)));
      const passed = Math.max(
        0,
        distances.findLastIndex((distance) => distance <= 1),
      );
      const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
      // The chosen letter stays marked if it shares its row with others, or the page ends before it reaches the top.
      setCurrent((chosen) =>
        distances[chosen] === distances[passed] || (isAtEnd && chosen > passed) ? chosen : passed,
      );
    };
    follow();
    addEventListener('scroll', follow, { passive: true });
    return () => removeEventListener('scroll', follow);
  }, [letters, total]);

  const jumpTo = (index: number, offset: number): void => {
    setCurrent(index);
    scrollBy(0, measureList(total)(offset));
  };
  return (
    <nav class="letters" aria-label={words.letters} onKeyDown={step} onPointerMove={slide}>
      {letters.map(({ letter, offset }, i) => (
        <button
          key={letter}
          type="button"
          tabIndex={i === Math.min(current, letters.length - 1) ? 0 : -1}
          aria-current={i === current ? 'true' : undefined}
          onClick={() => jumpTo(i, offset)}
        >
          {letter}
        </button>
      ))}
    </nav>
  );
}

export const LetterRail = ({ letters = [], total }: LetterRailProps): VNode | null =>
  letters.length > 1 && total >= ITEMS_MIN ? <Rail letters={letters} total={total} /> : null;
