// The songs of a dead disk stay in the library until they return or somebody gives them up.
import { cp, mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { until } from '../../lab/until.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { stall } from '../../fixtures/faults/faulty-disk.ts';
import { flac } from '../../fixtures/audio.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { expectFixed, expectNoProblems, expectProblem } from '../../fixtures/problems.ts';
import { run } from '../../fixtures/command.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const album = (music: string, name: string, titles: readonly string[]): Promise<string> =>
  writeAlbum(music, { artist: 'Ida Marsh', album: name, year: 2003, titles, format: 'flac', seconds: 1 });

const trashOf = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('trash')).songs.map(({ title }: { title: string }) => title).sort();

const lostOn = async ({ api }: Computer): Promise<number[]> =>
  (await api.get('folders/lost')).map(({ songs }: { songs: number }) => songs);

/** The attic has two albums, and the hall has their copies. */
async function house(t: Test) {
  const folders = await home(t);
  const reeds = await album(folders.music, 'Reeds', ['Heron', 'Punt']);
  const locks = await album(folders.music, 'Locks', ['Sluice', 'Weir']);
  await writeFile(join(locks, 'Weir.lrc'), '[00:00.10]Over the weir\n');
  const files = await hashesIn(folders.music);

  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(attic, 4);
  await settled(attic, hall);

  const start = (music = folders.music): Promise<Computer> => computer(t, 'attic', { ...folders, music });
  const replaceDisk = async (): Promise<void> => {
    await rename(folders.music, `${folders.music}.dead`);
    await mkdir(folders.music);
  };
  return { music: folders.music, reeds, locks, files, attic, hall, start, replaceDisk };
}

async function expectNothingLost(t: Test, attic: Computer, hall: Computer, trash: string[] = []): Promise<void> {
  t.strictSame(...(await eventually(() => lostOn(attic), [])));
  await settled(attic, hall);
  for (const one of [attic, hall]) {
    await expectNoProblems(t, one);
    t.strictSame(await trashOf(one), trash);
  }
}

