// The registers that a running peer writes as files and cue sheets are added, edited, moved and deleted.
import { copyFileSync, mkdirSync, renameSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import t, { type Test } from 'tap';
import { companionsOf, coverId, lyricsId } from '../../../lib/music/sidecars.ts';
import { decodeHolding, descriptionKey, type FileDescription, parseDescriptionKey } from '../../../lib/music/song.ts';
import { EMPTY_VECTOR } from '../../../lib/protocol/vector.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Peer } from '../../../peer/peer.ts';
import { flac } from '../../fixtures/audio.ts';
import { shownPathsIn } from '../../fixtures/folder-registers.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** Files with the same `frequency` have the same audio. */
const song = (title: string, frequency: number, album = 'Harbour', sheet?: string): Buffer =>
  flac({
    seconds: 4,
    frequency,
    tags: { title, artist: 'Nora Feld', album, ...(sheet && { comments: [['CUESHEET', sheet]] }) },
  });

async function descriptionsOf(peer: Peer): Promise<FileDescription[]> {
  const { replica } = await peer.core.session();
  const descriptions: FileDescription[] = [];
  const delta = await replica.delta(replica.self, EMPTY_VECTOR);
  for await (const operations of delta.operations) {
    for (const { key, value } of operations) {
      const ids = parseDescriptionKey(key);
      if (!ids || !value) continue;
      const description = decodeHolding(ids, value);
      if (descriptionKey(description) !== key) throw new Error(`${key} holds the description of another register`);
      descriptions.push(description);
    }
  }
  await delta.close();
  return descriptions;
}

/** The titles of all descriptions, sorted. Records of deleted files end in "(gone)". */
const announced = async (peer: Peer): Promise<string[]> =>
  (await descriptionsOf(peer))
    .map(({ tags, goneAtMs }) => tags.title + (goneAtMs === undefined ? '' : ' (gone)'))
    .sort();

async function machine(t: Test, files: Record<string, Buffer | string>) {
  const place = await home(t);
  const path = (name: string): string => join(place.music, name);
  const write = (name: string, content: Buffer | string): void => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), content);
  };
  for (const [name, content] of Object.entries(files)) write(name, content);
  const start = async (options?: Partial<PeerOptions>): Promise<Peer> => {
    const started = await settledPeer(t, place, options);
    return started;
  };
  let peer = await start();
  return {
    path,
    write,
    remove: (name: string) => rmSync(path(name), { recursive: true }),
    peer: () => peer,
    problems: async () => (await peer.core.files()).map((problem) => `${basename(problem.path)} ${problem.reason}`),
    async whileOff(change: () => void, options?: Partial<PeerOptions>): Promise<void> {
      await peer.stop();
      change();
      peer = await start(options);
    },
    /** Waits for these titles, and checks that a reconciliation agrees with them. */
    async expect(...titles: string[]): Promise<void> {
      await until(
        titles.join(', '),
        () => announced(peer),
        (now) => isDeepStrictEqual(now, titles),
      );
      await (await peer.core.session()).ownRegisters.reconcile();
      t.same(await announced(peer), titles);
    },
  };
}

for (const when of ['while the peer runs', 'while the peer is off']) {
  const changing = (it: Awaited<ReturnType<typeof machine>>) => async (change: () => void) =>
    when === 'while the peer runs' ? change() : it.whileOff(change);

  t.test(`a sheet is added, edited, broken and deleted ${when}`, async (t) => {
    const it = await machine(t, { 'a/Image.flac': song('Whole', 200) });
    const change = changing(it);
    await change(() => it.write('a/Image.CUE', cueSheet('Image.wav', ['A', 'B', 'C'])));
    await it.expect('A', 'B', 'C', 'Whole');
    await change(() => it.write('a/Image.CUE', cueSheet('Image.wav', ['A', 'B2'])));
    await it.expect('A', 'B2', 'C (gone)', 'Whole');
    await change(() => it.write('a/Image.CUE', 'nonsense'));
    await it.expect('A (gone)', 'B2 (gone)', 'C (gone)', 'Whole');
    await it.whileOff(() => undefined);
    t.same(await it.problems(), ['Image.CUE is a cue sheet that cannot be used: it has no audio tracks']);
    t.equal((await it.peer().core.status()).catalog.problems, 1);
    await change(() => it.write('a/Image.CUE', cueSheet('Image.wav', ['A', 'B', 'C'])));
    await it.expect('A', 'B', 'C', 'Whole');
    t.same(await it.problems(), []);
    await change(() => it.remove('a/Image.CUE'));
    await it.expect('A (gone)', 'B (gone)', 'C (gone)', 'Whole');
  });

  t.test(`deleting a file or replacing its audio ${when} leaves a record until it returns`, async (t) => {
    const files = { 'a/1.flac': song('One', 200), 'a/2.flac': song('Two', 210), 'b/Image.flac': song('Whole', 220) };
    // Without a file that stays, the disk may have been replaced, and the songs would only be lost.
    const others = { 'b/Image.cue': cueSheet('Image.wav', ['A', 'B']), 'c/3.flac': song('Stays', 240) };
    const it = await machine(t, { ...files, ...others });
    await changing(it)(() => {
      it.remove('a/1.flac');
      it.write('a/2.flac', song('Two again', 230));
      it.remove('b/Image.flac');
    });
    await it.expect('A (gone)', 'B (gone)', 'One (gone)', 'Stays', 'Two (gone)', 'Two again', 'Whole (gone)');
    t.same(await it.problems(), ['Image.cue is a cue sheet without a supported audio file in its folder']);
    await changing(it)(() => Object.entries(files).forEach(([name, bytes]) => it.write(name, bytes)));
    await it.expect('A', 'B', 'One', 'Stays', 'Two', 'Two again (gone)', 'Whole');
  });

  t.test(`retagging and moving ${when} leave no record`, async (t) => {
    const sheet = cueSheet('Range.wav', ['A', 'B']);
    const it = await machine(t, {
      'a/1.flac': song('Retagged', 200),
      'a/2.flac': song('Moved', 210),
      'a/3.flac': song('Copied', 220),
      'a/4.flac': song('Both', 230),
      'a/5.flac': song('Whole', 240, 'Harbour', sheet),
      'b/6.flac': song('Stays', 250),
    });
    await changing(it)(() => {
      it.write('a/1.flac', song('Retagged 2', 200));
      renameSync(it.path('a/2.flac'), it.path('b/2.flac'));
      copyFileSync(it.path('a/3.flac'), it.path('b/3.flac'));
      it.remove('a/3.flac');
      it.remove('a/4.flac');
      it.write('b/4.flac', song('Both 2', 230, 'Another album'));
      it.remove('a/5.flac');
      it.write('b/5.flac', song('Whole 2', 240, 'Harbour', sheet));
    });
    await it.expect('A', 'B', 'Both 2', 'Copied', 'Moved', 'Retagged 2', 'Stays', 'Whole 2');
    await changing(it)(() => it.write('b/5.flac', song('Whole 3', 240)));
    await it.expect('A (gone)', 'B (gone)', 'Both 2', 'Copied', 'Moved', 'Retagged 2', 'Stays', 'Whole 3');
  });

  t.test(`deleting one of two albums with the same audio ${when} leaves a record, unlike a duplicate`, async (t) => {
    const deluxe = song('Deluxe', 200, 'Harbour (Deluxe)');
    const it = await machine(t, { 'a/1.flac': song('Standard', 200), 'b/1.flac': deluxe, 'c/1.flac': deluxe });
    await changing(it)(() => {
      it.remove('c');
      it.remove('a');
    });
    await it.expect('Deluxe', 'Standard (gone)');
    await changing(it)(() => it.write('b/1.flac', song('Deluxe 2', 200, 'Harbour (Deluxe)')));
    await it.expect('Deluxe 2', 'Standard (gone)');
  });
}

