// Backs up the likes that are waiting for their songs.
import * as codec from '../../lib/records/codecs.ts';
import { defineLine, SONG_TAG_FIELDS } from './base/backup-line.ts';
import type { Backup, MergeContext } from './base/backup.ts';
import type { ActionsOf } from './base/kind.ts';
import { profileField } from './base/profile.ts';
import { Batches } from './imports/batches.ts';
import type { PastImport, pastImports } from './imports/past-imports.ts';
import { encodeLateLike, type lateLikes } from './late-likes.ts';
import type { stars } from './star.ts';

const LATE_LIKE_LINE = defineLine('lateLike', {
  profile: profileField,
  tags: codec.object(SONG_TAG_FIELDS),
  atMs: codec.count,
});

type LateLikeRecord = codec.Decoded<typeof LATE_LIKE_LINE>;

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
  parsers: { lateLike: LATE_LIKE_LINE.decode },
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
