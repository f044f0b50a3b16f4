// Moves a person's downloads and unsent changes to a house that was rebuilt from a backup. To this browser, that looks
// like a friend's house at the same address, so the person has to confirm the move.
import { DownloadStore } from '../../storage/downloads.ts';
import { Outbox } from '../../storage/outbox.ts';
import { recordingOf } from '../library/marks.ts';
import { listenerOf } from './library/listener.ts';
import { isAtHome, type Owner, owner, storesElsewhere, switchStore } from './owner.ts';

/** A store from another house at this address, which the current owner could take over. */
export interface Offer {
  readonly to: Owner;
  readonly store: DownloadStore;
}

export async function offersFor(to: Owner): Promise<Offer[]> {
  const offers = storesElsewhere().map(async (name) => {
    const store = new DownloadStore(name);
    return (await store.ids('list')).length + new Outbox(name).all().length > 0 ? { to, store } : [];
  });
  return (await Promise.all(offers)).flat();
}

/** Merges the current store into the earlier one, and switches to that. It goes this way round because a phone may have
 *  no room for a copy of the earlier store. */
export async function takeOver({ to, store }: Offer): Promise<void> {
  if (!(await isAtHome(to))) return;

  for (const kind of ['audio', 'covers', 'lyrics', 'chapters', 'list'] as const)
    for (const [id, value] of await to.store.all(kind))
      if (!(await store.get(kind, id))) await store.set(kind, id, value);

  const outbox = new Outbox(store.name);
  const stillLiked = (ids: string[]): ReadonlySet<string> => listenerOf(undefined, ids, outbox.all()).liked;
  for (const list of await store.lists()) {
    const ids = list.songs.map(recordingOf);
    await store.set('list', list.href, { ...list, awaited: list.href === '/liked' ? [...stillLiked(ids)] : ids });
  }

  const remembered = await store.get('remembered', '');
  // A second tap must not swap the stores back.
  if (owner.peek() !== to) return;
  outbox.takeOver(to.outbox, remembered?.playlists ?? []);
  switchStore(to, store.name);
  await to.store.clear();
}
