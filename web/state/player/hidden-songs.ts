// The songs that this person has hidden. library/marks.ts keeps them up to date.
import { signal } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';

export const hidden = signal<ReadonlySet<string>>(new Set());

/** The id that a song's marks are listed under, on whichever album it is. Older computers know no recordings. */
export const recordingOf = (song: SongJson): string => song.recordingId ?? song.id;

/** Hidden artists are listed by their tracks, which may not stand for their recordings. */
export const isAmong = (song: SongJson, ids: ReadonlySet<string>): boolean =>
  ids.has(song.id) || ids.has(recordingOf(song));

/** Songs that are left out whenever something is played that was not chosen one by one. */
export const withoutHidden = (songs: readonly SongJson[]): SongJson[] =>
  songs.filter((song) => !isAmong(song, hidden.peek()));
