// The first letters of the list, at the edge of the screen. A press jumps there.
import type { ReadonlySignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import type { Input } from '../../../lib/api/request.ts';
import { useQuery } from '../../api/use-query.ts';
import './letters.css';
import { order, query } from './list.ts';
import { songs as words } from '../../locales/texts.ts';

const ORDERS_WITH_LETTERS = ['title', 'artist', 'album'] as const;

interface LetterRailProps {
  /** The index of the first song on the screen. As a signal, it doesn't render the page again on each scroll. */
  readonly top: ReadonlySignal<number>;
  readonly onJump: (offset: number) => void;
}

export function LetterRail({ top, onJump }: LetterRailProps) {
  const by = ORDERS_WITH_LETTERS.find((one) => one === order.value.by);
  const hasLetters = by !== undefined;
  const input: Input<'GET /api/songs/letters'> | null = hasLetters ? { query: { ...query.value, order: by } } : null;
  const letters = useQuery('GET /api/songs/letters', input).value.value?.letters ?? [];
  const current = letters.findLast(({ offset }) => offset <= top.value);
  const rail = useRef<HTMLElement>(null);
  useEffect(() => {
    for (const button of rail.current?.querySelectorAll('button') ?? [])
      button.tabIndex = button.hasAttribute('aria-current') ? 0 : -1;
  });
  const press = (event: KeyboardEvent): void => {
    const { nextElementSibling, previousElementSibling } = event.target as Element;
    const next = { ArrowDown: nextElementSibling, ArrowUp: previousElementSibling }[event.key];
    if (!(next instanceof HTMLElement)) return;
    event.preventDefault();
    next.focus();
    next.click();
  };
  if (!hasLetters || letters.length < 2) return null;
  return (
    <nav class="letters" aria-label={words.letters} ref={rail} onKeyDown={press}>
      {letters.map(({ letter, offset }) => (
        <button
          key={letter}
          type="button"
          aria-current={letter === current?.letter ? 'true' : undefined}
          onClick={() => onJump(offset)}
        >
          {letter}
        </button>
      ))}
    </nav>
  );
}
