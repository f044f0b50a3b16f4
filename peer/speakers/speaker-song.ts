// Describes the song that a speaker is playing and the one that follows, each with the gain that levels its volume.
import type { QueuePageJson } from '../../lib/api/playback.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { gainOf } from '../../lib/music/loudness.ts';
import type { Listening } from '../../lib/music/play-time.ts';
import type { EntryId } from '../../lib/music/queue-edits.ts';
import type { DriftCorrector } from './drift-corrector.ts';

export interface Levelled {
  readonly song: SongJson;
  readonly gainDb: number;
}

/** The gain that levels an entry, which depends on its neighbours. On repeat, the next entry can be outside the page.
 *  Its neighbour is then the song that it follows. */
export function gainIn({ entries = [], song: current }: QueuePageJson, entry: EntryId, song: SongJson): number {
  const index = entries.findIndex(({ id }) => id === entry);
  const songAt = (offset: number) => (index < 0 ? [current, song][offset + 1] : entries[index + offset]?.song);
  // The speaker's mpv converts every song to stereo.
  return gainOf(songAt, { splitsMono: true });
}

/** The song that the output is playing. It keeps the gain that it began with. */
export interface Playing extends Levelled {
  queue: QueuePageJson;
  /** It is ahead of the queue's entry from when the output moves on by itself until the queue has caught up. */
  entry: EntryId;
  /** The entry that the output has preloaded. */
  next?: NextEntry | undefined;
  readonly listening: Listening;
  readonly drift: DriftCorrector;
  /** How often it was started again after being cut off. */
  restarts: number;
  /** Whether the output has said that it can't play the song. */
  hasFailed?: boolean;
}

interface NextEntry extends Levelled {
  readonly id: EntryId;
}

export function nextEntryOf(queue: QueuePageJson): NextEntry | undefined {
  const { id, song } = queue.next ?? {};
  return id !== undefined && song ? { id, song, gainDb: gainIn(queue, id, song) } : undefined;
}
