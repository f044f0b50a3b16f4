// The title and artist to display for a song, with placeholders for missing tags.
import type { SongJson } from '../../lib/api/songs.ts';
import { common } from '../i18n/common.ts';

export const titleOf = ({ title }: SongJson): string => title || common.unknownTitle;
export const artistOf = ({ artist }: SongJson): string => artist || common.unknownArtist;
