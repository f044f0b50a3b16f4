// Which deleted file a new file with the same audio makes up for.
import t from 'tap';
import { RecentLosses } from '../../../peer/replication/recent-losses.ts';
import { describeFile } from '../../fixtures/description.ts';

const HOUR_MS = 3_600_000;

t.test('a loss is remembered throughout a long scan, but not by a scan that begins much later', async (t) => {
  let nowMs = 0;
  const losses = new RecentLosses({ now: () => nowMs });
  const first = describeFile();
  const second = describeFile();
  losses.add(first, 0);
  losses.add(second, 0);
  losses.setScanning(true);
  nowMs += HOUR_MS;
  losses.setScanning(true);
  t.equal(losses.take(describeFile({ song: first.song }))?.file, first.file);
  losses.setScanning(false);
  losses.setScanning(true);
  t.equal(losses.take(describeFile({ song: second.song })), undefined);
});

t.test('a new file makes up for one loss of the same audio, preferably on the same album', async (t) => {
  const losses = new RecentLosses({ now: () => 0 });
  const standard = describeFile({ album: 'Standard' });
  const { song } = standard;
  const deluxe = describeFile({ song, album: 'Deluxe' });
  losses.add(standard, 0);
  losses.add(deluxe, 0);
  t.equal(losses.take(describeFile({ album: 'Standard' })), undefined);
  t.equal(losses.take(describeFile({ song, album: 'Standard' }))?.file, standard.file);
  t.equal(losses.take(describeFile({ song, album: 'Standard' }))?.file, deluxe.file);
  t.equal(losses.take(describeFile({ song })), undefined);
});
