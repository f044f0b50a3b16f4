// Names that logged in on this device, for the doors of the login page.
import { store, storedJson } from './stored.ts';

const STORED = 'names';
const KEPT = 4;

export const namesHere = (): readonly string[] => storedJson(STORED) ?? [];

export const rememberName = (name: string): void =>
  store(STORED, JSON.stringify([name, ...namesHere().filter((one) => one !== name)].slice(0, KEPT)));
