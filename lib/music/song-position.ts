// A song's position in its album, for clients that sort songs themselves. The computers decide that order.
import type { SongJson } from '../api/songs.ts';
import { splitDisc } from './names.ts';

export const discOf = ({ album, disc, shownDisc }: Pick<SongJson, 'album' | 'disc' | 'shownDisc'>): number =>
  shownDisc ?? (splitDisc(album).disc || disc || 1);

/** Releases up to 0.8 send no position, and neither does an album whose track numbers give the order. */
export const positionOf = ({ position, track }: Pick<SongJson, 'position' | 'track'>): number => position ?? track;
