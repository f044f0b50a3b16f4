// Lets an import show the wishlist as it will be afterwards, even in a preview.
import { calledSongOf, ITEM, ITEM_KEY } from '../../user-data/playlists/playlist-records.ts';
import type { MissingMusic } from '../wishlist/missing-music.ts';
import type { PlanOptions, Step } from './step.ts';

/** Passes the steps on, and adds what they would store to `music`. */
export function* addingTo(music: MissingMusic, steps: Iterable<Step>, header: PlanOptions['header']): Generator<Step> {
  for (const step of steps) {
    const { entries, changes } = step;
    music.addEntries(entries, header);
    for (const entry of entries) if (entry.type === 'lateLike' && entry.isOwned) music.addSong(entry.tags, 'like');
    for (const { key, value } of entries[0]?.type === 'playlist' ? changes : []) {
      const tags = value && ITEM_KEY.parse(key) && calledSongOf(ITEM.decode(value));
      if (tags) music.addSong(tags, 'playlist');
    }
    yield step;
  }
}
