// OpenSubsonic's optional song fields that come straight from the tags.
import type { SongJson } from '../../../lib/api/songs.ts';
import { artistIdOf } from '../../../storage/library/names.ts';
import type { Content } from './response.ts';

/** Most songs have none of these fields, so they are only added where they have a value. */
export function addSongTags(shown: Record<string, unknown>, song: SongJson): void {
  if (song.bpm) shown['bpm'] = song.bpm;
  if (song.comment) shown['comment'] = song.comment;
  if (song.sortTitle) shown['sortName'] = song.sortTitle;
  if (song.musicBrainzId) shown['musicBrainzId'] = song.musicBrainzId;
  if (song.isrcs) shown['isrc'] = song.isrcs;

  if (song.moods) shown['moods'] = song.moods;
  if (song.groupings) shown['groupings'] = song.groupings;
  if (song.explicit) shown['explicitStatus'] = song.explicit;

  if (song.composers?.length || song.contributors?.length) shown['contributors'] = contributorsShown(song);
  if (song.works) shown['works'] = song.works.map((name) => ({ name }));
  if (song.movements) shown['movements'] = song.movements;
}

/** The specification requires an artist id. It leads to an artist only if that person also has songs of their own. */
function contributorsShown({ composers = [], contributors = [] }: SongJson): Content[] {
  const all = [...composers.map((name) => ({ role: 'composer', name })), ...contributors];
  return all.map(({ name, ...role }) => ({ ...role, artist: { id: artistIdOf(name), name } }));
}
