// Lists recent uploads, and undoes one.
import { undoUpload } from '../../../lib/api/trash-client.ts';
import type { UploadsJson } from '../../../lib/api/uploads.ts';
import { PeerError } from '../../../lib/errors.ts';
import { Client } from '../../client.ts';
import { confirm } from '../../confirm.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { commandFor } from '../../output/advice.ts';
import { checkOutcome } from '../../output/obstacles.ts';
import { print } from '../../output/print.ts';
import { type Column, lookOf, table } from '../../output/table.ts';
import { formatAge, plural, printable } from '../../output/text.ts';

interface Options extends DataOptions {
  readonly json?: boolean;
  readonly yes?: boolean;
}

type Upload = UploadsJson['recent'][number];

/** An upload's ID starts with its computer's ID, so the short form uses the last characters. */
const shortIdOf = ({ id }: Upload): string => id.slice(-8);
const albumsOf = ({ albums }: Upload): string => albums.map(({ title }) => title || 'Unknown album').join(', ');

export async function listUploads(options: Options): Promise<void> {
  const { recent } = await (await Client.any(dataFolder(options))).api('GET /api/uploads');
  if (options.json) return print(JSON.stringify(recent));
  if (recent.length === 0) return print('There are no recent uploads on the computers that are online.');

  const columns: Column[] = [
    { name: 'ID', share: 0 },
    { name: 'UPLOADED', share: 0 },
    { name: 'BY', share: 1 },
    { name: 'SONGS', share: 0 },
    { name: 'ALBUMS', share: 4 },
  ];
  const rows = recent.map((upload) => [
    shortIdOf(upload),
    `${formatAge(Date.now() - upload.atMs)} ago`,
    upload.profile,
    String(upload.songs),
    albumsOf(upload),
  ]);
  print(table(columns, rows, lookOf(process.stdout)).join('\n'));
}

export async function undo(typed: string, options: Options): Promise<void> {
  if (!/^(?:[\da-f]{8}|[\da-f]{64})$/.test(typed))
    throw new PeerError('BAD_USAGE', `that is not the ID of an upload; see: ${commandFor('upload --list')}`);

  const client = await Client.any(dataFolder(options));
  const [upload, other] = (await client.api('GET /api/uploads')).recent.filter(({ id }) => id.endsWith(typed));
  if (other)
    throw new PeerError('BAD_USAGE', `several uploads match; use an ID from: ${commandFor('upload --list --json')}`);
  if (!upload && typed.length === 8)
    throw new PeerError(
      'NOT_FOUND',
      `no online computer has a recent upload ${typed}; see: ${commandFor('upload --list')}`,
    );

  await confirm(`Move ${upload ? printable(albumsOf(upload)) : 'that upload'} to the trash?`, options);
  const outcome = await undoUpload(client, upload?.id ?? typed);
  if (options.json) print(JSON.stringify(outcome));
  checkOutcome(outcome);

  const { songs, skipped } = outcome;
  if (songs === 0)
    throw new PeerError(
      'FILE_CHANGED',
      'nothing was removed: its songs have changed or moved, or another upload needs them',
    );

  if (options.json) return;
  print(
    `Moved ${plural(songs, 'song')} to the trash for 30 days. To put them back, see: ${commandFor('restore --deleted')}`,
  );
  if (skipped > 0) print(`Left ${plural(skipped, 'file')} that changed or moved, or that other songs need.`);
}
