// The texts of the first screen, in the language of the page. boot.ts loads them before it starts the app.
import * as english from './en/first.ts';
import { translate } from './language.ts';

export const {
  charts,
  common,
  devices,
  diskFailure,
  errors,
  expiredLink,
  frame,
  home,
  login,
  loginErrorReasons,
  marks,
  mixes,
  movedBanner,
  nameField,
  party,
  player,
  profiles,
  radio,
  reasons,
  songList,
  songMenu,
  songs,
} = translate(english);
