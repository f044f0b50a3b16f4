// Groups a composer's songs into works and their recordings.
import type { WorkJson } from '../../lib/api/composers.ts';
import { groupBy } from '../../lib/collections/group-by.ts';
import { recordingsOf } from '../../lib/music/movements.ts';
import { plainName } from '../../lib/music/names.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';

type RecordingJson = WorkJson['recordings'][number];

/** Puts Symphony No. 9 before No. 10. */
const byNumber = new Intl.Collator('en', { numeric: true, ignorePunctuation: true });

/** @param songs album by album, in playing order */
export function worksAmong(songs: readonly LibrarySong[]): { works: WorkJson[]; otherSongs: LibrarySong[] } {
  const works = new Map<string, { name: string; recordings: RecordingJson[] }>();
  const otherSongs: LibrarySong[] = [];

  for (const [album, onAlbum] of groupBy(songs, (song) => song.album?.of)) {
    const tagged = onAlbum.map((song) => {
      const details = song.furtherDetails;
      return { song, title: song.title, works: details.works, movements: details.movements };
    });

    for (const { work, tracks } of recordingsOf(tagged)) {
      const movements = tracks.map(({ song }) => song);
      const [first] = movements;
      if (!album || !first || work === '') {
        otherSongs.push(...movements);
        continue;
      }

      works.getOrInsert(plainName(work), { name: work, recordings: [] }).recordings.push({
        albumId: album.id,
        album: album.name,
        artist: first.tags.artist,
        year: first.tags.year,
        cover: album.cover || null,
        durationMs: movements.reduce((sum, { durationMs }) => sum + durationMs, 0),
        songs: movements.map(({ id }) => id),
      });
    }
  }
  return { works: [...works.values()].sort((a, b) => byNumber.compare(a.name, b.name)), otherSongs };
}
