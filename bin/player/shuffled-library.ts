// The whole library in a random order, for a terminal. Songs are fetched only as their turn comes.
import type { SongJson } from '../../lib/api/songs.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { shuffle } from '../../lib/music/queue-edits.ts';
import { allowedVersions } from '../../lib/playback/allowed-versions.ts';
import { isAudiobookGenre } from '../../lib/playback/resumable.ts';
import type { Client } from '../client.ts';
import { onlineMachineCounts } from '../output/availability.ts';

async function allSongIds(client: Client, profile: string): Promise<readonly string[]> {
  const ids = new Set<string>();
  for (let offset = 0; ;) {
    const { songs, total } = await client.api('GET /api/songs/ids', { query: { profile, forShuffle: true, offset } });
    for (const id of songs) ids.add(id);
    offset += songs.length;
    if (songs.length === 0 || offset >= total) return [...ids];
  }
}

/** Leaves out books, other libraries, unavailable songs, and whatever the person hides or keeps out of shuffle.
 *  @throws PeerError NOT_FOUND if that leaves nothing */
export async function* shuffledLibrary(client: Client, profile: string): AsyncGenerator<SongJson> {
  const { songs: hidden, notShuffled = [], explicitOff } = await client.api('GET /api/hidden', { query: { profile } });
  const leftOut = new Set([...hidden, ...notShuffled]);
  const check = (songs: string[]) => client.api('POST /api/explicit/check', { body: { profile, songs } });

  let isEmpty = true;
  for (const id of shuffle((await allSongIds(client, profile)).filter((one) => !leftOut.has(one)))) {
    const song = await client.song(id).catch((error: unknown) => {
      if (codeOf(error) !== 'NOT_FOUND') throw error;
    });
    if (!song || song.genre.some(isAudiobookGenre)) continue;

    const [allowed] = explicitOff ? await allowedVersions([song], check) : [song];
    if (!allowed || (await onlineMachineCounts(client, [allowed]))[0] === 0) continue;
    isEmpty = false;
    yield allowed;
  }
  if (isEmpty) throw new PeerError('NOT_FOUND', 'no songs are available to play right now');
}
