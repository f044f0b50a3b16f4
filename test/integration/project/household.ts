// A few stories of the household simulation. `npm run simulate -- household` plays more, and shortens those that fail.
import t from 'tap';
import { play, storyText } from '../../household/play.ts';
import { choose, type Step, storyOf } from '../../household/story.ts';

for (const seed of [10, 0]) {
  t.test(`nothing is lost in the household's story ${seed}`, async (t) => {
    const story = storyOf(seed);
    // The outages at the end wait for checks that run in real time.
    const steps = story.findIndex(({ action }) => action === 'stallFolder');
    const outcome = await play(story.slice(0, steps));
    t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
    t.ok(outcome.told.length >= 20, 'most of its steps happen');
  });
}

t.test('two backup disks keep what was reported, and outlive two computers', async (t) => {
  const story = storyOf(12);
  const outcome = await play(story);
  t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
  const happened = outcome.told.map(({ index }) => story[index]?.action);
  for (const action of ['swapBackupDisks', 'writeSlowly', 'playFromBackup']) t.ok(happened.includes(action), action);
  t.equal(happened.filter((action) => action === 'rebuildWithData').length, 2);
});

t.test("songs that are added at the same time don't hide a mass deletion from a backup disk", async (t) => {
  const story = [
    { action: 'addComputer', taste: 1374712909, isHurried: false },
    { action: 'addAlbum', taste: 2061379360, isHurried: false },
    { action: 'addAlbum', taste: 1794688296, isHurried: false },
    { action: 'addDiskWithData', taste: 522618354, isHurried: false },
    { action: 'deleteMostSongs', taste: 969884239, isHurried: true },
    { action: 'addAlbum', taste: 1454184405, isHurried: false },
  ];
  const outcome = await play(story);
  t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
  t.strictSame(
    outcome.told.slice(-2).map(({ index }) => story[index]?.action),
    ['deleteMostSongs', 'addAlbum'],
  );
});

const calm = (action: string): Step => ({ action, taste: 1, isHurried: false });

t.test("a missing backup folder on the cache's drive makes no song safe that has lost its original", async (t) => {
  // With the music on a NAS, the backup is separate from that, although it shares the cache's drive.
  const story = [
    { action: 'setUpWithNas', taste: 2, isHurried: false },
    ...['addComputer', 'addAlbum', 'waitForSpares', 'loseComputer'].map(calm),
    ...['addBackupFolder', 'passMonth', 'unplugBackupDisk'].map(calm),
  ];
  const outcome = await play(story, { isScripted: true });
  t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
  t.match(storyText(outcome), /is added on (\w+)\.[^]* \1 breaks down[^]* on its own disk/);
});

t.test('a library follows its folder through renames and restarts, on every computer', async (t) => {
  const renames = [1, 2, 3].map((taste) => ({ action: 'renameLibraryFolder', taste, isHurried: false }));
  const story = [...['addComputer', 'addAlbum', 'addComputer'].map(calm), ...renames, calm('restartAll')];
  const outcome = await play(story, { isScripted: true });
  t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
  for (const told of ['is renamed.', 'is renamed overnight.']) t.match(storyText(outcome), told);
});

/** A step that takes this disk if it can. */
function stepWith(action: string, disk = 'RED'): Step {
  const disks = ['BLUE', 'GREEN', 'RED'].map((name) => ({ disk: name }));
  let taste = 1;
  while (choose(disks, taste)?.disk !== disk) taste += 1;
  return { action, taste, isHurried: false };
}

