// Covers of copied songs that are fetched later: when, how often, and of whom.
import t, { type Test } from 'tap';
import { Shutdown } from '../../../lib/async/shutdown.ts';
import { type FileId, type PayloadId, type PeerId, randomId, type SongId } from '../../../lib/ids.ts';
import { HEALS_QUEUED_MAX } from '../../../lib/limits.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { MissingCompanions } from '../../../peer/copies/fetching/missing-companions.ts';
import { ANYWHERE } from '../../../peer/sharing/reach.ts';
import { mergeSong, type Song } from '../../../storage/library/song-view.ts';
import { describeFile } from '../../fixtures/description.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

const [SELF, ANN, BEN] = ['0', 'a', 'b'].map((digit) => digit.repeat(32)) as [PeerId, PeerId, PeerId];

/** A song that is copied here whole, with so many differently tagged files of one sound. */
function copiedSong(owner: PeerId, files = 1): Song {
  const song = randomId<SongId>();
  const holdings = Array.from({ length: files }, () => ({ origin: owner, description: describeFile({ song }) }));
  const payload = song as string as PayloadId;
  const copy = { peer: SELF, files: holdings.map(({ description }) => description.file) };
  return mergeSong(song, holdings, { self: SELF, copies: new Map([[payload, [copy]]]) }) as Song;
}

function world(t: Test) {
  const here = new Set<PeerId>();
  const linked = new Set<PeerId>([SELF]);
  const kept = new Set<FileId>();
  const asked: FileId[] = [];
  const copied = new Map<PayloadId, FileId[]>();
  const shutdown = new Shutdown();
  const it = {
    here,
    linked,
    kept,
    asked,
    /** What a machine does that is asked for a cover. */
    give: async ({ file }: FileDescription): Promise<void> => {
      await new Promise(setImmediate);
      kept.add(file);
    },
    missing: new MissingCompanions({
      tasks: testTasks({ shutdown }),
      reachOf: () => ANYWHERE,
      cache: {
        filesOf: (payload) => copied.get(payload) ?? [],
        keepEdges: async () => true,
        fits: (bytes) => bytes <= 0,
      },
      edges: { read: async () => new Uint8Array() },
      companions: {
        bring: async (file) => {
          asked.push(file.file);
          await it.give(file);
        },
        lacks: ({ file }) => !kept.has(file),
      },
      sources: { reaches: (peer) => linked.has(peer), want: () => () => {} },
      isHere: (peer) => here.has(peer),
      trouble: (error) => t.fail(String(error)),
    }),
    look(song: Song): void {
      const payload = song.shown.description.payload;
      copied.set(
        payload,
        song.files.map(({ description }) => description.file),
      );
      it.missing.look(song, payload);
    },
    comes(peer: PeerId): void {
      here.add(peer);
      linked.add(peer);
      it.missing.came(peer);
    },
  };
  t.teardown(() => shutdown.run());
  return it;
}

const settled = async (): Promise<void> => {
  for (let i = 0; i < 10; i++) await new Promise(setImmediate);
};

t.test('a machine that comes while its cover is fetched is not asked for it again', async (t) => {
  const it = world(t);
  const first = copiedSong(ANN);
  const second = copiedSong(ANN);
  const { give } = it;
  it.give = async (file) => {
    it.comes(ANN);
    await give(file);
  };
  it.comes(ANN);
  for (const song of [first, second]) it.look(song);
  await settled();
  t.equal(it.asked.length, 2);
  t.equal(it.kept.size, 2);
});

t.test('of a song with two files of one sound each gets its cover once, though it is looked at for each', async (t) => {
  const it = world(t);
  const song = copiedSong(ANN, 2);
  it.comes(ANN);
  for (const _ of song.files) it.look(song);
  await settled();
  t.equal(it.asked.length, 2);
  t.equal(it.kept.size, 2);
});

t.test('a cover is asked for when a machine comes that owns its file, and for no other', async (t) => {
  const it = world(t);
  const song = copiedSong(ANN);
  it.look(song);
  it.comes(BEN);
  await settled();
  t.strictSame(it.asked, []);
  it.give = async () => {};
  it.comes(ANN);
  it.comes(BEN);
  await settled();
  t.strictSame(it.asked, [song.shown.description.file], 'and once, where the machine does not give it');
});

t.test('a machine that came is asked as soon as there is a connection to it', async (t) => {
  const it = world(t);
  it.look(copiedSong(ANN));
  it.here.add(ANN);
  it.missing.came(ANN);
  await settled();
  t.equal(it.asked.length, 0);
  it.linked.add(ANN);
  it.missing.linksChanged();
  await settled();
  t.equal(it.kept.size, 1);
});

t.test('covers of a machine that never returns leave room for those of others', async (t) => {
  const it = world(t);
  for (let i = 0; i < HEALS_QUEUED_MAX; i++) it.look(copiedSong(ANN));
  it.look(copiedSong(BEN));
  it.comes(BEN);
  await settled();
  t.equal(it.kept.size, 1);
});
