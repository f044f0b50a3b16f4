// How music folders are looked at: what in them is music, what has changed, and what only seems to be gone.
import {
  linkSync,
  mkdirSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { stat } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import t, { type Test } from 'tap';
import { FileIndex } from '../../../../storage/scanner/folders/file-index.ts';
import { ENTRIES_WITHOUT_WORKER } from '../../../../storage/scanner/folders/folder-lister.ts';
import { FolderTree } from '../../../../storage/scanner/folders/folder-tree.ts';
import { LookSigns } from '../../../../storage/scanner/folders/look-signs.ts';

/** Says that `folder` and everything in it is on another device than the rest, as long as it is mounted. */
const mountedAt =
  (folder: string, isMounted: () => boolean = () => true) =>
  ({ dev }: Stats, path: string): Partial<Stats> => ({
    dev: dev + (isMounted() && (resolve(path) + sep).startsWith(folder + sep) ? 1 : 0),
  });

/** A music folder whose looks are believed at once: what a look tells is known at the next one. */
class Music {
  readonly folder: string;
  readonly index = new FileIndex();
  /** Folders that were to be watched since somebody last took them. */
  readonly watched: string[] = [];
  /** What the disk says of a file or folder; a test may change it. */
  disk: (stats: Stats, path: string) => Partial<Stats> = () => ({});
  /** The system's list of mount points. */
  readonly mounts = new Set<string>();
  readonly #signs = new LookSigns();
  #tree: FolderTree;

  constructor(t: Test, ...files: readonly string[]) {
    this.folder = join(t.testdir({ music: {} }), 'music');
    this.add(...files);
    this.#tree = this.#newTree();
  }

  add(...files: readonly string[]): void {
    for (const file of files) {
      mkdirSync(dirname(this.at(file)), { recursive: true });
      writeFileSync(this.at(file), file);
    }
  }

  at(path: string): string {
    return join(this.folder, path);
  }

  /** A path outside the music folder. */
  beside(path: string): string {
    return join(dirname(this.folder), path);
  }

  /** Files that are known, in the order of the alphabet. */
  get songs(): string[] {
    return this.index
      .folders()
      .flatMap((folder) => this.index.filesIn(folder))
      .map((path) => path.slice(this.folder.length + 1).replaceAll(sep, '/'))
      .sort();
  }

  /** @returns what the look told, a line each: 'gone Album/song.mp3' */
  async look(...folders: readonly string[]): Promise<string[]> {
    const look = await this.#tree.look(
      folders.length === 0 ? undefined : new Set(folders.map((folder) => join(this.folder, folder))),
    );
    for (const path of look.gone) this.index.delete(path);
    for (const [path, place] of look.lost) this.index.lost.set(path, place);
    for (const path of look.returned) this.index.lost.set(path, undefined);
    for (const { from, file } of look.renamed) {
      this.index.set(file.path, { ...this.index.get(from)!, disk: file.disk, lostFrom: undefined });
      this.index.delete(from);
    }
    for (const file of [...look.changed, ...look.onNewDisks]) this.index.set(file.path, { ...file, song: true });
    const short = (path: string): string => path.slice(this.folder.length + 1).replaceAll(sep, '/');
    return [
      ...look.changed.map(({ path }) => `changed ${short(path)}`).sort(),
      ...look.onNewDisks.map(({ path }) => `placed ${short(path)}`).sort(),
      ...look.renamed.map(({ from, file }) => `renamed ${short(from)} to ${short(file.path)}`),
      ...look.gone.map((path) => `gone ${short(path)}`).sort(),
      ...[...look.lost.keys()].map((path) => `lost ${short(path)}`).sort(),
      ...look.rootProblems.map(({ path, reason }) => `missing: ${short(path)} ${reason}`),
      ...look.problems.map(({ path, reason }) => `problem: ${short(path)} ${reason}`),
    ];
  }

  /** The watcher reports changes in these folders, which leads to a look at them. */
  notice(...folders: readonly string[]): Promise<string[]> {
    for (const folder of folders) this.#signs.addEvent(join(this.folder, folder));
    return this.look(...folders);
  }

  /** The program starts again: it knows the songs, and nothing of folders. */
  restart(): void {
    this.#tree = this.#newTree();
  }

  isRootMissing(): Promise<boolean | undefined> {
    return this.#tree.isRootMissing();
  }

  /** What counts as another disk: the places that are polled, and the files that stand for their disks. */
  get otherDisks(): string[] {
    return [...this.#tree.places().filter((place) => place !== this.folder), ...this.#tree.filesOnOtherDisks];
  }

  #newTree(): FolderTree {
    return new FolderTree({
      roots: [this.folder],
      index: this.index,
      signs: this.#signs,
      mountPoints: () => this.mounts,
      onFolder: ({ path }) => this.watched.push(path.slice(this.folder.length + 1).replaceAll(sep, '/')),
      stat: async (path) => {
        const stats = await stat(path);
        return Object.assign(stats, this.disk(stats, path));
      },
    });
  }
}

