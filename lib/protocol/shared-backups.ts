// The register in which a computer names the backups that contain one of its music folders. It is below `holding/`,
// so it isn't user data.
import * as codec from '../records/codecs.ts';
import { defineValue } from '../records/values.ts';

export const SHARED_BACKUPS_KEY = 'holding/shared-backups';

const backupField = codec.tuple({
  id: codec.checked(String),
  /** When its id file was created, which tells a backup from a copy of it. 0 if the file system doesn't record that. */
  birthMs: codec.count,
});

export type SharedBackup = Readonly<codec.Decoded<typeof backupField>>;

export const SHARED_BACKUPS = defineValue({ backups: codec.list(backupField) });
