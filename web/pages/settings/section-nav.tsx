// The navigation beside the settings, which highlights the visible section.
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { settings as words } from '../../locales/later-texts.ts';

interface Place {
  readonly id: string;
  readonly title: string;
}

/** A part is being read once its heading has come this near to the upper edge. */
const NEAR_PIXELS = 160;

const partsIn = (box: Element): HTMLElement[] => [...box.querySelectorAll<HTMLElement>('section[data-title]')];

/** @param box returns the element with the parts, which come and go with the rights of the reader */
export function SectionNav({ box }: { readonly box: () => Element | null }) {
  const places = useSignal<readonly Place[]>([]);
  const current = useSignal('');
  useEffect(() => {
    const parent = box();
    if (parent === null) return;
    const look = (): void => {
      const parts = partsIn(parent).filter((part) => part.offsetParent !== null);
      places.value = parts.map(({ id, dataset }) => ({ id, title: dataset['title'] ?? '' }));
      const passed = parts.filter((part) => part.getBoundingClientRect().top < NEAR_PIXELS);
      // The last parts are too short to come that near.
      const isEnd = scrollY > 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
      current.value = (isEnd ? parts.at(-1) : (passed.at(-1) ?? parts[0]))?.id ?? '';
    };
    look();
    const watch = new MutationObserver(look);
    watch.observe(parent, { childList: true, subtree: true });
    addEventListener('scroll', look, { passive: true });
    return () => {
      watch.disconnect();
      removeEventListener('scroll', look);
    };
  }, []);
  return (
    <nav class="jump" aria-label={words.onThisPage}>
      {places.value.map(({ id, title }) => (
        <a key={id} href={`#${id}`} aria-current={id === current.value || undefined}>
          {title}
        </a>
      ))}
    </nav>
  );
}