t.test(
  'bins, snapshots and indexes of other systems are no music, and albums that are called nearly so are',
  async (t) => {
    const bins = [
      ...[
        '#recycle',
        '@Recycle',
        'Album/@eaDir/a.mp3',
        '#snapshot/GMT-2026.12.01',
        '@Recently-Snapshot/1',
        '~snapshot',
        'trashbox',
        'files_trashbin/files',
      ],
      ...[
        '$RECYCLE.BIN/S-1-5-21',
        'RECYCLER',
        'System Volume Information',
        '__MACOSX/Album',
        'Network Trash Folder',
        'lost+found',
        'LOST.DIR',
      ],
      ...['.Trash-1000/files', '.stversions', '.zfs/snapshot', '.AppleDouble', '.snapshot'],
    ];
    const albums = [
      'Album',
      '#1 Hits',
      '@ Home',
      'Nektar/Recycled',
      'Lost + Found',
      'Recycle',
      'Snapshot',
      '...And Justice for All',
    ];
    const music = new Music(
      t,
      ...[...bins, ...albums].map((folder) => `${folder}/song.mp3`),
      'Album/._song.mp3',
      '...Baby One More Time.mp3',
    );
    await music.look();
    t.strictSame(music.songs, [...albums.map((folder) => `${folder}/song.mp3`), '...Baby One More Time.mp3'].sort());
  },
);

t.test('songs that an earlier version found in a bin are forgotten', async (t) => {
  const music = new Music(t, '#recycle/old.mp3', 'Album/song.mp3');
  await music.look();
  music.index.set(music.at('#recycle/old.mp3'), {
    sizeBytes: 1,
    mtimeMs: 1,
    ctimeMs: 1,
    inode: 1,
    song: true,
    disk: '',
  });
  t.strictSame(await music.look(), ['gone #recycle/old.mp3']);
});

t.test(
  'a FAT disk that is mounted again has other numbers: nothing is read again, nothing is lost, and all is watched anew',
  async (t) => {
    const music = new Music(t, 'a.mp3', 'one/b.mp3', 'two/deep/c.mp3');
    const folders = ['', 'one', 'two', 'two/deep'];
    await music.look();
    t.strictSame(music.watched.splice(0), folders);
    t.strictSame(await music.look(), []);
    t.strictSame(music.watched, []);

    music.disk = ({ dev, ino }) => ({ dev: dev + 1, ino: ino + 1 });
    t.strictSame(await music.look(), []);
    t.strictSame(music.watched.splice(0), folders);

    // The numbers that folders had before now belong to others.
    music.disk = ({ dev }, path) => {
      const other = { [music.at('one')]: music.at('two'), [music.at('two')]: music.at('one') }[path];
      return { dev: dev + 1, ino: statSync(other ?? path).ino + 1 };
    };
    t.strictSame(await music.look(), []);
    t.strictSame(music.watched.splice(0), ['one', 'two', 'two/deep']);
  },
);