t.test('after a rebuild from the older of two disks, the offer brings back what only the newer one has', async (t) => {
  const story = [
    ...['addComputer', 'addAlbum', 'createPlaylist', 'addDiskWithData'].map((action) => stepWith(action)),
    stepWith('addDiskWithData', 'GREEN'),
    stepWith('pullWhenUpToDate', 'GREEN'),
    ...['addAlbum', 'createPlaylist', 'pullWhenUpToDate'].map((action) => stepWith(action)),
    stepWith('rebuildWithData', 'GREEN'),
    ...['like', 'deletePlaylist', 'chooseDiskAgain', 'saveUserData'].map((action) => stepWith(action)),
    ...['restoreFromDisk', 'followRestoreOffer', 'saveUserData', 'rebuildWithData'].map((action) => stepWith(action)),
  ];
  const outcome = await play(story);
  t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
  t.equal(outcome.told.length, story.length);
  t.match(storyText(outcome), /offers from RED\. It brings back \w+ 1, .*the playlist/);
});

for (const [claim, actions] of [
  [
    'recovering a database keeps likes, playlists and the trash, alone and beside another computer',
    [
      ...['addComputer', 'addAlbum', 'like', 'createPlaylist', 'recoverDatabase'],
      ...['addComputer', 'deleteSong', 'deletePlaylist', 'recoverDatabase', 'restoreDeleted'],
    ],
  ],
  [
    "a book's deleted part is restored with its like",
    ['addComputer', 'addComputer', 'addBook', 'like', 'deleteSong', 'restoreDeleted'],
  ],
  [
    'starting with another folder deletes nothing, and likes return with the songs',
    ['addComputer', 'addComputer', 'addAlbum', 'like', 'startWithAnotherFolder'],
  ],
  ['nothing is lost while a music folder hangs', ['addComputer', 'addComputer', 'addAlbum', 'stallFolder']],
  [
    "an undone upload outlasts a crash of the house's only computer",
    ['addComputer', 'addAlbum', 'uploadAlbum', 'undoUpload', 'putBack'],
  ],
  [
    "a deleted file outlasts a crash of the house's only computer, and is liked again when it is put back",
    ['addComputer', 'addAlbum', 'like', 'deleteFile', 'putBack'],
  ],
  [
    "a full cache keeps a failing disk's songs",
    ['addComputer', 'addComputer', 'addAlbum', 'addAlbum', 'failDisk', 'repair'],
  ],
  [
    'a like from a stalled download outlasts a rebuild',
    ['addComputer', 'addAlbum', 'addDiskWithData', 'writeSlowly', 'rebuildWithData'],
  ],
] as const) {
  t.test(claim, async (t) => {
    const outcome = await play(actions.map(calm), { isScripted: true });
    t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
    t.equal(outcome.told.length, actions.length);
  });
}

const COMMON = [
  'rename',
  'importExport',
  'undoImport',
  'editInApp',
  'downloadOwnData',
  'loadBackup',
  'openNetwork',
  'goBack',
];

for (const [seed, ...moves] of [
  [381, 'moveIn', 'moveOut'],
  [251, 'uniteNetworks'],
] as const) {
  t.test(`nothing private is shown to others in the household's story ${seed}`, async (t) => {
    const story = storyOf(seed);
    const outcome = await play(story);
    t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
    const happened = outcome.told.map(({ index }) => story[index]?.action);
    const missing = [...COMMON, ...moves].filter((action) => !happened.includes(action));
    t.strictSame(missing, [], 'it has the actions that the seed was chosen for');
  });
}

for (const [seed, last, house] of [
  [28, 'fillBackupDisk', 'two backup disks and a mass deletion'],
  [8, 'waitForSpares', 'two computers on one NAS folder'],
  [7, 'restorePart', 'privacy changes made apart'],
  [1, 'reportLate', 'a visit to a friend, wrong clocks and late marks'],
] as const) {
  t.test(`the rules hold at the start of a story with ${house}`, async (t) => {
    const story = storyOf(seed);
    const steps = story.findIndex(({ action }) => action === last) + 1;
    const outcome = await play(story.slice(0, steps));
    t.equal(outcome.breach, null, 'no rule is broken', { story: storyText(outcome) });
    t.equal(outcome.told.at(-1)?.index, steps - 1, `it gets as far as ${last}`);
  });
}
