// The bar that keeps a page's title and Play button on the screen once they have scrolled away.
import { signal } from '@preact/signals';
import type { RefObject, VNode } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';

/** The top margin is the bar's height. The bottom one makes a button below the screen count as visible. */
const BELOW_BAR = '-54px 0px 1000% 0px';

const content = signal<{ readonly title: string; readonly button: VNode } | undefined>(undefined);

/** Shows the bar while `original` is above the screen. */
export function useTitleBar(original: RefObject<HTMLElement | null>, title: string, button: VNode): void {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    if (original.current === null) return;
    const observer = new IntersectionObserver((entries) => setShown(!entries.at(-1)?.isIntersecting), {
      rootMargin: BELOW_BAR,
    });
    observer.observe(original.current);
    return () => observer.disconnect();
  }, []);
  useLayoutEffect(() => {
    if (!isShown) return;
    content.value = { title, button };
    return () => void (content.value = undefined);
  });
}

export function TitleBar(): VNode | null {
  if (content.value === undefined) return null;
  const { title, button } = content.value;
  return (
    <section class="title-bar" aria-label={title}>
      {button}
      <b class="cut" dir="auto">
        {title}
      </b>
    </section>
  );
}
