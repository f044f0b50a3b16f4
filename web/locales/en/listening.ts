// Texts of Liked Songs and the listening history.
import { common } from './common.ts';
import { number, plural } from './intl.ts';

export const liked = {
  none: 'Songs you like will appear here',
  noneMore: 'Select the heart next to a song to save it.',
  browse: 'Browse songs',
  missing: (count: number): string =>
    `${common.songs(count)} that you liked ${plural(count, { one: 'is', other: 'are' })} no longer in your library.`,
  filter: 'Search in Liked Songs',
};

export const history = {
  recent: 'Recently played',
  top: 'Most played',
  allTime: 'All time',
  topSongs: 'Top songs',
  topArtists: 'Top artists',
  topAlbums: 'Top albums',
  latest: (count: number): string => `Showing the last ${common.songs(count)} you played.`,
  none: 'Nothing played yet',
  noneMore: 'Songs you listen to will appear here.',
};

export const historySettings = {
  title: 'Listening history',
  about: 'Your history is used for mixes, radio and charts. It’s stored on the computers in your house.',
  counts: 'Use my history for recommendations',
  forget: 'Clear listening history',
  forgetMore: (plays: number): string =>
    plural(plays, {
      one: 'This removes 1 play from your history on all computers.',
      other: `This removes ${number(plays)} plays from your history on all computers.`,
    }),
  forgetNeedsLogin: 'Anyone can use your name in an open house, so to clear your history, first [allow this device].',
  forgotten: 'Listening history cleared',
};
