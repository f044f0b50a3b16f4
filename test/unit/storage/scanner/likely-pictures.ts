// The pictures in the usual tags are found without the parser, and all others with it.
import t from 'tap';
import { coverId } from '../../../../lib/music/sidecars.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { TagReader } from '../../../../peer/sharing/tag-reader.ts';
import { flac, id3v2, m4a } from '../../../fixtures/audio.ts';
import { noise } from '../../../fixtures/made-song.ts';

const pictureOf = (start: string): Buffer => Buffer.concat([Buffer.from(start, 'hex'), noise(start, 5_000)]);

function find(id: string, suffix: string, prefix: Buffer): Promise<Uint8Array | undefined> {
  const edges = { read: async (_: unknown, edge: string) => (edge === 'prefix' ? prefix : new Uint8Array()) };
  const file = { suffix, prefixBytes: prefix.byteLength, payloadBytes: 0, suffixBytes: 0 } as FileDescription;
  const reader = new TagReader({ edges, payloads: { open: () => t.fail('audio is read') as never } });
  return reader.picture(id, file, new AbortController().signal);
}

const JPEG_TYPE_AND_LOCALE = Buffer.from('0000000d00000000', 'hex');

function box(name: string, content: Buffer): Buffer {
  const bytes = Buffer.concat([Buffer.from(`size${name}`), content]);
  bytes.writeUInt32BE(bytes.byteLength);
  return bytes;
}

const TAGS: Readonly<Record<string, (cover: Buffer) => Buffer>> = {
  mp3: (cover) => id3v2({ title: 'Song', cover }),
  flac: (cover) => flac({ tags: { title: 'Song', cover } }),
  m4a: (cover) => m4a({ atoms: [box('covr', box('data', Buffer.concat([JPEG_TYPE_AND_LOCALE, cover])))] }),
};

for (const [suffix, tagsWith] of Object.entries(TAGS)) {
  t.test(`a JPEG or PNG in ${suffix} tags is found without a copy`, async (t) => {
    for (const cover of [pictureOf('ffd8ffe0'), pictureOf('89504e470d0a1a0a')]) {
      const prefix = tagsWith(cover);
      const found = await find(coverId(cover), suffix, prefix);
      t.ok(found && cover.equals(found));
      t.equal(found?.buffer, prefix.buffer);
      t.equal(await find(coverId(pictureOf('ffd8ffe1')), suffix, prefix), undefined, 'but not under another id');
    }
  });

  t.test(`another kind of picture in ${suffix} tags is left to the parser`, async (t) => {
    const gif = pictureOf('474946383961');
    const found = await find(coverId(gif), suffix, tagsWith(gif));
    t.ok(found && gif.equals(found));
  });
}
