// Asks the real LRCLIB, MusicBrainz and Cover Art Archive about one well-known album, to check that they still behave
// like our stand-ins. It belongs to no suite, and only `npm run test:internet` runs it. The mirror variables apply.
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { LyricsJson } from '../../lib/api/artwork.ts';
import type { AlbumsJson } from '../../lib/api/library.ts';
import { flac } from '../fixtures/audio.ts';
import { run } from '../fixtures/command.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { settled } from '../fixtures/settled.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { until } from '../lab/until.ts';

const ALBUM = { artist: 'Radiohead', album: 'OK Computer', year: 1997 };
const UNKNOWN = 'A song that nobody has recorded';
/** The files hold only a tone. Their lengths are the real ones, because both lookups compare them. */
const SONGS = [
  { track: 1, title: 'Airbag', seconds: 285 },
  { track: 7, title: 'Fitter Happier', seconds: 117 },
  { track: 10, title: 'No Surprises', seconds: 229 },
  { track: 11, title: UNKNOWN, seconds: 5 },
  { track: 12, title: 'The Tourist', seconds: 325 },
];

t.test('the real services provide lyrics and a cover', async (t) => {
  const folders = await home(t);
  for (const { track, title, seconds } of SONGS) {
    const file = flac({ seconds, frequency: 100 * track, tags: { ...ALBUM, title, track } });
    await writeFile(join(folders.music, `${track}.flac`), file);
  }
  const peer = await settledPeer(t, folders);
  await settled(peer);
  const { code, stderr } = await run('house', 'set', 'lookup', 'on', '--data', folders.data);
  assert.equal(code, 0, stderr);

  const songs = await songsOf(peer);
  const get = (path: string): Promise<Response> => fetch(`${peer.httpUrl}/api/${path}`);
  const lyricsOf = (name: string): Promise<Response> =>
    get(`songs/${songs.find(({ title }) => title === name)?.id}/lyrics`);

  const lyrics = (await (await lyricsOf('No Surprises')).json()) as LyricsJson;
  t.match(lyrics, { source: 'lrclib', lines: [{ text: String }] }, 'LRCLIB has lyrics for a well-known song');
  t.match(await (await lyricsOf(UNKNOWN)).json(), { error: { code: 'NOT_FOUND' } }, 'an unknown song is a miss');

  const { value: album } = await until(
    'the album has a cover',
    async () => ((await (await get('albums')).json()) as AlbumsJson).albums[0],
    (listed) => listed?.coverSource === 'coverArtArchive',
  );
  const picture = await get(`covers/${album?.cover}`);
  await picture.arrayBuffer();
  t.match(picture.headers.get('content-type'), /^image\//, 'the cover is a picture');
});