t.test(
  'a file whose time was put back is read again, and exFAT, which forgets the ctime, is not taken for a tag editor',
  async (t) => {
    const music = new Music(t, 'a.mp3', 'b.mp3');
    for (const name of ['a.mp3', 'b.mp3']) utimesSync(music.at(name), 1_000, 1_000);
    await music.look();
    music.disk = ({ mtime, mtimeMs }) => ({ ctime: mtime, ctimeMs: mtimeMs });
    t.strictSame(await music.look(), [], 'exFAT, mounted again');
    music.disk = () => ({});
    writeFileSync(music.at('a.mp3'), 'A.MP3');
    utimesSync(music.at('a.mp3'), 1_000, 1_000);
    t.strictSame(await music.look(), ['changed a.mp3']);
  },
);

t.test('a renamed file is known at once, and read once more where renaming may hide another change', async (t) => {
  const music = new Music(t, 'a.mp3');
  utimesSync(music.at('a.mp3'), 1_000, 1_000);
  await music.look();
  renameSync(music.at('a.mp3'), music.at('b.mp3'));
  music.disk = ({ ctimeMs }) => ({ ctimeMs: ctimeMs + 1_000 });
  t.strictSame(await music.look(), ['renamed a.mp3 to b.mp3']);
  t.strictSame(await music.look(), ['changed b.mp3']);
  t.strictSame(await music.look(), []);
});

const NAS_AWAY = 'missing: nas is on a disk that is missing; its songs are kept';

t.test(
  'a disk below a music folder that goes takes no song with it, and is watched again when it is back',
  async (t) => {
    const music = new Music(t, 'local.mp3', 'nas/Album/1.mp3', 'nas/Album/2.mp3');
    const nas = music.at('nas');
    const away = music.beside('away');
    let isMounted = true;
    music.disk = mountedAt(nas, () => isMounted);
    await music.look();
    t.equal(await music.isRootMissing(), false);

    renameSync(nas, away);
    mkdirSync(nas);
    isMounted = false;
    t.equal(await music.isRootMissing(), true, 'whoever wants to leave is told before any event has come');
    // A disk that goes tells it of each of its folders.
    t.strictSame(await music.look('nas/Album'), [NAS_AWAY]);
    t.strictSame(await music.look('nas/Album', 'nas'), [NAS_AWAY]);
    t.strictSame(await music.look(''), [NAS_AWAY]);
    t.strictSame(await music.look(), [NAS_AWAY]);
    music.add('other/x.mp3');
    t.strictSame(await music.look(''), ['changed other/x.mp3', NAS_AWAY]);
    t.strictSame(await music.look('other'), [NAS_AWAY], 'a look elsewhere does not forget that it is missing');

    music.watched.length = 0;
    rmSync(nas, { recursive: true });
    renameSync(away, nas);
    isMounted = true;
    t.strictSame(await music.look(), [], 'nothing is read again');
    t.strictSame(music.watched, ['nas', 'nas/Album'], 'although all numbers are as before');

    rmSync(music.at('nas/Album'), { recursive: true });
    t.strictSame(
      await music.notice('nas'),
      ['gone nas/Album/1.mp3', 'gone nas/Album/2.mp3'],
      'what is deleted from it is gone',
    );
  },
);

t.test('a folder that is emptied or deleted on purpose loses its songs', async (t) => {
  const music = new Music(t, 'emptied/a.mp3', 'deleted/b.mp3', 'local.mp3');
  await music.look();
  rmSync(music.at('emptied/a.mp3'));
  rmSync(music.at('deleted'), { recursive: true });
  t.strictSame(await music.look(), ['gone deleted/b.mp3', 'gone emptied/a.mp3']);
});

