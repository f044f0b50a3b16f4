// The household simulation's model and rules: what they report, and what they excuse.
import t from 'tap';
import { newDisk } from '../../household/backups/model.ts';
import { type Holding, Model } from '../../household/model.ts';
import { overstatedProtection } from '../../household/protection.ts';
import { disagreements, lostBytes, missingItems, type View, wronglyEmptied } from '../../household/rules.ts';

const common = { song: 'Rain', network: 0, isIntact: true, path: '' };
const original: Holding = { ...common, computer: 'attic', disk: 'attic', kind: 'original' };
const copy: Holding = { ...common, computer: 'hall', disk: 'hall', kind: 'copy' };
const EMPTY: View = {
  songs: [],
  likes: [],
  stations: [],
  playlists: [],
  trash: [],
  deletedPlaylists: [],
  protectedSongs: 0,
  protectedOnline: 0,
  backupDisks: [],
};
const PROTECTED: View = { ...EMPTY, songs: [{ id: 'rain', title: 'Rain', artist: 'Noise' }], protectedSongs: 1 };

/** attic has a song, and hall has its copy. */
function household(): Model {
  const model = new Model();
  for (const name of ['attic', 'hall']) model.addComputer(name, 0);
  model.songs.set('Rain', { title: 'Rain', album: 'Static', id: 'rain', owners: new Set(['attic']) });
  model.holdings = [original, copy];
  return model;
}

const missing = (model: Model, view: View): string[] =>
  missingItems(model, 'hall', view, model.holdings).map(({ text }) => text);

const overstated = (model: Model, holdings = model.holdings, view = PROTECTED): number =>
  overstatedProtection(model, 'hall', view, holdings).length;

t.test('protection takes a spare and two disks, however many computers there are', async (t) => {
  const model = household();
  t.equal(overstated(model, [original, { ...copy, kind: 'original' }]), 1, 'mirrored folders');
  t.equal(
    overstated(
      model,
      [original, copy].map((each) => ({ ...each, disk: 'nas' })),
    ),
    1,
    'both on a NAS',
  );
  const alone = [original, { ...copy, computer: 'attic', disk: 'usb' }];
  t.equal(overstated(model, alone), 0, 'a backup disk');
  t.equal(overstated(model, alone, { ...PROTECTED, protectedOnline: 1 }), 1, "which isn't a second computer");
});

t.test('a computer that is off and an unplugged backup disk count for 30 days', async (t) => {
  const off = household();
  const drawer = household();
  off.lastSaw('attic', off.holdings);
  off.computer('attic').state = 'off';
  drawer.holdings = [
    original,
    { ...copy, backupDisk: newDisk({ name: 'RED', place: 'a USB disk', computer: 'hall' }) },
  ];
  for (const model of [off, drawer]) {
    model.day = 29;
    t.equal(overstated(model), 0);
    t.equal(overstated(model, model.holdings, { ...PROTECTED, protectedOnline: 1 }), 1, 'but not as online');
    model.day = 31;
    t.equal(overstated(model), 1);
  }
});

t.test("a file that a running computer can't read is no protection", async (t) => {
  const unplugged = household();
  const rotten = household();
  t.equal(overstated(unplugged), 0);
  unplugged.computer('attic').disk = 'unplugged';
  t.equal(overstated(unplugged), 1);
  rotten.damage(copy);
  t.equal(overstated(rotten), 0, 'damage is an excuse until it is verified');
  rotten.verified([copy]);
  t.equal(overstated(rotten), 1);
});

t.test('a song has to be in the library, or for 30 days in the trash if a person deleted it', async (t) => {
  const model = household();
  t.strictSame(missing(model, PROTECTED), []);
  t.strictSame(missing(model, { ...EMPTY, trash: ['rain'] }), [
    'On hall, "Rain" is not in the library, although nobody deleted it.',
  ]);
  model.deleteFile('attic', 'Rain');
  model.day = 29;
  t.strictSame(missing(model, { ...EMPTY, trash: ['rain'] }), []);
  t.strictSame(missing(model, EMPTY), ['On hall, "Rain" is not in the trash, 29 days after it was deleted.']);
  model.day = 30;
  t.strictSame(missing(model, EMPTY), []);
});

