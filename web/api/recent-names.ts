// Names that have logged in on this device, which the login page offers.
import { store, storedJson } from './stored.ts';

const STORED = 'names';
const KEPT = 4;

export const recentNames = (): readonly string[] => storedJson(STORED) ?? [];

export const rememberName = (name: string): void =>
  store(STORED, JSON.stringify([name, ...recentNames().filter((one) => one !== name)].slice(0, KEPT)));

/** Replaces the names of people who have been renamed. */
export function updateRecentNames(currentName: (name: string) => string): void {
  if (recentNames().length > 0) store(STORED, JSON.stringify([...new Set(recentNames().map(currentName))]));
}