t.test('a folder that was emptied or deleted on purpose while the program was off loses its songs', async (t) => {
  const music = new Music(t, 'emptied/a.mp3', 'deleted/b.mp3', 'nas/c.mp3', 'nas/emptied/d.mp3', 'e.mp3', 'nas/f.mp3');
  music.disk = mountedAt(music.at('nas'));
  await music.look();
  for (const song of ['emptied/a.mp3', 'nas/c.mp3', 'nas/emptied/d.mp3']) rmSync(music.at(song));
  rmSync(music.at('deleted'), { recursive: true });
  music.restart();
  t.strictSame(
    await music.look(),
    ['gone deleted/b.mp3', 'gone emptied/a.mp3', 'gone nas/c.mp3', 'gone nas/emptied/d.mp3'],
    'also on a disk that is there',
  );
});

for (const isRestarted of [false, true]) {
  t.test(
    `a stick whose folder goes with it loses no song, ${isRestarted ? 'also where the program starts without it' : 'as desktops remove it'}`,
    async (t) => {
      const music = new Music(t, 'local.mp3', 'ada/stick/a.mp3', 'ada/stick/Album/b.mp3');
      const stick = music.at('ada/stick');
      const away = music.beside('away');
      music.disk = mountedAt(stick);
      await music.look();
      renameSync(stick, away);
      const missing = ['missing: ada/stick is on a disk that is missing; its songs are kept'];
      if (isRestarted) {
        music.restart();
        t.strictSame(await music.look(), missing);
      }
      t.strictSame(await music.look('ada/stick/Album', 'ada/stick'), missing);
      t.strictSame(await music.look('ada'), missing);
      t.equal(await music.isRootMissing(), true);
      rmSync(music.at('ada'), { recursive: true });
      t.strictSame(await music.look(), missing, 'also where the folder around it goes');

      mkdirSync(music.at('ada'));
      music.watched.length = 0;
      renameSync(away, stick);
      t.strictSame(await music.look(''), [], 'nothing is read again');
      t.strictSame(music.watched, ['ada', 'ada/stick', 'ada/stick/Album']);
      t.equal(await music.isRootMissing(), false);
      rmSync(music.at('ada/stick/a.mp3'));
      t.strictSame(await music.look('ada/stick'), ['gone ada/stick/a.mp3']);
    },
  );
}

t.test('the songs of a disk that will not come back are lost once the folder in its place is not empty', async (t) => {
  const music = new Music(t, 'local.mp3', 'stick/a.mp3', 'stick/Album/b.mp3');
  music.disk = mountedAt(music.at('stick'));
  await music.look();
  rmSync(music.at('stick'), { recursive: true });
  music.disk = () => ({});
  music.restart();
  const missing = ['missing: stick is on a disk that is missing; its songs are kept'];
  t.strictSame(await music.look(), missing);
  mkdirSync(music.at('stick'));
  t.strictSame(await music.look(), missing, 'an empty one may be its mount point');
  mkdirSync(music.at('stick/nothing'));
  t.strictSame(await music.look(), ['lost stick/Album/b.mp3', 'lost stick/a.mp3']);
});

t.test('a stick that comes back under another name is known, and no more missing under the old one', async (t) => {
  const music = new Music(t, 'local.mp3', 'stick/a.mp3', 'stick/Album/b.mp3');
  let name = 'stick';
  // FAT numbers its files anew at each mount.
  music.disk = (stats, path) => ({ ...mountedAt(music.at(name))(stats, path), ino: stats.ino + name.length });
  await music.look();
  renameSync(music.at('stick'), music.at('stick1'));
  name = 'stick1';
  music.restart();
  t.match(await music.look(), [
    'renamed stick/a.mp3 to stick1/a.mp3',
    'renamed stick/Album/b.mp3 to stick1/Album/b.mp3',
  ]);
  t.strictSame(await music.look(), []);
});

t.test(
  'a disk that is mounted a second time, under a name that comes first, is not missing under the other',
  async (t) => {
    const music = new Music(t, 'b/x.mp3');
    music.disk = mountedAt(music.at('b'));
    await music.look();
    mkdirSync(music.at('a'));
    linkSync(music.at('b/x.mp3'), music.at('a/x.mp3'));
    music.disk = ({ dev, ino }, path) =>
      path === music.folder ? {} : { dev: dev + 1, ino: path === music.at('a') ? statSync(music.at('b')).ino : ino };
    music.restart();
    t.strictSame(await music.look(), ['renamed b/x.mp3 to a/x.mp3']);
  },
);

