// Restores deleted songs or a lost computer's songs from their copies.
import { resolve } from 'node:path';
import type { DeletedSongJson, RestoreJson } from '../../../lib/api/recovery.ts';
import { putBack } from '../../../lib/api/trash-client.ts';
import { PeerError } from '../../../lib/errors.ts';
import { RESTORE_SONGS_MAX } from '../../../lib/limits.ts';
import { missingFolderHint } from '../../../peer/recovery/missing-folder.ts';
import { Client } from '../../client.ts';
import { FAILED } from '../../exit.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { checkOutcome } from '../../output/obstacles.ts';
import { print } from '../../output/print.ts';
import {
  COPIES_DISK_MISSING,
  deletedSongsText,
  isIncomplete,
  REST_IN_TRASH,
  restoredText,
} from '../../output/recovery.ts';
import { lookOf } from '../../output/table.ts';
import { plural, printable, quoted } from '../../output/text.ts';
import { program } from '../../program.ts';
import { findComputer } from '../../resolve/peer.ts';
import { followRestore } from './follow-restore.ts';
import { deletedSongs } from './trash.ts';

export interface RestoreOptions extends DataOptions {
  readonly deleted?: boolean;
  readonly machine?: string;
  readonly copyOnly?: boolean;
  readonly from?: string;
  readonly house?: string;
  readonly onlyMissing?: boolean;
  readonly inPlace?: boolean;
  readonly originalNames?: boolean;
  readonly backup?: string;
  readonly database?: boolean;
  readonly passwordStdin?: boolean;
  readonly list?: boolean;
  readonly only?: string;
  readonly playlist?: string;
  readonly withData?: boolean;
  readonly profile?: string;
  readonly yes?: boolean;
  readonly cancel?: boolean;
  readonly to?: string;
  readonly json?: boolean;
}

const UNDONE_IN_PLACE = 'To put back the songs of an undone upload, use --in-place instead of --to.';

function asRestore(songs: readonly DeletedSongJson[]): RestoreJson {
  const bytes = songs.reduce((sum, song) => sum + song.bytes, 0);
  const counts = { songs: songs.length, restored: songs.length, existing: 0, missing: 0, bytes, doneBytes: bytes };
  return { state: 'done', error: null, to: '', shared: true, ...counts, problems: [] };
}

function checkUsage(words: readonly string[], options: RestoreOptions): void {
  const { deleted, machine, copyOnly, backup, cancel, to } = options;
  const { database, from, house, inPlace, originalNames } = options;
  const needsFolder = machine !== undefined || copyOnly === true;

  const fail = (message: string): never => {
    throw new PeerError('BAD_USAGE', message);
  };

  if ([from ?? deleted, machine, copyOnly, backup, database, cancel].filter((one) => one !== undefined).length !== 1)
    fail('specify one of --deleted, --computer NAME, --copy-only, --from DISK, --backup FILE or --database');

  if (from === '') fail("specify the backup disk's folder with --from DISK");
  if (from !== undefined && words.length > 0) fail('--from takes no search terms; put quotes around names with spaces');
  if (house !== undefined && from === undefined) fail('--house only works with --from');
  if (options.onlyMissing && (from === undefined || deleted || !(to ?? options.withData)))
    fail('--only-missing needs --from with --to or --with-data, and takes no --deleted');

  if (inPlace && (!deleted || (from ?? to) !== undefined))
    fail('--in-place only works with --deleted, and without --to or --from');
  if (originalNames && !inPlace && to === undefined) fail('--original-names needs a folder; add --to DIR');
  if (words.length > 0 && !deleted) fail('search terms only work with --deleted; put quotes around names with spaces');

  if (options.list && backup === undefined) fail('--list only works with --backup');
  if (options.withData && from === undefined) fail('--with-data only works with --from');
  for (const name of ['only', 'playlist'] as const) {
    if (options[name]?.trim() === '') fail(`--${name} needs a name`);
    if (options[name] !== undefined && backup === undefined && !options.withData)
      fail(`--${name} only works with --backup or --with-data`);
  }

  if (options.profile !== undefined && backup === undefined && !database)
    fail('--profile only works with --backup or --database');
  if (options.passwordStdin && !database) fail('--password-stdin only works with --database');

  if (to === '' || (needsFolder && to === undefined)) fail('specify a folder for the songs with --to DIR');
  if (to !== undefined && from === undefined && !deleted && !needsFolder)
    fail('--to only works with --deleted, --computer, --copy-only or --from');
}

