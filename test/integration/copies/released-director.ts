// Copies are made in both directions between this version and 0.10, whichever of them plans the copies.
import t from 'tap';
import { computer } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** Enough for a copier to ask for more. */
const SONGS_EACH = 20;

for (const isOldDirector of [true, false]) {
  const title = `all songs are copied when 0.10 ${isOldDirector ? 'plans the copies' : 'only copies'}`;
  t.test(title, { skip: releasedMissing() }, async (t) => {
    const program = releasedProgram(TENTH);
    const folders = await home(t);
    const old = await home(t);
    for (let i = 0; i < SONGS_EACH; i++)
      await Promise.all([writeSong(folders, `New ${i}`), writeSong(old, `Old ${i}`)]);
    const { peer } = await computer(t, 'new', folders, { roles: isOldDirector ? [] : ['music'], cacheBytes: 1e8 });
    const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
    const roles = ['--roles', isOldDirector ? 'music' : 'recommendations'];
    await startProgram(t, program, [old.music, '--data', old.data, ...network, ...roles]);
    const protectedSongs = async () => (await peer.core.status()).copies?.protected;
    await t.resolves(until('all songs are protected', protectedSongs, (songs) => songs === 2 * SONGS_EACH));
  });
}
