// Everything that can happen in a story. CONTRIBUTING.md says how to add an action.
import type { Action } from './action.ts';
import { COMPUTER_ACTIONS } from './actions/computers.ts';
import { DEPARTURE_ACTIONS } from './actions/departures.ts';
import { FILE_ACTIONS } from './actions/files.ts';
import { LISTENING_ACTIONS } from './actions/listening.ts';
import { RECOVERY_ACTIONS } from './actions/recovery.ts';

export const ACTIONS: Readonly<Record<string, Action>> = {
  ...COMPUTER_ACTIONS,
  ...DEPARTURE_ACTIONS,
  ...FILE_ACTIONS,
  ...LISTENING_ACTIONS,
  ...RECOVERY_ACTIONS,
};
