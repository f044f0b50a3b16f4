// The household simulation's rule for backup disks: what has to stay on one, and what lets it go.
import t from 'tap';
import { lostExtras } from '../../household/backups/extras.ts';
import { type BackupDisk, type Contents, newDisk, reportData, type Revision } from '../../household/backups/model.ts';
import {
  lostFromDisk,
  noticeDeletions,
  restorableData,
  takeReport,
  unheldSongs,
} from '../../household/backups/rules.ts';
import { emptyNetwork, Model } from '../../household/model.ts';

const SONGS = ['Hail', 'Rain', 'Snow'];
const COMPLETE = { id: 'red', state: 'complete', songs: 3, withData: false };

const contents = (music: readonly string[], deleted: readonly string[] = []): Contents => ({
  files: [...music, ...deleted].map((song) => ({ song, isIntact: true, isInMusic: music.includes(song), path: '' })),
  extras: { inMusic: [], inDeleted: [] },
  data: new Map(),
  stamps: new Map(),
});

/** A disk was reported as complete, and then these songs were deleted. */
function household(...deleted: readonly string[]): { model: Model; disk: BackupDisk } {
  const model = new Model();
  model.addComputer('attic', 0);
  const disk = newDisk({ name: 'RED', place: 'a USB disk', computer: 'attic' });
  takeReport(model, disk, { report: COMPLETE, library: SONGS, ...contents(SONGS) });
  for (const song of deleted) model.deleteFile('attic', song);
  noticeDeletions(
    model,
    disk,
    contents(SONGS),
    SONGS.filter((song) => !deleted.includes(song)),
  );
  return { model, disk };
}

function revise(model: Model, network: number, summary: string, parent?: Revision): Revision {
  const revision = { data: emptyNetwork(), summary, parent, atMs: 0 };
  model.networks[network] = { ...emptyNetwork(), revision };
  return revision;
}

t.test('a report may not count more songs than the disk has', async (t) => {
  const { model, disk } = household();
  const breaches = (state: string, songs: number): number =>
    takeReport(model, disk, { report: { ...COMPLETE, state, songs }, library: SONGS, ...contents(['Hail']) }).length;
  t.strictSame([breaches('complete', 1), breaches('full', 2), breaches('full', 1)], [1, 1, 0]);
});

t.test('a reported song stays in the Music folder, even on a full disk', async (t) => {
  const { model, disk } = household();
  [model.day, disk.limitBytes] = [100, 1];
  t.strictSame(lostFromDisk(model, disk, contents(SONGS)), []);
  t.strictSame(
    lostFromDisk(model, disk, contents(['Hail'], ['Rain'])).map(({ text }) => text),
    [
      '"Rain" has left the Music folder of RED, although nobody deleted it.',
      '"Snow" was reported as backed up, but is gone from RED.',
    ],
  );
});

t.test('a deleted song may go after 30 days, but only from a full disk', async (t) => {
  const { model, disk } = household('Snow');
  t.strictSame(lostFromDisk(model, disk, contents(['Hail', 'Rain'], ['Snow'])), []);
  const breaches = (day: number, limitBytes?: number): number => {
    model.day = day;
    return lostFromDisk(model, { ...disk, limitBytes }, contents(['Hail', 'Rain'])).length;
  };
  t.strictSame([breaches(29, 1), breaches(30), breaches(30, 1)], [1, 1, 0]);
});

t.test('the songs of a mass deletion stay where they are until the trash is emptied', async (t) => {
  const { model, disk } = household('Rain', 'Snow');
  [model.day, disk.limitBytes] = [100, 1];
  const breaches = (): number[] => [
    unheldSongs(disk, contents(['Hail'], ['Rain', 'Snow'])).length,
    lostFromDisk(model, disk, contents(['Hail'])).length,
  ];
  t.strictSame(breaches(), [2, 2]);
  for (const deletion of model.networkOf('attic').deletedSongs.values()) deletion.isEmptied = true;
  t.strictSame(breaches(), [0, 0]);
});

t.test('reported user data may only be replaced by data that came from it', async (t) => {
  const { model, disk } = household();
  const breaches = (...saved: readonly string[]): number =>
    lostFromDisk(model, disk, { ...contents(SONGS), data: new Map(saved.map((one) => [one, one])) }).length;
  t.equal(breaches('first'), 1, 'saving it takes consent');
  disk.hadConsent = true;
  const second = revise(model, 0, 'second', revise(model, 0, 'first'));
  const unrelated = revise(model, 1, 'unrelated');
  const rebuilt = revise(model, 2, 'rebuilt', second);
  reportData(disk, second);
  t.strictSame(
    ['first', 'second', 'unrelated', 'rebuilt'].map((one) => breaches(one)),
    [1, 0, 1, 0],
  );
  for (const revision of [unrelated, rebuilt]) reportData(disk, revision);
  t.strictSame([breaches('rebuilt'), breaches('rebuilt', 'unrelated')], [1, 0]);
  t.strictSame(restorableData(model, disk), [rebuilt]);
});

t.test("other people's files stay as they are, and so does all of a forgotten disk", async (t) => {
  const { model, disk } = household();
  const breaches = (stamps: Record<string, string>): number =>
    lostFromDisk(model, disk, { ...contents(SONGS), stamps: new Map(Object.entries(stamps)) }).length;
  disk.foreignFiles.set('video', '1');
  t.strictSame([breaches({}), breaches({ video: '2' }), breaches({ video: '1', index: '1' })], [1, 1, 0]);
  disk.leftAs = disk.foreignFiles;
  t.strictSame([breaches({ video: '1' }), breaches({ video: '1', index: '1' })], [0, 1]);
});

t.test('an extra only moves to Deleted if a person has changed it, and stays there', async (t) => {
  const { model, disk } = household();
  const place = { computer: 'attic', album: 'Weather', name: 'booklet.pdf' };
  const extra = { ...place, text: 'Booklet', isWithdrawn: false, mayFollowSongs: false };
  model.extras.push(extra);
  const breaches = (inMusic: string[], inDeleted: string[]): number =>
    lostExtras(model, disk, { extras: { inMusic, inDeleted } }).length;

  t.strictSame(
    [breaches([], []), breaches(['Booklet'], []), breaches([], ['Booklet']), breaches([], [])],
    [0, 0, 1, 1],
  );
  extra.isWithdrawn = true;
  t.strictSame([breaches([], ['Booklet']), breaches([], [])], [0, 1]);
});
