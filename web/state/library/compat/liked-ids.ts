// Needed for release 0.2 and earlier.
// These releases lack `GET /api/stars/ids`, and only list likes together with their songs.
import { api } from '../../../api/client.ts';

const STARS_PAGE = 500;

export async function likedIdsFromPages(name: string): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  for (let offset = 0; ; offset += STARS_PAGE) {
    const { total, stars, albums, artists } = await api('GET /api/stars', {
      query: {
        profile: name,
        limit: STARS_PAGE,
        offset,
      },
    });
    // Songs in the queue keep the recording id that they had before a better file arrived.
    for (const { songId, otherIds = [] } of stars) for (const id of [songId, ...otherIds]) ids.add(id);
    for (const { id } of [...albums, ...artists]) ids.add(id);
    if (offset + STARS_PAGE >= total) return ids;
  }
}
