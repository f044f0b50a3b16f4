// Covers and lyrics beside music, asked of other machines: of those that know the question and of those that do not.
import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { type PeerId, randomId } from '../../../lib/ids.ts';
import { PIECE_BYTES_MAX } from '../../../lib/limits.ts';
import { coverId, lyricsId } from '../../../lib/music/sidecars.ts';
import { CompanionReader, type CompanionReaderOptions, READ_KEPT_MAX } from '../../../peer/sharing/companion-reader.ts';
import { COMPANION_METHOD } from '../../../peer/sharing/requests.ts';
import type { ByteHandler } from '../../../peer/sharing/server.ts';
import type { ChunkLink } from '../../../peer/transport/paths.ts';
import { CompanionFiles } from '../../../storage/files/companion-files.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { describeFile } from '../../fixtures/description.ts';
import { served } from '../../fixtures/served.ts';

const file = describeFile();
const never = new AbortController().signal;
const nothing = { read: async () => null, keep: async () => false, keeps: () => false };

const reader = (options: Partial<CompanionReaderOptions> = {}): CompanionReader =>
  new CompanionReader({
    files: nothing,
    store: nothing,
    providers: { holdersOf: () => [] },
    onLiar: () => {},
    onSent: () => {},
    ...options,
  });

/** A machine that answers with what `handle` gives. */
const machine = (handle?: ByteHandler): ChunkLink => ({
  peer: randomId<PeerId>(),
  requestBytes: served(new Map(handle ? [[COMPANION_METHOD, handle]] : [])),
});
const having = (bytes: Uint8Array): ChunkLink => machine(reader({ files: { read: async () => bytes } }).handle);

t.test('a cover arrives whole, whatever its size', async (t) => {
  for (const size of [0, 1, PIECE_BYTES_MAX - 1, PIECE_BYTES_MAX, 5 * PIECE_BYTES_MAX, 3e6]) {
    const cover = randomBytes(size);
    const got = await reader({ providers: { holdersOf: () => [having(cover)] } }).read(coverId(cover), file, never);
    t.ok(cover.equals(got), `${size} bytes`);
  }
});

t.test(
  'a machine that does not know the question is passed over, and where nobody does there soon is no cover',
  async (t) => {
    const cover = randomBytes(1_000);
    const old = machine();
    const other = having(cover);
    t.ok(
      cover.equals(await reader({ providers: { holdersOf: () => [old, other] } }).read(coverId(cover), file, never)),
    );
    const clock = new ManualClock();
    let code: string | undefined;
    reader({ clock, providers: { holdersOf: () => [old] } })
      .read(coverId(cover), file, never)
      .catch((error) => (code = error.code));
    await clock.advance(0);
    await clock.advance(8_000);
    t.equal(code, 'SONG_UNAVAILABLE', 'without the ten seconds of a request');
  },
);

t.test('who gives something else is a liar, and the next one is asked', async (t) => {
  const cover = randomBytes(1_000);
  const liar = machine(async () => ({ bytes: randomBytes(1_000) }));
  const other = having(cover);
  const liars: PeerId[] = [];
  t.ok(
    cover.equals(
      await reader({ providers: { holdersOf: () => [liar, other] }, onLiar: (peer) => liars.push(peer) }).read(
        coverId(cover),
        file,
        never,
      ),
    ),
  );
  t.strictSame(liars, [liar.peer]);
});

t.test(
  'only what belongs to a song is given, and a picture that was changed is not given for the old one',
  async (t) => {
    const folder = t.testdir({});
    const album = join(folder, 'Album', 'CD 1');
    mkdirSync(album, { recursive: true });
    const cover = randomBytes(100);
    const lyrics = Buffer.from('la');
    const other = randomBytes(100);
    const write = (name: string, bytes: Buffer): void => writeFileSync(join(album, name), bytes);
    write('../cover.jpg', cover);
    write('song.txt', lyrics);
    write('notes.txt', other);
    const files = new CompanionFiles({ pathsOfFile: async () => [{ path: join(album, 'Song.mp3') }] as never });
    t.strictSame(await files.read(coverId(cover), file.file), cover);
    t.strictSame(await files.read(lyricsId(lyrics), file.file), lyrics);
    t.equal(await files.read(lyricsId(other), file.file), null);
    write('../cover.jpg', other);
    t.equal(await files.read(coverId(cover), file.file), null);
  },
);

t.test('of many covers that are read in a row, only the last few stay in memory', async (t) => {
  const fromDisk: string[] = [];
  const read = async (id: string): Promise<Uint8Array> => {
    fromDisk.push(id);
    return randomBytes(10);
  };
  const companions = reader({ files: { read } });
  const ids = Array.from({ length: 20 }, (_, i) => `cover ${i}`);
  for (const id of [...ids, ...ids.toReversed()]) await companions.read(id, file, never);
  t.strictSame(fromDisk, [...ids, ...ids.toReversed().slice(READ_KEPT_MAX)]);
});