t.test('a new album on a new disk never makes the old songs count as deleted', async (t) => {
  const { music, attic: first, hall, start, replaceDisk } = await house(t);
  await replaceDisk();
  await album(music, 'Fen', ['Eel']);
  await expectProblem(t, first, 'lost-songs', { songs: 4 });
  await first.api.album('Fen', 1);
  await first.peer.stop();

  const attic = await start();
  await expectProblem(t, attic, 'lost-songs', { songs: 4, canRestore: true });
  await expectProblem(t, hall, 'lost-songs', { songs: 4, canRestore: true });
  t.strictSame([await trashOf(attic), await trashOf(hall)], [[], []]);
  t.match(
    attic.events.filter(({ event }) => event === 'lost-songs'),
    [{ songs: 4 }],
  );
  t.match(
    (await attic.run('status')).stdout,
    /4 songs are missing.*restore --computer \w+ --to DIR.*remove --missing/s,
  );
  for (const one of [attic, hall]) {
    const { stdout: safe } = await one.run('safe');
    t.strictSame(safe.match(/\d+ songs are missing from|can't read|unreadable/g), ['4 songs are missing from']);
  }

  const [song] = await attic.api.album('Reeds', 2);
  const audio = await fetch(`${attic.peer.httpUrl}/api/songs/${song!.id}/audio`);
  t.match(Buffer.from(await audio.arrayBuffer()).toString('latin1'), /^fLaC/, 'they play from their copies');

  t.match((await attic.run('folders', 'remove', '--missing', music)).stdout, /Moved 4 missing songs to the trash/);
  await expectFixed(t, attic, 'lost-songs', 'check-folders');
  t.strictSame(...(await eventually(() => trashOf(hall), ['Heron', 'Punt', 'Sluice', 'Weir'])));
  t.match(await attic.api.get('folders'), [{ path: music }]);
  t.match(await attic.run('folders', 'remove', '--missing', music), { code: 4, stderr: /no songs are missing/ });
});

t.test('a computer with lost songs confirms copies, so that the other one can retire', async (t) => {
  const { music, attic: first, hall, start, replaceDisk } = await house(t);
  await first.peer.stop();
  await replaceDisk();
  await album(music, 'Fen', ['Eel']);
  const attic = await start();
  await expectProblem(t, attic, 'lost-songs', { songs: 4 });
  await expectProblem(t, hall, 'lost-songs', { songs: 4 });
  await settled(attic, hall);
  t.strictSame((await hall.api.get('safe')).foldersMissing, []);

  const { code, stdout } = await run('retire', '--data', hall.data);
  t.equal(code, 0);
  t.match(stdout, /is also on another one, and was verified/);
  t.notMatch(stdout, /folders remove/);

  await hall.peer.stop();
  await attic.api.post('storage', { cacheBytes: 0 });
  t.match(await attic.run('restore', '--copy-only', '--to', music, '--original-names'), { code: 0 });
  await attic.api.album('Reeds', 2);
  t.strictSame(...(await eventually(() => lostOn(attic), [])));
});

for (const mode of [['--computer', 'attic'], ['--copy-only']])
  t.test(`an interrupted restore ${mode[0]} finishes when it is run again`, async (t) => {
    const { music, locks, files, attic: first, hall, start, replaceDisk } = await house(t);
    await first.peer.stop();
    await replaceDisk();
    const second = await start();
    await expectProblem(t, second, 'unreadable-folders', { songs: 4, canRestore: true });

    const lyrics = stall(join(locks, 'Weir.lrc'));
    t.teardown(lyrics.resume);
    const request = mode[1] ? { machine: second.peer.core.id } : { copyOnly: true };
    await second.api.post('restore', { ...request, to: music, originalNames: true });
    await until(
      'three songs are restored',
      () => second.peer.core.restore.latest?.restored,
      (n) => n === 3,
    );
    t.notOk((await readdir(locks)).includes('Weir.flac'), 'a song waits for its lyrics');

    const stopped = second.peer.stop();
    await eventually(
      () =>
        fetch(second.peer.httpUrl).then(
          () => true,
          () => false,
        ),
      false,
    );
    lyrics.resume();
    await stopped;
    // Unlike a kill, a stop lets the last file finish.
    for (const name of await readdir(locks)) if (!name.startsWith('Sluice')) await rm(join(locks, name));

    const attic = await start();
    await expectProblem(t, attic, 'lost-songs', { songs: 1, canRestore: true });
    t.match(await attic.run('restore', ...mode, '--to', music, '--original-names'), { code: 0 });
    t.strictSame(await hashesIn(music), files);
    await expectNothingLost(t, attic, hall);
  });

t.test('starting with another folder keeps the songs of a missing one, until they are restored there', async (t) => {
  const { music, files, attic: first, hall, start } = await house(t);
  await first.peer.stop();
  await rm(music, { recursive: true });
  const other = (await home(t)).music;
  const attic = await start(other);
  await expectProblem(t, attic, 'lost-songs', { songs: 4, canRestore: true });
  t.match((await attic.run('folders')).stdout, `4 songs are missing from ${music}`);

  await attic.run('restore', '--copy-only', '--to', other, '--original-names');
  t.strictSame(await hashesIn(other), files);
  await expectNothingLost(t, attic, hall);
});

t.test(
  'with several music folders, lost songs are told from unreadable ones, and return to their folder',
  async (t) => {
    const { music, files, attic, hall, replaceDisk } = await house(t);
    const usb = join((await home(t)).music, 'usb');
    await album(usb, 'Tide', ['Ebb']);
    await attic.run('folders', 'add', usb);
    await protectedSongs(attic, 5);
    await settled(attic, hall);

    await replaceDisk();
    const fen = await album(music, 'Fen', ['Eel']);
    await rename(usb, `${usb}.away`);
    await attic.peer.core.folders.rescan();
    for (const one of [attic, hall]) {
      await expectProblem(t, one, 'lost-songs', { songs: 4, computer: { name: 'attic' } });
      await expectProblem(t, one, 'unreadable-folders', { songs: 1, folders: 1 });
    }

    await rename(`${usb}.away`, usb);
    await attic.peer.core.folders.rescan();
    await eventually(async () => (await attic.api.get('status')).copyOnly.songs, 4);
    t.match(await attic.api.get('folders/lost'), [{ musicFolder: music }]);
    t.match(await attic.run('restore', '--copy-only', '--to', music, '--original-names'), { code: 0 });
    await rm(fen, { recursive: true });
    t.strictSame(await hashesIn(music), files);
  },
);

t.test("removing a dead disk's folder keeps its songs, until they are given up", async (t) => {
  const { music, attic, hall } = await house(t);
  await rename(music, `${music}.dead`);
  const { stdout } = await attic.run('folders', 'remove', music);
  t.match(stdout, /Stopped sharing.*4 songs are missing.*restore --computer \w+ --to DIR.*remove --missing/s);
  await expectProblem(t, attic, 'lost-songs', { songs: 4, canRestore: true });

  t.match(await attic.run('folders', 'remove', music), { code: 4 }, 'a second removal gives nothing up either');
  await settled(attic, hall);
  t.strictSame([await lostOn(attic), await trashOf(attic), await trashOf(hall)], [[4], [], []]);

  await attic.run('folders', 'remove', '--missing', music);
  await expectNothingLost(t, attic, hall, ['Heron', 'Punt', 'Sluice', 'Weir']);
});

t.test('deleting, moving to a new disk, retagging everything and cleaning up leave no notice', async (t) => {
  const { music, reeds, attic: first, hall, start } = await house(t);
  await first.peer.stop();
  await rm(reeds, { recursive: true });
  const second = await start();
  await expectNothingLost(t, second, hall, ['Heron', 'Punt']);
  await second.peer.stop();

  const disk = (await home(t)).music;
  await cp(music, disk, { recursive: true });
  await rm(music, { recursive: true });
  const third = await start(disk);
  await expectNothingLost(t, third, hall, ['Heron', 'Punt']);
  await third.peer.stop();

  await rm(join(disk, 'Locks (flac)'), { recursive: true });
  const retagged = await album(disk, 'Locks and Weirs', ['Sluice', 'Weir']);
  const attic = await start(disk);
  await attic.api.album('Locks and Weirs', 2);
  await expectNothingLost(t, attic, hall, ['Heron', 'Punt']);

  await rm(retagged, { recursive: true });
  t.strictSame(...(await eventually(() => trashOf(attic), ['Heron', 'Punt', 'Sluice', 'Weir'])));
  t.strictSame(await lostOn(attic), []);
  t.notOk([second, third, attic].some(({ events }) => events.some(({ event }) => event === 'lost-songs')));
});

t.test('another song under the path of a lost one does not replace it', async (t) => {
  const { reeds, attic: first, hall, start, replaceDisk } = await house(t);
  await first.peer.stop();
  await replaceDisk();
  await mkdir(reeds);
  await writeFile(join(reeds, 'Heron.flac'), flac({ seconds: 0.5, frequency: 99, tags: { title: 'Other' } }));
  const attic = await start();
  await expectProblem(t, attic, 'lost-songs', { songs: 4 });
  await expectProblem(t, hall, 'lost-songs', { songs: 4 });
  t.strictSame(await trashOf(hall), []);
});

t.test("Restore beside a music folder brings back only that folder's songs, under their names", async (t) => {
  const { music, files, attic, hall, replaceDisk } = await house(t);
  const books = (await home(t)).music;
  await album(books, 'Tales', ['Once']);
  await attic.run('folders', 'add', books);
  const flat = await home(t);
  await album(flat.music, 'Loud', ['Drum']);
  const flatmate = await computer(t, 'flatmate', flat);
  await protectedSongs(attic, 6);
  await settled(attic, hall, flatmate);
  await flatmate.peer.stop();
  t.match(await hall.run('forget', 'flatmate'), { code: 0 });

  await replaceDisk();
  await rename(books, `${books}.dead`);
  await mkdir(books);
  await attic.api.post('folders/rescan', {});
  await eventually(async () => (await lostOn(attic)).sort(), [1, 4]);
  const { path } = (await attic.api.get('folders/lost')).find(({ songs }: { songs: number }) => songs === 4);
  await t.rejects(attic.api.post('restore', { lostFrom: flat.music, to: music }), /no songs are missing/i);
  await t.rejects(attic.api.post('restore', { lostFrom: path, copyOnly: true, to: music }), /lostFrom takes no/);

  // The first time, the folder is empty and may only be unplugged. The second time, its songs are marked as lost.
  t.match(await attic.api.post('restore/preview', { lostFrom: path, to: music }), { songs: 4 });
  const fen = await album(music, 'Fen', ['Eel']);
  await attic.api.post('folders/rescan', {});
  await attic.api.album('Fen', 1);
  await attic.api.post('restore', { lostFrom: path, to: music });
  t.match(await attic.peer.core.restore.finished(), { songs: 4, restored: 4, problems: { length: 0 } });

  await rm(fen, { recursive: true });
  t.strictSame(await hashesIn(music), files);
});

t.test('a restore uses the stored names, or says that it used tags because they are withheld', async (t) => {
  const { files, attic, hall } = await house(t);
  const restore = async (...options: string[]) => {
    const to = (await home(t)).music;
    return { ...(await hall.run('restore', '--computer', 'attic', '--to', to, ...options)), files: await hashesIn(to) };
  };

  const online = await restore();
  t.match(online, { code: 0, stdout: /Restored 4 of 4.*Named 4 files from the tags/s });
  t.equal(online.files['Ida Marsh/Reeds/01 Heron.flac'], files['Reeds (flac)/Heron.flac']);
  t.match(await restore('--original-names'), { code: 1, stdout: /Restored 0 of 4.*names are not passed on/s });

  await attic.peer.stop();
  await eventually(async () => (await hall.peer.core.session()).members.isOnline(attic.peer.core.id), false);
  const offline = await restore();
  t.notMatch(offline.stdout, /tags/);
  t.strictSame(offline.files, files);
});
