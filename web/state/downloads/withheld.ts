// Keeps the downloaded songs that a list has only lost because the listener was limited to other libraries.
import type { SongJson } from '../../../lib/api/songs.ts';
import { askComputer, inGroups } from '../../api/client.ts';
import { isStored } from '../../api/offline.ts';
import type { Download } from '../../storage/downloads.ts';
import { recordingOf } from '../library/marks.ts';

export interface SongRow {
  readonly song: SongJson;
  readonly item: NonNullable<Download['items']>[number] | undefined;
}

/** Puts each stored song that is now outside the limit back where it was.
 *  @param mayBelong false for a row that the list has lost for another reason */
export async function withWithheld(
  latest: readonly SongRow[],
  { songs, items }: Download,
  mayBelong: (row: SongRow) => boolean,
): Promise<SongRow[]> {
  const listed = new Set(latest.map(({ song }) => song.id));
  const before = songs.map((song, i) => ({ song, item: items?.[i] }));
  const lost = before.filter((row) => !listed.has(row.song.id) && isStored(row.song.id) && mayBelong(row));

  const withheld = new Set<string>();
  for (const some of inGroups(lost.map(({ song }) => song.id)))
    for (const id of await askComputer('POST /api/songs/outside-limit', { body: { songs: some } })) withheld.add(id);

  // Each row follows the last listed song that came before it.
  const kept = new Map<string | undefined, SongRow[]>();
  const recordings = new Set<string>();
  let previous: string | undefined;
  for (const row of before) {
    if (listed.has(row.song.id)) previous = row.song.id;
    if (!withheld.has(row.song.id)) continue;
    if (!kept.has(previous)) kept.set(previous, []);
    kept.get(previous)?.push(row);
    recordings.add(recordingOf(row.song));
  }

  // The computer offers the same recording from an album within the limit, which needn't be downloaded too.
  const isStandIn = ({ song }: SongRow): boolean => !isStored(song.id) && recordings.has(recordingOf(song));
  const followersOf = (id?: string): SongRow[] => kept.get(id)?.splice(0) ?? [];
  return [
    ...followersOf(),
    ...latest.flatMap((row) => [...(isStandIn(row) ? [] : [row]), ...followersOf(row.song.id)]),
  ];
}
