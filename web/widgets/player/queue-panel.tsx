// The queue beside the page. A narrow screen shows it on the Now playing page instead.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { lazy, useLocation } from 'preact-iso';
import { store, stored } from '../../api/stored.ts';
import { IconButton } from '../../components/controls.tsx';
import { lazyModule } from '../../components/lazy-module.ts';
import { goBack, navigate } from '../../components/navigate.ts';
import { player as words } from '../../locales/texts.ts';
import { currentAddress } from '../../storage/address.ts';
import { matches } from '../../components/media-query.ts';

const STORED = 'queue panel';
const load = lazyModule(() => import('./queue-list.tsx'));
const QueueList = lazy(() => load().then((module) => module.QueueList));

const isWide = matches('(min-width: 1100px)');

const isOpen = signal(stored(STORED) === 'open');

export const isQueueShown = (path: string): boolean => path === '/playing' || (isWide.value && isOpen.value);

/** Opens the Now playing page, or goes back from there. */
export const toggleLarge = (): void => (currentAddress().pathname === '/playing' ? goBack() : navigate('/playing'));

export function toggleQueue(): void {
  if (currentAddress().pathname === '/playing') return toggleLarge();
  if (!isWide.peek()) return navigate('/playing?view=queue');
  isOpen.value = !isOpen.peek();
  store(STORED, isOpen.peek() ? 'open' : 'closed');
}

export function QueuePanel(): VNode | null {
  const { path } = useLocation();
  if (!isQueueShown(path) || ['/playing', '/party/screen'].includes(path)) return null;
  return (
    <aside class="queue-panel" aria-label={words.queuePanel}>
      <QueueList>
        <IconButton icon="close" label={words.closeQueue} onClick={toggleQueue} />
      </QueueList>
    </aside>
  );
}
