// The texts of everything that loads after the first screen, in the language of the page. `later()` loads them first.
// Modules of the first screen must not import this, or they would read the texts before their translation arrives.
import * as english from './en/later.ts';
import { translate } from './language.ts';

export const {
  addDevices,
  albumPage,
  apps,
  artistPage,
  computer,
  copies,
  correctPage,
  damage,
  folders,
  genrePages,
  history,
  house,
  imports,
  jobs,
  liked,
  lists,
  log,
  network,
  networkTrouble,
  notices,
  people,
  picker,
  pins,
  playlists,
  privacy,
  recovery,
  settings,
  smart,
  smartRules,
  songDetails,
  unreachable,
  welcome,
} = translate(english);
