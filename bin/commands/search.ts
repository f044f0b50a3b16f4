// Songs that words find.
import { Client } from '../client.ts';
import { type DataOptions, dataFolder } from '../options/data-folder.ts';
import { onlineMachineCounts } from '../output/availability.ts';
import { lookOf, songTable } from '../output/table.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { emptyLibraryHint } from '../resolve/empty-library.ts';
import { noteIfIncomplete, scanFirst } from '../resolve/scans.ts';

export interface SearchOptions extends DataOptions {
  readonly limit?: string;
  readonly json?: boolean;
}

/** Most songs that a person is shown. Programs get all. */
const LIMIT_FOR_PEOPLE = 100;

export async function search(words: readonly string[], { limit, json, ...options }: SearchOptions): Promise<void> {
  const most =
    limit === undefined ? (json ? Number.POSITIVE_INFINITY : LIMIT_FOR_PEOPLE) : wholeNumber('--limit', limit, 1);
  const client = await Client.any(dataFolder(options));

  const asked = words.join(' ');
  await scanFirst(client, asked, { wholeAlbum: false });
  const { total, songs } = await client.search(asked, most);

  if (json) {
    process.stdout.write(`${JSON.stringify(songs)}\n`);
    return noteIfIncomplete(client);
  }

  const machines = await onlineMachineCounts(client, songs);
  const hint = songs.length === 0 ? await emptyLibraryHint(client) : '';
  process.stdout.write(`${songTable(songs, { ...lookOf(process.stdout), total, machines })}${hint}\n`);
  if (songs.length > 0) await noteIfIncomplete(client);
}
