// Texts of radio, mixes and charts.
import { common } from './common.ts';
import { number, plural } from './intl.ts';

const times = (count: number): string =>
  count === 2 ? 'twice' : plural(count, { one: 'once', other: `${number(count)} times` });

/** Reason why a song is there: the end of a sentence that the song begins. */
export const reasons = {
  start: 'Your starting point',
  added: 'Added by you',
  skipped: 'Skipped, so you’ll hear fewer like it',
  sound: (title: string): string => `Sounds like ${title}`,
  played: (title: string, count: number): string => `Played ${times(count)} alongside ${title}`,
  playlists: (title: string, count: number): string =>
    plural(count, { one: `In a playlist with ${title}`, other: `In ${number(count)} playlists with ${title}` }),
  loved: (person: string | null, title: string): string =>
    person === null ? `You like both this and ${title}` : `${person} likes both this and ${title}`,
  artist: (name: string): string => `Also by ${name}`,
  genre: (genre: string, year: number): string => (year > 0 ? `${genre} from ${year}` : genre),
  favourite: (person: string | null): string => (person === null ? 'In your Liked Songs' : `Liked by ${person}`),
  lastHeard: (person: string | null, month: string): string =>
    person === null
      ? `An old favourite, last played in ${month}`
      : `One of ${person}’s favourites, last played in ${month}`,
  both: (person: string): string => `${person} listens to this too`,
  rest: 'From elsewhere in your library',
};

export const radio = {
  radio: 'Radio',
  from: 'Radio based on',
  fromIt: 'Start radio',
  /** Name of a radio, as of a station. */
  radioOf: (name: string): string => `${name} Radio`,
  songs: 'Radio queue',
  keep: 'Save as playlist',
  near: 'Similar',
  far: 'Varied',
  howFar: (name: string): string => `How much to vary from ${name}`,
  less: (title: string): string => `Less like ${title}`,
  lessLike: (title: string): string => `You’ll hear fewer songs like ${title}`,
  learns: 'More songs are added as you listen. Skipping a song fine-tunes the radio.',
  plays: 'Press play for an endless mix of similar songs.',
};

export const mixes = {
  made: 'Made for you',
  madeMore: 'Updated every morning',
  madeFor: (name: string | null): string => `Made for ${name ?? 'you'} · Updated daily`,
  names: {
    artist: (name: string): string => `More like ${name}`,
    forgotten: (): string => 'Forgotten favourites',
    together: (name: string): string => `${name} and you`,
    new: (): string => 'New to you',
    genre: (name: string): string => `${name} mix`,
  },
  /** Lines below the names. */
  about: {
    artist: (count: number): string => (count > 0 ? `You played them ${times(count)} this week` : 'From your library'),
    forgotten: 'Songs you haven’t played in a while',
    together: 'Songs you both listen to',
    new: 'Based on what you listen to',
    genre: 'From your whole library',
  },
  keep: 'Save as playlist',
  kept: (name: string): string => `Saved “${name}” to your playlists`,
  basis: 'About this mix',
  from: {
    artist: (name: string, count: number): string =>
      count > 0 ? `You played ${name} ${times(count)} this week.` : `${name} was picked at random.`,
    forgotten: (): string => 'You liked these songs or played them often, but haven’t listened to them for two months.',
    together: (name: string): string => `You and ${name} have both played these songs.`,
    new: (): string => 'You haven’t played these songs yet. They’re similar to the ones you like and play most.',
    genre: (name: string): string => `A new selection of ${name} songs every day.`,
  },
  compared: (songs: number): string =>
    songs > 0
      ? `Recommendations are based on how ${common.songs(songs)} sound and on what people play together.`
      : 'Recommendations are based on song tags and on what people play together.',
  inside: 'No online service is involved.',
  gone: 'This mix has expired',
  goneMore: 'You’ll find today’s mixes on Home.',
};

export const charts = {
  favourites: 'Most played at home',
  lately: 'Last 30 days',
  all: 'See all',
  time: 'Period',
  months: 'Months',
  years: 'Years',
  sum: (plays: number, length: string): string =>
    plays === 0 ? 'Nothing was played in this period.' : `${common.songs(plays)} played, ${length} in total`,
  times,
};
