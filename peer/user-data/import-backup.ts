// Backs up the records of imports, so that they can still be undone after a restore.
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { VALUE_BYTES_MAX } from '../../lib/limits.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineLine } from './base/backup-line.ts';
import { type Backup, type Fields, type MergeContext, winnersByKey } from './base/backup.ts';
import { isDeleted } from './base/merge.ts';
import { type Profile, profileField } from './base/profile.ts';
import { playBackup } from './play-backup.ts';
import { HEARD_KEYS } from './play-records.ts';
import { Batches } from './imports/batches.ts';
import { entriesField, type Entry, isListening, isMarkEntry, isPlayEntry } from './imports/entries.ts';
import { isStillOwned, markedIdOf, type MarkKinds, readMarks, type StoredMarks } from './imported-marks.ts';
import { hasClearedPlays, ImportedPlays, type PlayKinds } from './imported-plays.ts';
import { countsField, encodePart, HEADER_FIELDS, PART_KEY } from './imports/part-records.ts';

const IMPORT_LINE = defineLine('import', {
  ...HEADER_FIELDS,
  profile: profileField,
  id: codec.hexId<string>(),
  part: codec.hexHalfId<string>(),
  added: countsField,
  entries: entriesField,
  /** Whether it is the person's last record in the file. */
  isLast: codec.boolean,
});

/** A backup leaves out `clearedAt`, and a restore takes it from the library's own history. */
type ImportRecord = Omit<codec.Decoded<typeof IMPORT_LINE>, 'clearedAt'>;

/** A part has to fit into a register, whichever `clearedAt` it gets. */
function parseImport(line: Fields): ImportRecord {
  const record = IMPORT_LINE.decode(line);
  const largest = encodePart({ ...record, clearedAt: Number.MAX_SAFE_INTEGER });
  if (largest.byteLength > VALUE_BYTES_MAX) throw new PeerError('BAD_FILE', 'malformed: too large');
  return record;
}

function songIn(entry: Entry): SongId | [] {
  if (isPlayEntry(entry)) return entry.song;
  if (entry.type === 'dateAdded') return entry.track;
  return isMarkEntry(entry) && entry.what === 'song' ? (entry.id as SongId) : [];
}

/** Works out a person's imported plays again, because the backup's imports and the library's may list the same ones. */
async function recount(profile: Profile, { people, count }: MergeContext<PlayKinds>, batches: Batches): Promise<void> {
  const plays = await ImportedPlays.read(people, profile, await people.imports.partsOf(profile));
  let total = 0;
  for (const { changes, gain } of plays.recount()) {
    await batches.add(changes);
    total += gain;
  }

  await batches.flush();
  count('plays', Math.max(0, total));
}

export const importBackup: Backup<PlayKinds & MarkKinds, ImportRecord> = {
  parsers: { import: parseImport },
  async *export({ people }) {
    const { imports } = people;
    for (const profile of new Set(imports.all().map((past) => past.profile))) {
      const parts = await imports.partsOf(profile);
      const marks = await readMarks(imports.writer, profile);
      for (const part of parts) {
        const { lamport, clearedAt: _, ...fields } = part;
        const entries = part.entries
          .filter((entry) => !isListening(entry) || !hasClearedPlays(part, people))
          .map((entry) => {
            if (!isMarkEntry(entry)) return entry;
            // The mark itself is saved under the current id of its album or artist.
            const id = markedIdOf(people, profile, entry) ?? entry.id;
            return { ...entry, id, isOwned: isStillOwned(entry, lamport, marks) };
          });
        yield { type: 'import', ...fields, entries, isLast: part === parts.at(-1) };
      }
    }
  },
  merger: (context) => {
    const { people, idOf } = context;
    const { writer } = people.imports;
    const startedAt = writer.lamport();
    const batches = new Batches(writer);
    const marksOf = new Map<Profile, StoredMarks>();

    return async (record) => {
      const { profile } = record;
      await context.flush();
      const marks = marksOf.get(profile) ?? (await readMarks(writer, profile));
      marksOf.set(profile, marks);

      const entries = record.entries.flatMap((entry): Entry | [] => {
        if (isListening(entry) && record.atMs <= people.plays.clearedUpTo(profile)) return [];
        if (isPlayEntry(entry)) return { ...entry, song: idOf(entry.song) };
        if (entry.type === 'dateAdded') return { ...entry, track: idOf(entry.track) };
        if (!isMarkEntry(entry)) return entry;
        const mark = entry.what === 'song' ? { ...entry, id: idOf(entry.id as SongId) } : entry;
        // A mark that the library had before the restore is not this import's.
        return { ...mark, isOwned: mark.isOwned && (marks(mark)?.lamport ?? 0) > startedAt };
      });

      const part = { ...record, entries, clearedAt: people.plays.historyOf(profile).clearedAt };
      if (!people.imports.has(part)) await batches.add([{ key: PART_KEY.of(part), value: encodePart(part) }]);
      if (!record.isLast) return [];

      await batches.flush();
      await people.imports.inTurn(profile, () => recount(profile, context, batches));
      if (batches.acknowledged) context.acknowledge(batches.acknowledged);
      return [];
    };
  },
  songsIn: ({ entries }) => entries.flatMap(songIn),
};

type SavedPlay = ReturnType<typeof playBackup.parsers.play>;

/** `playBackup` without restoring the plays that were deleted here. Only imports delete plays, and a deleted key can't
 *  be used again. `recount` adds the plays that should return under new keys, and the rest are reported as skipped. */
export const undeletedPlayBackup: Backup<PlayKinds, SavedPlay> = {
  ...playBackup,
  merger: (context) => {
    const merge = playBackup.merger(context);
    const lacking = new Map<string, SavedPlay[]>();

    const report = (): void => {
      for (const records of lacking.values()) {
        const { profile, song } = records[0] as SavedPlay;
        const times = new Set(context.people.plays.timesOfRecording(profile, context.idOf(song)));
        context.skip('undoneImports', records.filter(({ atMs }) => !times.has(atMs)).length);
      }
    };

    let deleted: Set<string> | undefined;
    return async (record) => {
      if (deleted === undefined) {
        deleted = new Set();
        for await (const [key, winners] of winnersByKey(context.people.imports.writer, 'play'))
          if (isDeleted(winners)) deleted.add(key);
      }

      const key = HEARD_KEYS[record.type].of({
        profile: record.profile,
        song: context.idOf(record.song),
        play: record.id,
      });
      if (!deleted.has(key)) return merge(record);

      if (lacking.size === 0) context.atEnd(report);
      const ofSong = lacking.getOrInsert(record.song + record.profile, []);
      ofSong.push(record);
      return [];
    };
  },
};