t.test('a song that was recorded without its disk is recorded again, once', async (t) => {
  const music = new Music(t, 'nas/a.mp3', 'b.mp3');
  await music.look();
  music.disk = mountedAt(music.at('nas'));
  t.strictSame(await music.look(), ['placed nas/a.mp3']);
  music.disk = () => ({});
  t.strictSame(await music.look(), [], 'a server that is mounted when it is used does not always show its disk');
});

t.test('a link to another disk keeps its songs while the disk is away, also if the link is then deleted', async (t) => {
  const music = new Music(t, 'local.mp3', '../mnt/usb/a.mp3');
  const usb = music.beside('mnt/usb');
  symlinkSync(usb, music.at('link'), 'junction');
  let isMounted = true;
  // The link, its target and the music are on three devices.
  music.disk = ({ dev }, path) => {
    const target = path.replace(music.at('link'), usb);
    if (!target.startsWith(music.beside('mnt'))) return {};
    return { dev: dev + (isMounted && `${resolve(target)}/`.startsWith(`${usb}/`) ? 2 : 1) };
  };
  await music.look();
  rmSync(join(usb, 'a.mp3'));
  isMounted = false;
  music.restart();
  t.strictSame(await music.look(), ['missing: link is on a disk that is missing; its songs are kept']);
  rmSync(music.at('link'));
  t.strictSame(await music.look(), ['lost link/a.mp3']);
});

t.test('a linked folder whose disk is away, and a server that does not answer, lose no song', async (t) => {
  const music = new Music(t, 'server/b.mp3', 'local.mp3', '../usb/a.mp3');
  symlinkSync(music.beside('usb'), music.at('link'), 'junction');
  t.strictSame(await music.look(), ['changed link/a.mp3', 'changed local.mp3', 'changed server/b.mp3']);
  rmSync(music.beside('usb'), { recursive: true });
  music.disk = (_stats, path) => {
    if (path === music.at('server') || path === music.at('local.mp3'))
      throw Object.assign(new Error('no answer'), { code: 'ENOTCONN' });
    return {};
  };
  t.strictSame(await music.look(), [
    'missing: server is on a server that is not responding',
    'missing: link is a broken link',
    'problem: local.mp3 is on a server that is not responding',
  ]);
  rmSync(music.at('link'));
  music.disk = () => ({});
  t.strictSame(await music.look(), ['lost link/a.mp3']);
});

t.test('a link that is deleted while it is watched takes its songs along', async (t) => {
  const music = new Music(t, '../usb/a.mp3');
  symlinkSync(music.beside('usb'), music.at('link'), 'junction');
  await music.look();
  rmSync(music.at('link'));
  t.strictSame(await music.notice(''), ['gone link/a.mp3']);
});

for (const [where, mountPoint, folder] of [
  ['a music folder', 'Bound', 'Bound'],
  ['a linked folder', '../other/Bound', 'link/Bound'],
] as const)
  t.test(`a bind mount from the same disk keeps its songs when it is unmounted from ${where}`, async (t) => {
    // With so many files, folders are listed ahead.
    const bystanders = Array.from({ length: ENTRIES_WITHOUT_WORKER + 1 }, (_, i) => `${i}.mp3`);
    const music = new Music(t, ...bystanders, '../other/b.mp3', `${mountPoint}/Album/a.mp3`);
    symlinkSync(music.beside('other'), music.at('link'), 'junction');
    music.mounts.add(music.at(mountPoint));
    await music.look();

    music.mounts.clear();
    renameSync(music.at(mountPoint), music.beside('source'));
    mkdirSync(music.at(mountPoint));
    const missing = [`missing: ${folder} is on a disk that is missing; its songs are kept`];
    t.strictSame(await music.look(), missing);
    music.restart();
    t.strictSame(await music.look(), missing);
  });

