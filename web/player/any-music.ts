// The play button while nothing is chosen: it begins with any music of the house.
import { api } from '../api/client.ts';
import { profile } from '../api/session.ts';
import { status } from '../api/status.ts';
import { tellTrouble } from '../components/toast.tsx';
import { current } from './now.ts';
import { playWhenHere, toggle } from './player.ts';
import { shuffle } from './queue.ts';

/** Songs of one mix, which stand together in the list of all songs. */
const SONGS = 200;

export const hasMusic = (): boolean => (status.value?.catalog.songs ?? 0) > 0;

async function playAnything(): Promise<void> {
  const offset = Math.floor(Math.random() * Math.max(0, (status.value?.catalog.songs ?? 0) - SONGS));
  const coming = api('GET /api/songs', { query: { profile: profile.value, offset, limit: SONGS } });
  await playWhenHere(coming.then(({ songs }) => ({ songs: shuffle(songs) })));
}

/** Plays or pauses. */
export function pressPlay(): void {
  if (current.value !== undefined) toggle();
  else if (hasMusic()) playAnything().catch(tellTrouble);
}
