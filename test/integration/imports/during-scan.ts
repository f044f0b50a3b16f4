// An import says when a scan may still find the songs that it has missed.
import { Readable } from 'node:stream';
import t from 'tap';
import { importText } from '../../../bin/output/import.ts';
import { lookOf } from '../../../bin/output/table.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { Import } from '../../../peer/features/imports/import.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { computer } from '../../fixtures/computer.ts';

const look = lookOf({});

t.test('the preview and the result mention a scan, and songs that it finds after the preview count', async (t) => {
  const attic = await computer(t, 'attic');
  const { core } = attic.peer;
  const queue = new SerialQueue();
  let isScanning = true;
  const importOf = async (...titles: string[]): Promise<Import> => {
    const created = new Import(await core.person('Anna'), {
      target: () => core.backups.target(),
      match: (songs) => core.playlistFiles.match(songs),
      follow: async () => undefined,
      isScanning: () => isScanning,
      wall: Date.now,
      queue,
    });
    const records = titles.map((title) => ({ type: 'playCount', song: { artist: 'Ida Wren', title }, count: 1 }));
    await created.add('export', Readable.from(records.map((record) => ({ format: 'iTunes library', record }))));
    return created;
  };
  const run = async (one: Import, isPreview: boolean): Promise<string> => {
    one.start({ isPreview });
    await queue.settled();
    return importText(one.toJson(), { omitted: [], look });
  };

  const previewed = await importOf('Pier', 'Cliff');
  t.match(await run(previewed, true), /still being scanned/);
  t.match(await run(await importOf('Dune'), false), /still being scanned/);

  await writeAlbum(attic.music, { artist: 'Ida Wren', album: 'Shore', year: 2003, titles: ['Pier'], format: 'flac' });
  await core.folders.rescan();
  await attic.api.album('Shore', 1);
  t.notMatch(await run(await importOf('Pier'), true), /scan/, 'nothing is missing');
  isScanning = false;
  t.notMatch(await run(previewed, false), /scan/);
  t.has(previewed.toJson().summary, { plays: { added: 1, missing: 1 } });
});
