// Finds the likes, ratings and hidden flags that a person's earlier imports recorded. An import adds none of them
// again, so whatever the person has removed since stays removed.
import type { SongId } from '../../../lib/ids.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { markedIdOf } from '../../user-data/imported-marks.ts';
import { isMarkEntry, type MarkEntry } from '../../user-data/imports/entries.ts';
import type { Part } from '../../user-data/imports/past-imports.ts';
import { lateLikeId } from '../../user-data/late-likes.ts';
import type { CalledSong } from '../../user-data/playlists/playlist-records.ts';
import type { People } from '../../user-data/user-data.ts';

type Mark = Pick<MarkEntry, 'type' | 'what' | 'id'>;

interface Sources {
  readonly people: People;
  readonly match: (songs: readonly CalledSong[]) => Promise<readonly (SongId | undefined)[]>;
}

export interface RecordedMarks {
  has(mark: Mark): boolean;
  /** Whether a like with these names has waited for its song, and was added when that arrived. */
  hasArrived(song: CalledSong): boolean;
}

/** Two imports may name different encodings of one recording, or an album before and after it was renamed. Marks are
 *  therefore compared by their subject. */
export function subjectOf(people: People, profile: Profile, mark: Mark): string {
  const { what, id } = mark;
  if (what === 'song') return people.recordings().idOf(id as SongId);
  return markedIdOf(people, profile, mark) ?? people.imports.writer.albumOrArtist(id)?.id ?? id;
}

/** A mark that is still waiting doesn't count, because the person has had no chance to remove it. */
export async function readRecordedMarks(
  { people, match }: Sources,
  profile: Profile,
  parts: readonly Part[],
): Promise<RecordedMarks> {
  const keyOf = (mark: Mark): string => `${mark.type} ${subjectOf(people, profile, mark)}`;
  const marks = new Set<string>();
  const arrived = new Map<string, CalledSong>();

  for (const { entries } of parts)
    for (const entry of entries) {
      if (isMarkEntry(entry)) marks.add(keyOf(entry));
      if (entry.type === 'lateLike' && !people.lateLikes.slotOf(profile, entry.tags).isWaiting)
        arrived.set(lateLikeId(entry.tags), entry.tags);
    }

  // The entry of a late like keeps the song's names, and never gets its id.
  const songs = arrived.size > 0 ? await match([...arrived.values()]) : [];
  for (const id of songs) if (id) marks.add(keyOf({ type: 'star', what: 'song', id }));

  // A new import has the current id of an album, under which another album's mark may be stored.
  const has = (mark: Mark): boolean => marks.has(mark.what === 'song' ? keyOf(mark) : `${mark.type} ${mark.id}`);
  return { has, hasArrived: (song) => arrived.has(lateLikeId(song)) };
}
