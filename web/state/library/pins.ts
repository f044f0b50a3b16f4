// Pinning albums and playlists to the computer that serves this page. Only its owner can do that.
import type { Collection, PinnedCollectionJson } from '../../../lib/api/copies.ts';
import { api, apiHere } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { showToast } from '../../components/toast.tsx';
import { pins as words } from '../../locales/later-texts.ts';

/** Undefined for anyone but an owner, and on releases before 0.3. */
export const usePins = (): readonly PinnedCollectionJson[] | undefined =>
  useQuery('GET /api/pins/collections', session.value?.owner ? {} : null, ['cache', 'catalog', 'members']).value.value;

export const setPinned = (collection: Collection, pinned: boolean): Promise<unknown> =>
  apiHere('POST /api/pins/collections', { body: { ...collection, pinned } });

/** The menu item that pins or unpins a collection, if this person may. */
export const usePinItems = (collection: Collection): MenuItem[] => pinItems(collection, usePins());

/** Like `usePinItems`, outside a component. */
export async function loadPinItems(collection: Collection): Promise<MenuItem[]> {
  if (!session.peek()?.owner || !isConnected.peek()) return [];
  return pinItems(collection, await api('GET /api/pins/collections').catch(() => undefined));
}

function pinItems(collection: Collection, pins: readonly PinnedCollectionJson[] | undefined): MenuItem[] {
  if (pins === undefined) return [];
  const computer = status.value?.peer.name ?? '';
  const isPinned = pins.some(({ kind, id }) => kind === collection.kind && id === collection.id);
  const act = async (): Promise<void> => {
    await setPinned(collection, !isPinned);
    showToast(isPinned ? words.unpinned(computer) : words.pinned(computer));
  };
  return [{ icon: 'computer', text: isPinned ? words.unpin(computer) : words.pin(computer), act }];
}
