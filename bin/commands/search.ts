// Songs that words find.
import type { SongJson } from '../../lib/api/songs.ts';
import { groupBy } from '../../lib/collections/group-by.ts';
import { HTTP_SONGS_MAX } from '../../lib/limits.ts';
import { Client } from '../client.ts';
import { type DataOptions, dataFolder } from '../options/data-folder.ts';
import { onlineMachineCounts } from '../output/availability.ts';
import { folderTable } from '../output/library.ts';
import { fileLines, type LocatedSong } from '../output/song-files.ts';
import { lookOf, songTable } from '../output/table.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { emptyLibraryHint } from '../resolve/empty-library.ts';
import { noteIfIncomplete, scanFirst } from '../resolve/scans.ts';

export interface SearchOptions extends DataOptions {
  readonly limit?: string;
  readonly files?: boolean;
  readonly json?: boolean;
}

/** Most songs that a person is shown. Programs get all. */
const LIMIT_FOR_PEOPLE = 100;

export async function search(
  words: readonly string[],
  { limit, files, json, ...options }: SearchOptions,
): Promise<void> {
  const most =
    limit === undefined ? (json ? Number.POSITIVE_INFINITY : LIMIT_FOR_PEOPLE) : wholeNumber('--limit', limit, 1);
  const client = await Client.any(dataFolder(options));

  const asked = words.join(' ');
  await scanFirst(client, asked, { wholeAlbum: false });
  const { folders, byFileName = [], ...byTags } = await client.search(asked, most);
  const songs = [...byTags.songs, ...byFileName].slice(0, most);
  const total = byTags.total === null ? null : byTags.total + byFileName.length;
  const located = files ? await withOriginals(client, songs) : undefined;

  if (json) {
    process.stdout.write(`${JSON.stringify(located ?? songs)}\n`);
    return noteIfIncomplete(client);
  }

  const machines = await onlineMachineCounts(client, songs);
  const computers = located ? await client.api('GET /api/computers') : [];
  const notes = located?.map((song) => fileLines(song, computers));
  const hint = songs.length === 0 ? await emptyLibraryHint(client) : '';
  const look = lookOf(process.stdout);
  const tables = [
    ...(songs.length > 0 || !folders ? [songTable(songs, { ...look, total, machines, notes })] : []),
    ...(folders ? [folderTable(folders, look)] : []),
  ];
  process.stdout.write(`${tables.join('\n\n')}${hint}\n`);
  if (songs.length > 0) await noteIfIncomplete(client);
}

async function withOriginals(client: Client, songs: readonly SongJson[]): Promise<LocatedSong[]> {
  const located: LocatedSong[] = [];
  for (let i = 0; i < songs.length; i += HTTP_SONGS_MAX) {
    const some = songs.slice(i, i + HTTP_SONGS_MAX);
    const { files } = await client.api('POST /api/songs/files', { body: { songs: some.map(({ id }) => id) } });
    const bySong = groupBy(files, ({ song }): string => song);
    for (const song of some) located.push({ ...song, originals: bySong.get(song.id) ?? [] });
  }
  return located;
}
