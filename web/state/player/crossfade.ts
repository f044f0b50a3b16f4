// This browser's crossfade setting, and the songs that it applies to.
import { signal } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';
import { store, stored } from '../../api/stored.ts';
import { isResumable } from './bookmarks.ts';
import { currentOf, type Queue } from './queue.ts';
import { playsInGroup } from './shared-queue.ts';

const STORED = 'crossfade';
/** The engine loads the next song at least 16 seconds ahead. */
export const CROSSFADE_SECONDS_MAX = 12;
/** The part of a song that one fade may take, so that a short song is also heard alone. */
const SHARE_MAX = 1 / 3;

/** In seconds; 0 is off. */
export const crossfade = signal(Number(stored(STORED)) || 0);

export function setCrossfade(seconds: number): void {
  crossfade.value = seconds;
  store(STORED, String(seconds));
}

/** A recording with a bookmark has to play to its end to count as finished. */
const canFade = (song: SongJson): boolean => !isResumable(song);

/** The seconds by which the next song overlaps the current one. Rooms in sync rely on songs not overlapping. */
export function crossfadeInto(next: SongJson | undefined, queue: Queue): number {
  const song = currentOf(queue)?.song;
  if (!song || !next || song.id === next.id || playsInGroup.value || !canFade(song) || !canFade(next)) return 0;

  // An album that is played in order stays gapless. In a shuffled queue, that only applies to consecutive tracks.
  const isInOrder = !queue.source.isShuffled || (next.disc === song.disc && next.track === song.track + 1);
  if (song.albumId !== null && song.albumId === next.albumId && isInOrder) return 0;
  return Math.min(crossfade.value, (SHARE_MAX * Math.min(song.durationMs, next.durationMs)) / 1000);
}
