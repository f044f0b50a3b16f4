// The songs that this person has hidden. library/marks.ts keeps them up to date.
import { signal } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';

export const hidden = signal<ReadonlySet<string>>(new Set());

/** The songs of hidden albums, genres, computers and playlists, which play only when chosen. */
export const notShuffled = signal<ReadonlySet<string>>(new Set());

export const isLeftOutOfShuffle = (id: string): boolean => notShuffled.peek().has(id);

/** The id that a song's marks are listed under, on whichever album it is. */
export const recordingOf = (song: SongJson): string => song.recordingId ?? song.id;

/** Checks both ids, because a hidden artist's songs are listed by track id, which may differ from the recording's. */
export const isAmong = (song: SongJson, ids: ReadonlySet<string>): boolean =>
  ids.has(song.id) || ids.has(recordingOf(song));

/** Whether this person has hidden a song or its artist. */
export const isHidden = (song: SongJson): boolean => isAmong(song, hidden.value);
