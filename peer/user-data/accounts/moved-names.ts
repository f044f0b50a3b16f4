// The first name of a person who was copied to a network whose names were unknown. No namesake can have it.
import type { Profile } from '../base/profile.ts';
import { numbered } from './account-names.ts';

/** Such as `anna-301234567`. @param fingerprint hexadecimal digits that all computers of the household agree on */
export const movedName = (profile: Profile, fingerprint = '0000000'): string =>
  numbered(profile, Number.parseInt(`1${fingerprint.slice(0, 7)}`, 16));

/** Whether a profile was created by moving someone whose profile was `original`. */
export const wasMovedFrom = (original: Profile, profile: Profile): boolean =>
  /-\d{9}$/.test(profile) && numbered(original, Number(profile.slice(-9))) === profile;
