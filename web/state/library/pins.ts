// Pinning albums and playlists to the computer that serves this page. Only its owner can do that.
import type { Collection, PinnedCollectionJson } from '../../../lib/api/copies.ts';
import { apiHere } from '../../api/client.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { useAnswer } from '../../api/use-query.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { tell } from '../../components/toast.tsx';
import { inLanguage } from '../../i18n/language.ts';

const en = {
  pin: (computer: string): string => `Keep on ${computer}`,
  unpin: (computer: string): string => `Stop keeping on ${computer}`,
  pinned: (computer: string): string => `Downloading to ${computer}, where it will play offline`,
  unpinned: (computer: string): string => `No longer kept on ${computer}`,
};
const words = inLanguage<typeof en>({
  en,
  es: {
    pin: (computer) => `Guardar en ${computer}`,
    unpin: (computer) => `Dejar de guardar en ${computer}`,
    pinned: (computer) => `Descargando en ${computer} para escuchar sin conexión`,
    unpinned: (computer) => `Ya no se guarda en ${computer}`,
  },
});

/** Undefined for anyone but an owner, and on a computer with an older version. */
export const usePins = (): readonly PinnedCollectionJson[] | undefined =>
  useAnswer('GET /api/pins/collections', session.value?.owner ? {} : null, ['cache', 'catalog', 'members']).value.value;

export const setPinned = (collection: Collection, pinned: boolean): Promise<unknown> =>
  apiHere('POST /api/pins/collections', { body: { ...collection, pinned } });

/** The menu item that pins or unpins a collection, if this person may. */
export function usePinItems(collection: Collection): MenuItem[] {
  const pins = usePins();
  if (pins === undefined) return [];
  const computer = status.value?.peer.name ?? '';
  const isPinned = pins.some(({ kind, id }) => kind === collection.kind && id === collection.id);
  const act = async (): Promise<void> => {
    await setPinned(collection, !isPinned);
    tell(isPinned ? words.unpinned(computer) : words.pinned(computer));
  };
  return [{ icon: 'computer', text: isPinned ? words.unpin(computer) : words.pin(computer), act }];
}
