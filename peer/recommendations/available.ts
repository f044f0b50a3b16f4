// Decides which songs can be suggested. The main thread and the builder process use the same rule.
import type { PeerId } from '../../lib/ids.ts';
import { isLong } from '../../lib/playback/long-in-radio.ts';
import { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import { isAudiobook } from '../../storage/library/audiobooks.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Sources } from './ranking.ts';

type IsOnline = (peer: PeerId) => boolean;

export const availableIn =
  (library: Library, isOnline: IsOnline, { withAudiobooks = false, withLong = false } = {}): Sources['isHere'] =>
  (track) => {
    const song = track instanceof LibrarySong && track.exists ? track : library.song(track.id);
    // The file behind a cue sheet has a sound of its own, but only its tracks are songs.
    if (song === undefined || song.is('image')) return false;

    const suits = isAudiobook(song) ? withAudiobooks : withLong || !isLong(song);
    return suits && library.machinesOf(song).some(isOnline);
  };

/** The online computers that have music, and the number of encodings that they have between them. */
export function onlineMusic(library: Library, isOnline: IsOnline): { online: ReadonlySet<PeerId>; encodings: number } {
  const online = new Set<PeerId>();
  let encodings = 0;
  for (const [{ owners, copiers, unreadable = [], outdated = [] }, count] of library.holderCounts) {
    const holders = [...owners, ...copiers, ...unreadable, ...outdated].filter(isOnline);
    for (const peer of holders) online.add(peer);
    if (holders.length > 0) encodings += count;
  }
  return { online, encodings };
}
