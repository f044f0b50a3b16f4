import { link, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('startScan finds a change that the folder of another computer did not report', async (t) => {
  const folders = await home(t);
  // A write through another hard link raises no event in the music folder, like a change on a share.
  const outside = join(folders.music, '../song.wav');
  await writeFile(outside, wav({ seconds: 1, tags: tags('Old') }));
  await link(outside, join(folders.music, 'song.wav'));
  await computer(t, 'nas', folders);
  const app = await MusicApp.of((await computer(t, 'laptop')).peer);
  const listed = (title: string) =>
    until(
      `${title} is listed`,
      () => app.songs(1),
      ([song]) => song.title === title,
    );
  await listed('Old');
  await writeFile(outside, wav({ seconds: 1, tags: tags('Retagged') }));
  t.match(await app.ask('startScan'), { status: 'ok', scanStatus: { scanning: Boolean } });
  await listed('Retagged');
});