t.test('the songs of a music folder that is no longer shared leave records', async (t) => {
  const it = await machine(t, { 'a/1.flac': song('One', 200), 'b/2.flac': song('Two', 210) });
  await it.whileOff(() => undefined, { folders: [it.path('b')] });
  await it.expect('One (gone)', 'Two');
});

t.test('after a restart that found nothing new, the next one notices every kind of change', async (t) => {
  const titles = ['Added', 'Changed', 'Damaged', 'Removed'];
  const it = await machine(t, {
    ...Object.fromEntries(titles.slice(1).map((title, i) => [`songs/${title}.flac`, song(title, 200 + i)])),
    ...Object.fromEntries(titles.map((title, i) => [`${title}/1.flac`, song(`Sidecars ${title}`, 300 + i)])),
    ...Object.fromEntries(
      titles.slice(1).flatMap((title) => [
        [`${title}/cover.jpg`, 'picture'],
        [`${title}/1.lrc`, 'words'],
        [`${title}/1.cue`, cueSheet('1.flac', [`${title} A`, `${title} B`])],
      ]),
    ),
  });
  const shown = async (): Promise<string[]> =>
    (await shownPathsIn((await it.peer().core.session()).store)).filter((path) => path.startsWith('songs/'));
  await it.peer().core.marks.setShown(it.path(''), true);
  await it.whileOff(() => undefined);
  t.same(await shown(), ['songs/Changed.flac', 'songs/Damaged.flac', 'songs/Removed.flac']);

  await it.whileOff(() => {
    it.write('songs/Added.flac', song('Added', 210));
    it.write('songs/Changed.flac', song('Changed 2', 200));
    truncateSync(it.path('songs/Damaged.flac'), 20);
    it.remove('songs/Removed.flac');

    for (const title of ['Added', 'Changed']) {
      it.write(`${title}/cover.jpg`, 'new picture');
      it.write(`${title}/1.lrc`, 'new words');
      it.write(`${title}/1.cue`, cueSheet('1.flac', [`${title} C`, `${title} D`]));
    }
    for (const name of ['cover.jpg', '1.lrc', '1.cue']) {
      truncateSync(it.path(`Damaged/${name}`), 0);
      it.remove(`Removed/${name}`);
    }
  });

  const isNew = [coverId(Buffer.from('new picture')), lyricsId(Buffer.from('new words'))];
  const sidecars = async (): Promise<unknown[]> => {
    const all = await descriptionsOf(it.peer());
    return titles.map((title) => {
      const { details } = all.find(({ tags }) => tags.title === `Sidecars ${title}`) as FileDescription;
      return companionsOf(details);
    });
  };
  await until('the sidecars are read', sidecars, (now) => isDeepStrictEqual(now, [isNew, isNew, [], []]));
  await it.expect(
    ...['Added', 'Added C', 'Added D', 'Changed 2', 'Changed C', 'Changed D'],
    ...['Damaged', 'Damaged A (gone)', 'Damaged B (gone)', 'Removed (gone)', 'Removed A (gone)', 'Removed B (gone)'],
    ...titles.map((title) => `Sidecars ${title}`),
  );
  t.match((await it.peer().core.status()).verification?.damagedSongs, [{ title: 'Damaged' }]);
  const paths = ['songs/Added.flac', 'songs/Changed.flac', 'songs/Damaged.flac'];
  await until('the shown folder follows', shown, (now) => isDeepStrictEqual(now, paths));
});
