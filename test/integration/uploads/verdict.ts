// The advice to delete an uploaded album, beside an older computer and after damage.
import { join } from 'node:path';
import t from 'tap';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { flac } from '../../fixtures/audio.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { computer } from '../../fixtures/computer.ts';
import { Computer } from '../../fixtures/computers.ts';
import { damage } from '../../fixtures/damage.ts';
import { releasedMissing, releasedProgram, THIRD } from '../../fixtures/released.ts';
import { uploadTo } from '../../fixtures/uploading.ts';
import { networkOf, SOON_MS, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test(
  'an older computer counts for songs only, and a damaged file not at all',
  { skip: releasedMissing() },
  async (t) => {
    const clock = new SkippingClock();
    const nas = await computer(t, 'nas', undefined, { clock });
    await Computer.start(t, { network: networkOf(t), name: 'old', program: releasedProgram(THIRD), songSeconds: [] });
    await nas.run('folders', 'inbox', nas.music);
    const { id, results } = await uploadTo(nas.peer.httpUrl, {
      'a.flac': flac({ seconds: 20, tags: tags('Gust') }),
      'cover.jpg': 'picture',
    });
    const when = async (holds: (upload: UploadJson) => boolean) =>
      (await until('there is a verdict', 2 * SOON_MS, () => nas.api.get(`uploads/${id}`), holds)).value;
    t.match(await when(({ mayDelete }) => mayDelete !== 'nothing'), { mayDelete: 'songs', isCopying: false });

    damage(join(nas.music, results[0]!.storedAs!));
    await clock.skip(125_000);
    const later = await when(({ holders }) => holders.some(({ name, verified }) => name === 'old' && verified === 1));
    t.equal(later.mayDelete, 'nothing');
  },
);
