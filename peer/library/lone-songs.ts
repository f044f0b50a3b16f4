// Finds the songs that only one online computer has.
import { inTurns, type Steps, visiting } from '../../lib/async/in-turns.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { playersOf } from '../../storage/library/earlier-files.ts';
import type { Library } from '../../storage/library/library.ts';
import { SongSet } from '../../storage/library/search/song-set.ts';
import type { Holders } from '../../storage/library/song-view.ts';

type IsOnline = (peer: PeerId) => boolean;

const TRACKS_PER_STEP = 2_048;

const latest = new WeakMap<Library, { readonly state: string; readonly songs: Promise<SongSet> }>();

/** A text that changes whenever `loneSongs` may. */
export function loneStateOf(library: Library, isOnline: IsOnline): string {
  const online = new Set(library.holderCounts.flatMap(([holders]) => playersOf(holders).filter(isOnline)));
  return `${library.version} ${library.holdersVersion} ${[...online].join()}`;
}

function* findLoneSongs(library: Library, isOnline: IsOnline): Steps<SongSet> {
  // Most tracks have one encoding, and then their holders alone decide.
  const verdicts = new Map<Holders, boolean>();
  const isLone = (track: LibrarySong): boolean => {
    const holders = library.recordings.standsAlone(track) ? track.holders : undefined;
    const verdict = (holders && verdicts.get(holders)) ?? library.machinesOf(track).filter(isOnline).length === 1;
    if (holders) verdicts.set(holders, verdict);
    return verdict;
  };

  const { songs } = library.index.parts;
  const lone = new SongSet(songs.end);
  yield* visiting(library.glanceAtTracks(), TRACKS_PER_STEP, (track) => {
    if (isLone(track)) lone.add(songs.find(track.id));
  });
  return lone;
}

/** The songs by their numbers in the search index. */
export function loneSongs(library: Library, isOnline: IsOnline): Promise<SongSet> {
  const state = loneStateOf(library, isOnline);
  const kept = latest.get(library);
  const songs = kept?.state === state ? kept.songs : inTurns(findLoneSongs(library, isOnline));
  latest.set(library, { state, songs });
  return songs;
}