t.test('a linked folder is judged apart from the folder around it', async (t) => {
  const music = new Music(t, 'local.mp3', 'old.mp3', '../usb/a.mp3');
  symlinkSync(music.beside('usb'), music.at('link'), 'junction');
  await music.look();
  for (const file of ['old.mp3', '../usb/a.mp3']) rmSync(music.at(file));
  music.add('../usb/new.mp3');
  music.restart();
  t.strictSame(await music.look(), ['changed link/new.mp3', 'gone old.mp3', 'lost link/a.mp3']);
});

for (const [what, files, expected] of [
  ['removed', undefined, ['lost link/a.mp3']],
  ['replaced by an empty folder', [], ['missing: link is on a disk that is missing; its songs are kept']],
  ['replaced by a folder with another song', ['link/new.mp3'], ['changed link/new.mp3', 'lost link/a.mp3']],
] as const)
  t.test(`a link within one disk keeps its songs if it is ${what} between two runs`, async (t) => {
    const music = new Music(t, 'local.mp3', '../other/a.mp3');
    symlinkSync(music.beside('other'), music.at('link'), 'junction');
    await music.look();
    t.strictSame(music.otherDisks, []);

    rmSync(music.at('link'));
    if (files) mkdirSync(music.at('link'));
    music.add(...(files ?? []));
    music.restart();
    t.strictSame(await music.look(), expected);
    music.restart();
    await music.look();
    t.ok(music.songs.includes('link/a.mp3'));
    if (!files) t.strictSame([music.otherDisks, await music.isRootMissing()], [[], false]);
  });

t.test('a folder that has taken the place of its link is judged with the folder around it', async (t) => {
  const music = new Music(t, 'local.mp3', '../other/a.mp3');
  symlinkSync(music.beside('other'), music.at('link'), 'junction');
  await music.look();
  rmSync(music.at('link'));
  renameSync(music.beside('other'), music.at('link'));
  music.restart();
  t.strictSame(await music.look(), ['placed link/a.mp3']);

  rmSync(music.at('link'), { recursive: true });
  music.restart();
  t.strictSame(await music.look(), ['gone link/a.mp3']);
});

t.test('a disk that is swapped while it is watched loses its songs, whatever happens on the new one', async (t) => {
  const music = new Music(t, 'Old/a.mp3');
  await music.look();
  renameSync(music.folder, music.beside('dead'));
  music.add('New/b.mp3', 'New/c.mp3');
  t.strictSame(await music.notice('', 'Old'), ['changed New/b.mp3', 'changed New/c.mp3', 'lost Old/a.mp3']);
  rmSync(music.at('New/c.mp3'));
  t.strictSame(await music.notice('', 'New'), ['gone New/c.mp3']);
  music.restart();
  t.strictSame([await music.look(), music.songs], [[], ['New/b.mp3', 'Old/a.mp3']]);

  renameSync(music.beside('dead/Old'), music.at('Old'));
  await music.notice('');
  t.equal(music.index.lost.counts.size, 0, 'until they return');
});

t.test('a folder that is emptied counts as cleaned up only if that was watched', async (t) => {
  const music = new Music(t, 'Show/1.mp3');
  await music.look();
  rmSync(music.at('Show'), { recursive: true });
  t.strictSame(await music.notice('', 'Show'), ['gone Show/1.mp3']);

  music.add('Show/2.mp3');
  await music.notice('');
  rmSync(music.at('Show'), { recursive: true });
  t.match(await music.look(), [/^missing: +is empty/], 'a share that is suddenly empty sends no event');
});

t.test('a look at one folder finds its evidence in the others', async (t) => {
  const music = new Music(t, 'One/a.mp3', 'Two/b.mp3');
  await music.look();
  rmSync(music.at('One/a.mp3'));
  t.strictSame(await music.look('One'), ['gone One/a.mp3']);
});
