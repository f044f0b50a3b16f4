// Finds the people who uploaded an album.
import type { UploadsJson } from '../../../lib/api/uploads.ts';
import { currentNameIn } from '../../../lib/user-data/profile-names.ts';
import { profiles } from '../../api/session.ts';

export function uploadersOf(albumId: string, uploads: UploadsJson | undefined): string[] {
  const matching = uploads?.recent.filter(({ albums }) => albums.some(({ id }) => id === albumId));
  return [...new Set(matching?.map(({ profile }) => currentNameIn(profiles.value, profile)))];
}
