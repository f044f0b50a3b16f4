// Files that the scanner has stored, but that the house hasn't been told of.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { parseDescriptionKey } from '../../../lib/music/song.ts';
import { flac } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { until } from '../../lab/until.ts';

t.test('a scan is unfinished until a file whose announcement failed is in the library', async (t) => {
  const { peer, music, events } = await computer(t, 'laptop');
  const catalog = async () => (await peer.core.status()).catalog;
  const scanReports = (): unknown[] => events.filter(({ event }) => event === 'scanned').map(({ songs }) => songs);
  const { ownSongs } = await catalog();

  const { replica } = await peer.core.session();
  const write = replica.write.bind(replica);
  let refusals = 0;
  replica.write = (changes, ...rest) => {
    if (!changes.some(({ key }) => parseDescriptionKey(key))) return write(changes, ...rest);
    refusals += 1;
    return Promise.reject(new PeerError('DISK_FULL', 'the disk is full'));
  };
  writeFileSync(join(music, 'new.flac'), flac({ frequency: 777, tags: { title: 'New' } }));
  await until(
    'a retry has failed too',
    () => refusals,
    (count) => count >= 2,
  );
  t.match(await catalog(), { scanning: true, ownSongs });
  t.same(scanReports(), [ownSongs]);

  replica.write = write;
  const { value } = await until('the scan has finished', catalog, ({ scanning }) => !scanning);
  t.equal(value.ownSongs, ownSongs + 1);
  t.same(scanReports(), [ownSongs, ownSongs + 1]);
});
