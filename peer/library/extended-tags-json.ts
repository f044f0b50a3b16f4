// The tags of a song that most files lack. They are left out where they are empty, so that long lists stay small.
import type { SongJson } from '../../lib/api/songs.ts';
import type { FileDetails } from '../../lib/music/file-details.ts';

/** A MusicBrainz id in its usual form. Registers hold only its 32 digits. */
export const uuidOf = (digits: string): string => digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');

export function extendedTagsJson(details: FileDetails): Partial<SongJson> {
  const { sort, musicBrainz, bpm, comment, explicit, isrcs, moods, groupings, works, movements, contributors } =
    details;
  return {
    ...(sort.title !== '' && { sortTitle: sort.title }),
    ...(musicBrainz.recording !== '' && { musicBrainzId: uuidOf(musicBrainz.recording) }),
    ...(bpm > 0 && { bpm }),
    ...(comment !== '' && { comment }),
    ...(explicit !== '' && { explicit }),
    ...(isrcs.length > 0 && { isrcs: [...isrcs] }),
    ...(moods.length > 0 && { moods: [...moods] }),
    ...(groupings.length > 0 && { groupings: [...groupings] }),
    ...(works.length > 0 && { works: [...works] }),
    ...(movements.length > 0 && {
      movements: movements.map(({ name, number, count }) => ({
        name,
        ...(number > 0 && { number }),
        ...(count > 0 && { count }),
      })),
    }),
    ...(contributors.length > 0 && { contributors: [...contributors] }),
  };
}
