// Tests the plan of an undo: the files that it removes from the music folder, and those that it must leave.
import { createHash } from 'node:crypto';
import { mkdirSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { contentId, type FileId, type SongId } from '../../../lib/ids.ts';
import type { Result, UploadRecord } from '../../../peer/features/uploads/records.ts';
import { filesToRemove } from '../../../peer/features/uploads/undo-plan.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const HERON = 'Reeds/Heron.mp3';
const HERON_LYRICS = 'Reeds/Heron.lrc';
const OTTER = 'Reeds/Otter.mp3';
const COVER = 'Reeds/cover.jpg';
const ALBUM = [HERON, HERON_LYRICS, OTTER, COVER];
const UPLOADED_AT_MS = 1_000;

const fileIdOf = (path: string) => contentId<FileId>(path);

/** A file that an upload stored. Its contents are its path. */
function added(path: string): Result {
  const audio = { song: contentId<SongId>(path), file: fileIdOf(path), album: 'Reeds', albumArtist: 'Ida', tracks: 1 };
  return {
    json: { outcome: 'added', storedAs: path } as Result['json'],
    staged: '',
    sha256: createHash('sha256').update(path).digest('hex'),
    ...(path.endsWith('.mp3') && { audio }),
  };
}

/** A file that an upload didn't store, because the library had it already. */
function known(path: string): Result {
  const file = added(path);
  return { ...file, json: { ...file.json, outcome: 'known', storedAs: null } };
}

const undone = (file: Result): Result => ({ ...file, undone: { state: 'kept', atMs: UPLOADED_AT_MS } });

/** Anna has uploaded the album, and her upload has these results. */
function annasUpload(t: Test, results = ALBUM.map(added)) {
  const root = join(temporaryFolder(t), 'music');
  for (const path of ALBUM) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), path);
  }
  const common = { network: 'home', files: [], root, state: 'done', error: null } as const;
  const upload = { ...common, id: 'first', person: 'anna', atMs: UPLOADED_AT_MS, results };
  const records: UploadRecord[] = [upload];
  return {
    root,
    uploadLater(person: string, results: Result[]) {
      records.push({ ...common, id: `upload ${records.length}`, person, atMs: UPLOADED_AT_MS + 1, results });
    },
    async removedByUndo(knownElsewhere: FileId[] = []) {
      const files = await filesToRemove(upload, { records, knownElsewhere });
      return files.map(({ json }) => json.storedAs);
    },
  };
}

t.test('an undo removes the songs that the upload added, with their lyrics and cover', async (t) => {
  t.strictSame(await annasUpload(t).removedByUndo(), ALBUM);
});

t.test('an undo leaves files that were there before the upload, or were undone already', async (t) => {
  const wasThere = { ...added(HERON), json: { ...added(HERON).json, outcome: 'known' as const } };
  const { removedByUndo } = annasUpload(t, [wasThere, undone(added(COVER)), added(OTTER)]);
  t.strictSame(await removedByUndo(), [OTTER]);
});

t.test('an undo leaves a song that an upload to another computer relies on, with its lyrics and cover', async (t) => {
  t.strictSame(await annasUpload(t).removedByUndo([fileIdOf(HERON)]), [OTTER]);
});

t.test("an undo leaves a song that someone else's later upload relies on", async (t) => {
  const { uploadLater, removedByUndo } = annasUpload(t);
  uploadLater('ben', [known(OTTER)]);
  t.strictSame(await removedByUndo(), [HERON, HERON_LYRICS]);
});

t.test("sending the same songs again doesn't keep their uploader from undoing them", async (t) => {
  const { uploadLater, removedByUndo } = annasUpload(t);
  uploadLater('anna', [known(HERON), known(OTTER)]);
  t.strictSame(await removedByUndo(), ALBUM);
});

t.test('an upload that was undone relies on nothing', async (t) => {
  const { uploadLater, removedByUndo } = annasUpload(t);
  uploadLater('ben', [known(OTTER), undone(added('Blue/Boats.mp3'))]);
  t.strictSame(await removedByUndo(), ALBUM);
});

t.test('an undo leaves the cover of an album that a later upload added a song to', async (t) => {
  const { uploadLater, removedByUndo } = annasUpload(t);
  uploadLater('ben', [added('Reeds/Willow.mp3')]);
  t.strictSame(await removedByUndo(), [HERON, HERON_LYRICS, OTTER]);
});

t.test('an undo leaves a song that was edited since, with its lyrics and cover', async (t) => {
  const { root, removedByUndo } = annasUpload(t);
  writeFileSync(join(root, HERON), 'new tags');
  t.strictSame(await removedByUndo(), [OTTER]);
});

t.test('an undo removes nothing through a link that leads out of the music folder', async (t) => {
  const { root, removedByUndo } = annasUpload(t);
  const outside = join(dirname(root), 'archive');
  renameSync(join(root, 'Reeds'), outside);
  symlinkSync(outside, join(root, 'Reeds'), 'junction');
  t.strictSame(await removedByUndo(), []);
});
