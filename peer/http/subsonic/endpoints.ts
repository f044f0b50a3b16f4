// The calls of the Subsonic protocol, by their names. Features add their own.
import { unsupported } from './unsupported.ts';
import { bookmarks } from './bookmarks.ts';
import { browsing } from './browsing.ts';
import type { Endpoints } from './endpoint.ts';
import { info } from './info.ts';
import { jukebox } from './jukebox.ts';
import { lists } from './lists.ts';
import { marks } from './marks.ts';
import { media } from './media.ts';
import { playlists } from './playlists.ts';
import { plays } from './plays.ts';
import { similar } from './similar.ts';
import { system } from './system.ts';
import { transcoding } from './transcoding.ts';

export const ENDPOINTS: Endpoints = {
  ...system,
  ...browsing,
  ...info,
  ...similar,
  ...lists,
  ...media,
  ...transcoding,
  ...playlists,
  ...marks,
  ...plays,
  ...bookmarks,
  ...jukebox,
  ...unsupported,
};

/** The calls that need no login, because apps make them before they log in. */
export const WITHOUT_LOGIN: ReadonlySet<string> = new Set(['getOpenSubsonicExtensions']);

/** The calls that guests may not make. Guests only listen, and report what they have played. */
export const NOT_FOR_GUESTS: ReadonlySet<string> = new Set([
  'createPlaylist',
  'deletePlaylist',
  'setRating',
  'star',
  'unstar',
  'updatePlaylist',
  'createInternetRadioStation',
  'updateInternetRadioStation',
  'deleteInternetRadioStation',
]);
