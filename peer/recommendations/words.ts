// Turns the reason for a recommendation into JSON for the API, and into an English sentence.
import type { ReasonJson } from '../../lib/api/recommendations.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { Reason } from './reasons.ts';
import type { Viewer } from '../user-data/viewer.ts';
import { UNDATED_BEFORE } from '../user-data/play.ts';

export interface ReasonLookups {
  readonly titleOf: (song: SongId) => string;
  readonly nameOf: (profile: Profile) => string;
}

/** @param song the recommended song */
export function reasonJson(reason: Reason, song: SongJson, { titleOf, nameOf }: ReasonLookups): ReasonJson {
  const { kind } = reason;
  return {
    kind,
    ...('song' in reason && { song: reason.song, title: titleOf(reason.song) }),
    ...('times' in reason && { times: reason.times }),
    ...('person' in reason && { person: nameOf(reason.person) }),
    ...('lastAt' in reason && { lastAtMs: reason.lastAt < UNDATED_BEFORE ? 0 : reason.lastAt }),
    ...(kind === 'genre' && { genre: song.genre[0] ?? '', year: song.year }),
  };
}

/** Created on first use, because loading the calendar data would slow every start. */
let months: Intl.DateTimeFormat | undefined;
const monthOf = (atMs: number): string =>
  (months ??= new Intl.DateTimeFormat('en', { month: 'long', year: 'numeric' })).format(atMs);

/** The sentence, without a capital and a full stop. */
export function reasonText(
  { kind, title = '', times = 0, person = '', genre = '', year = 0, lastAtMs = 0 }: ReasonJson,
  song: SongJson,
): string {
  switch (kind) {
    case 'start':
      return 'your starting point';
    case 'sound':
      return `sounds like ${title}`;
    case 'played':
      return `played ${times === 2 ? 'twice' : `${times} times`} with ${title}`;
    case 'playlists':
      return times === 1 ? `in a playlist with ${title}` : `in ${times} playlists with ${title}`;
    case 'loved':
      return `${person} likes this and ${title}`;
    case 'artist':
      return `also by ${song.artist}`;
    case 'genre':
      return year > 0 ? `${genre} from ${year}` : genre;
    case 'favourite':
      return lastAtMs > 0 ? `${person} liked it and last played it in ${monthOf(lastAtMs)}` : `${person} likes it`;
    case 'both':
      return `${person} plays it too`;
    case 'rest':
      return 'no closer matches left';
    default:
      return 'recommended for you';
  }
}

/** Replaces a reason that describes listening which the viewer may not see. */
export function visibleReason(reason: ReasonJson, song: SongJson, viewer: Pick<Viewer, 'seesListeningOf'>): ReasonJson {
  if (reason.person === undefined || reason.kind === 'playlists' || viewer.seesListeningOf(reason.person))
    return reason;
  const [genre] = song.genre;
  return genre === undefined ? { kind: 'rest' } : { kind: 'genre', genre, year: song.year };
}
