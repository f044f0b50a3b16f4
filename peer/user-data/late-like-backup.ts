// Backs up the likes that are waiting for their songs.
import type { WallClock } from '../../lib/time.ts';
import { type Backup, type MergeContext, parse, parseTags } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { checkProfile, type Profile } from './base/profile.ts';
import { Batches } from './imports/batches.ts';
import type { PastImport, pastImports } from './imports/past-imports.ts';
import { encodeLateLike, type lateLikes } from './late-likes.ts';
import type { CalledSong } from './playlists/playlist-records.ts';
import type { stars } from './star.ts';

interface LateLikeRecord {
  readonly type: 'lateLike';
  readonly profile: Profile;
  readonly tags: CalledSong;
  readonly atMs: WallClock;
}

interface People {
  readonly imports: ActionsOf<typeof pastImports>;
  readonly lateLikes: ActionsOf<typeof lateLikes>;
  readonly stars: ActionsOf<typeof stars>;
}

const encodeRecord = ({ tags, atMs }: LateLikeRecord) => encodeLateLike({ song: tags, at: atMs });
const importKey = ({ id, profile }: PastImport): string => id + profile;

/** A late like was deleted because its import was undone or its song arrived. It returns unless the person has that
 *  song and likes it already, or has unliked it.
 *  @param deleted by the keys that they would get
 *  @param earlierImports those that the library had before the restore */
async function restoreDeleted(
  deleted: ReadonlyMap<string, LateLikeRecord>,
  earlierImports: ReadonlySet<string>,
  { people, match, count, skip, acknowledge }: MergeContext<People>,
): Promise<void> {
  const records = [...deleted.values()];
  const reimported = new Set<string>();
  for (const profile of new Set(records.map((record) => record.profile))) {
    const restored = (await people.imports.partsOf(profile)).filter((part) => !earlierImports.has(importKey(part)));
    for (const entry of restored.flatMap(({ entries }) => entries))
      if (entry.type === 'lateLike') reimported.add(people.lateLikes.slotOf(profile, entry.tags).key);
  }
  const songs = await match(records.map(({ tags }) => tags));
  const batches = new Batches(people.imports.writer);
  for (const [i, [key, record]] of [...deleted].entries()) {
    const song = songs[i];
    if (song && people.stars.at(record.profile, song) !== undefined) continue;
    if (song && !reimported.has(key)) {
      skip('changedSince');
      continue;
    }
    count('likes');
    await batches.add([{ key, value: encodeRecord(record) }]);
  }
  await batches.flush();
  if (batches.acknowledged) acknowledge(batches.acknowledged);
}

export const lateLikeBackup: Backup<People, LateLikeRecord> = {
  parsers: {
    lateLike: (line) => ({
      type: 'lateLike',
      profile: checkProfile(line['profile']),
      tags: parseTags(line['tags']),
      atMs: parse.count(line['atMs']),
    }),
  },
  export: ({ people }) =>
    people.lateLikes.waiting().map(({ profile, song, at }) => ({ type: 'lateLike', profile, tags: song, atMs: at })),
  merger: (context) => {
    const earlierImports = new Set(context.people.imports.all().map(importKey));
    const deleted = new Map<string, LateLikeRecord>();
    return (record) => {
      const { key, isWaiting, deletedKeys } = context.people.lateLikes.slotOf(record.profile, record.tags);
      if (isWaiting) return [];
      if (deletedKeys.length === 0) return [{ key, value: encodeRecord(record) }];
      if (deleted.size === 0) context.atEnd(() => restoreDeleted(deleted, earlierImports, context));
      deleted.set(key, record);
      return [];
    };
  },
};
