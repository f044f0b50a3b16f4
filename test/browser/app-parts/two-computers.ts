// A computer with music, and one that has to get all songs from it.
import type { Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, type Home, songsOf } from '../../fixtures/whole-peer.ts';
import { knowsSongs, machineWith, SALT, WINDOW } from './house.ts';

interface TwoComputers {
  readonly kitchen: Peer;
  readonly attic: Peer;
  readonly atticHome: Home;
}

export async function twoComputers(t: Test): Promise<TwoComputers> {
  const kitchen = await machineWith(t, [WINDOW, SALT], { name: 'kitchen' });
  const atticHome = await home(t);
  const attic = await settledPeer(t, atticHome, { name: 'attic', roles: ['users'] });
  await knowsSongs(attic, (await songsOf(kitchen)).length);
  return { kitchen, attic, atticHome };
}