export async function restore(words: readonly string[], options: RestoreOptions): Promise<void> {
  checkUsage(words, options);
  const { machine, copyOnly, backup, cancel, from, to, inPlace, originalNames, json } = options;
  if (options.database) return (await import('./restore-database.ts')).restoreDatabase(options);
  if (backup !== undefined) return (await import('./backup.ts')).restoreBackup(backup, options);
  if (from !== undefined) return (await import('./disk-data.ts')).restoreDisk(from, options);

  const client = await Client.local(dataFolder(options));
  if (cancel) {
    const wasRunning = (await client.api('GET /api/restore'))?.state === 'running';
    const stopped = await client.api('POST /api/restore/cancel');
    return print(json ? JSON.stringify(stopped) : wasRunning ? 'Cancelled the restore.' : 'No restore is running.');
  }

  if (to === undefined && !inPlace) {
    const deleted = await deletedSongs(client, words);
    listDeleted(deleted, words, options);
    if (!json && deleted.some(({ copy }) => copy === 'none') && (await client.status()).copiesDiskMissing)
      print(COPIES_DISK_MISSING);
    const isFolderMissing = !json && (await client.api('GET /api/folders')).some(({ problem }) => problem !== null);
    if (isFolderMissing) print(missingFolderHint((await client.status()).peer.id));
    return;
  }

  const lost =
    machine === undefined
      ? undefined
      : await findComputer(client, machine, [({ files }) => files > 0, ({ online }) => !online]);

  const listed = options.deleted ? await deletedSongs(client, words) : [];
  const uploaded = listed.filter(({ isUndoneUpload }) => isUndoneUpload);
  const rest = inPlace ? listed.filter(({ isUndoneUpload }) => !isUndoneUpload) : listed;
  if (inPlace && uploaded.length > 0) {
    const outcome = await putBack(client, uploaded);
    checkOutcome(outcome);
    if (!json) print(`Put back ${plural(outcome.songs, 'song')} from undone uploads.`);
    if (rest.length === 0) return json ? print(JSON.stringify(asRestore(uploaded))) : undefined;
  }

  const songs = words.length > 0 || rest.length < listed.length ? rest.map(({ id }) => id) : undefined;
  if (songs && songs.length > RESTORE_SONGS_MAX)
    throw new PeerError(
      'BAD_USAGE',
      `more than ${plural(RESTORE_SONGS_MAX, 'song')} match; add search terms, or leave them out`,
    );
  const body = { to: to && resolve(to), machine: lost?.id, songs, copyOnly, inPlace, originalNames };
  const result = await followRestore(client, await client.api('POST /api/restore', { body }), json);

  print(json ? JSON.stringify(result) : restoredText(result));
  if (!json) {
    const { peer, trash, copiesDiskMissing } = await client.status();
    if (result.missing > 0 && copiesDiskMissing) print(`\n${COPIES_DISK_MISSING}`);
    if (result.missing > 0 && !inPlace && uploaded.length > 0) print(`\n${UNDONE_IN_PLACE}`);
    const isUnfinished = result.missing > 0 || result.state !== 'done' || (trash?.songs ?? 0) > 0;
    if (lost?.id === peer.id && result.shared && isUnfinished) print(`\n${REST_IN_TRASH}`);
  }
  if (isIncomplete(result)) process.exitCode = FAILED;
}

function listDeleted(songs: readonly DeletedSongJson[], words: readonly string[], { json }: RestoreOptions): void {
  if (json) return print(JSON.stringify(songs));
  if (songs.length === 0) return print('There are no songs in the trash.');

  print(deletedSongsText(songs, lookOf(process.stdout)));
  const where = songs.some(({ isUndoneUpload }) => isUndoneUpload) ? '--in-place' : '--to DIR';
  const command = printable([program, 'restore --deleted', ...words.map((word) => quoted(word)), where].join(' '));
  const canRestore = songs.some(({ copy }) => copy !== 'none');
  print(
    canRestore ? `\nTo restore the songs that have a copy, run: ${command}` : '\nNo copy of these songs was found.',
  );
}