t.test('likes and the songs of playlists have to stay', async (t) => {
  const model = household();
  model.networkOf('hall').likes.add('Rain');
  model.networkOf('hall').playlists.set('Sunday', ['Rain']);
  t.strictSame(missing(model, { ...PROTECTED, likes: ['rain'], playlists: [{ name: 'Sunday', songs: ['rain'] }] }), []);
  t.strictSame(missing(model, { ...PROTECTED, playlists: [{ name: 'Sunday', songs: [] }] }), [
    'On hall, "Rain" is no longer liked.',
    'On hall, the playlist "Sunday" is missing or has lost songs.',
  ]);
});

t.test('the last copy of a deleted song may make way after a week, unless it is liked', async (t) => {
  const model = household();
  model.deleteFile('attic', 'Rain');
  model.computer('hall').isShortOfSpace = true;
  model.day = 6;
  t.strictSame(lostBytes(model, []), [{ rule: 'loss', text: 'The last copy of "Rain" is gone from hall.' }]);
  model.day = 7;
  t.strictSame(lostBytes(model, []), []);
  model.networkOf('hall').likes.add('Rain');
  t.equal(lostBytes(model, []).length, 1);
});

t.test("the last copy of a dead disk's song has to stay for ever, also when the new disk has music", async (t) => {
  const model = household();
  model.songs.set('Snow', { title: 'Snow', album: 'Drift', owners: new Set() });
  model.loseFiles('attic');
  model.noticeFiles([{ ...original, song: 'Snow' }, copy]);
  model.day = 31;
  t.strictSame(lostBytes(model, []), [{ rule: 'loss', text: 'The last copy of "Rain" is gone from hall.' }]);
  t.strictSame(model.computer('attic').lostSongs, ['Rain']);
  model.noticeFiles([original, copy]);
  t.strictSame(model.computer('attic').lostSongs, [], 'it is no longer lost once its file is back');
});

t.test('emptying the trash may only remove the copies of songs that a person deleted', async (t) => {
  const model = household();
  const backupDisk = newDisk({ name: 'RED', place: 'a USB disk', computer: 'hall' });
  const backedUp: Holding = { ...copy, disk: 'RED', backupDisk };
  const breaches = (listed: string[], before: Holding[], after: Holding[]): string[] =>
    wronglyEmptied(model, 'hall', { listed, before, after }).map(({ text }) => text);
  t.strictSame(breaches([], [original, backedUp], [original]), [
    'Emptying the trash removed "Rain" from RED, although nobody deleted it.',
  ]);
  t.strictSame(breaches(['Rain'], [copy], [copy]), ['"Rain" was emptied from the trash, although nobody deleted it.']);
  t.strictSame(breaches([], [original, copy], [original]), [], 'a cache may evict a copy meanwhile');
  model.deleteFile('attic', 'Rain');
  t.strictSame(breaches(['Rain'], [copy, backedUp], []), []);
  t.equal(breaches(['Rain'], [{ ...backedUp, kind: 'original' }], []).length, 1, 'a shared file is no copy');
});

t.test('a shared backup keeps a song in the library, but is no protection', async (t) => {
  const model = household();
  const backupDisk = newDisk({ name: 'RED', place: 'a USB disk', computer: 'attic' });
  backupDisk.sharing = { computer: 'attic', folder: '' };
  model.holdings = [original, { ...original, disk: 'RED', backupDisk }, { ...copy, disk: 'RED', backupDisk }];
  t.equal(overstated(model), 1);
  model.deleteFile('attic', 'Rain');
  t.equal(missing(model, { ...EMPTY, trash: ['rain'] }).length, 1);
});

t.test('a computer that changes networks has to keep a copy unless its original was safe', async (t) => {
  for (const [state, breaches] of [
    ['on', 0],
    ['off', 1],
  ] as const) {
    const model = household();
    model.computer('attic').state = state;
    model.move('hall', 1);
    model.destroy((holding) => holding === original);
    t.equal(lostBytes(model, []).length, breaches, `attic was ${state}`);
  }
});

t.test('computers have to agree on everything but the trash, and only within a network', async (t) => {
  const model = household();
  const breaches = (view: View): number =>
    disagreements(model, new Map(Object.entries({ attic: PROTECTED, hall: view }))).length;
  t.equal(breaches({ ...PROTECTED, trash: ['snow'] }), 0);
  t.equal(breaches({ ...PROTECTED, likes: ['rain'] }), 2);
  model.move('hall', 1);
  t.equal(breaches(EMPTY), 0);
});
