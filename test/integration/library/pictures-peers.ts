// Covers and lyrics between whole peers: what lies beside the music of one machine is shown on another, also when the
// first is gone.
import { randomBytes } from 'node:crypto';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { coverId } from '../../../lib/music/sidecars.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import type { Peer } from '../../../peer/peer.ts';
import { flac, mp3 } from '../../fixtures/audio.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, type Home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.jobs = TESTS_AT_ONCE;

const start = (t: Test, home: Home, name: string, options: Partial<PeerOptions> = {}): Promise<Peer> =>
  settledPeer(t, home, { name, cacheBytes: 100e6, ...options });
const jpeg = (bytes: number): Buffer => Buffer.concat([Buffer.from([0xff, 0xd8, 0xff, 0xe0]), randomBytes(bytes)]);
const never = new AbortController().signal;

/** The cover over HTTP, as soon as the peer knows it. */
async function coverOf(peer: Peer, picture: Buffer): Promise<Response> {
  const read = (): Promise<Response> => fetch(`${peer.httpUrl}/api/covers/${coverId(picture)}`);
  const { value } = await until(`${peer.core.name} shows the cover`, read, ({ status }) => status === 200);
  return value;
}

t.test(
  'a cover of 3 MB beside an album is shown on another machine, and stays there when the first is gone for good',
  { buffered: true },
  async (t) => {
    const one = await home(t);
    const two = await home(t);
    const album = join(one.music, 'Album');
    const cover = jpeg(3e6);
    await mkdir(album);
    await writeFile(join(album, 'cover.jpg'), cover);
    for (const i of [1, 2])
      await writeFile(
        join(album, `${i}.mp3`),
        await mp3({ seconds: 1, frequency: 300 + 20 * i, tags: tags(`Song ${i}`) }),
      );
    await writeFile(join(album, '1.lrc'), '[00:00.50]La la');
    const a = await start(t, one, 'a');
    let b = await start(t, two, 'b');
    const answer = await coverOf(b, cover);
    t.ok(Buffer.from(await answer.arrayBuffer()).equals(cover));
    t.match(Object.fromEntries(answer.headers), {
      'content-type': 'image/jpeg',
      'cache-control': 'private, max-age=31536000, immutable',
      'x-content-type-options': 'nosniff',
    });

    await until(
      'both songs are copied',
      () => songsOf(b),
      (songs) => songs.length === 2 && songs.every(({ machines }) => machines === 2),
    );
    const later = jpeg(500_000);
    await writeFile(join(album, 'cover.jpg'), later);
    await coverOf(a, later);
    const folder = join(two.data, 'cache');
    await until(
      'the new picture is copied too',
      async () =>
        (await readdir(folder, { recursive: true })).filter((name) => name.endsWith(`${coverId(later)}.companion`)),
      ({ length }) => length === 1,
    );
    await b.stop();
    await a.stop();
    b = await start(t, two, 'b');
    t.ok(
      Buffer.from(await (await coverOf(b, later)).arrayBuffer()).equals(later),
      'from its own disk, after a start without the other machine',
    );
    const sung = (await songsOf(b)).find(({ title }) => title === 'Song 1')?.id as SongId;
    t.strictSame(await (await b.core.session()).sharing.pictures.lyrics(sung, never), {
      synced: true,
      lines: [{ startMs: 500, text: 'La la' }],
    });
  },
);

t.test(
  'a picture and lyrics in the tags of another machine are shown without its music',
  { buffered: true },
  async (t) => {
    const one = await home(t);
    const two = await home(t);
    const cover = jpeg(300_000);
    await writeFile(
      join(one.music, 'a.flac'),
      flac({ tags: { ...tags('Inside'), cover, comments: [['LYRICS', 'La la\nla']] } }),
    );
    await start(t, one, 'a');
    const b = await start(t, two, 'b', { cacheBytes: 0 });
    t.ok(Buffer.from(await (await coverOf(b, cover)).arrayBuffer()).equals(cover));
    const [song] = await songsOf(b);
    const lyrics = await (await fetch(`${b.httpUrl}/api/songs/${song?.id}/lyrics`)).json();
    t.strictSame(lyrics, {
      synced: false,
      lines: [
        { startMs: null, text: 'La la' },
        { startMs: null, text: 'la' },
      ],
    });
    t.equal((await b.core.status()).playback?.bytes.peers, 0);
  },
);

t.test('what nobody has is no cover, in the form of all errors', { buffered: true }, async (t) => {
  const a = await start(t, await home(t), 'a');
  const answer = await fetch(`${a.httpUrl}/api/covers/${'0'.repeat(32)}`);
  t.equal(answer.status, 404);
  t.match(await answer.json(), { error: { code: 'NOT_FOUND' } });
  t.equal(answer.headers.get('cache-control'), 'no-store');
});
