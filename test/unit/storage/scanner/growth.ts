// Which changes to a file count as growth.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { CHUNK_BYTES } from '../../../../lib/limits.ts';
import type { Original } from '../../../../storage/files/verify-original.ts';
import { parseFrame } from '../../../../storage/scanner/formats/mpeg-frames.ts';
import { hasGrown } from '../../../../storage/scanner/growth.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { decodeFile, encodeFile } from '../../../../storage/stores/file-rows.ts';
import { apev2, flac, id3v2, m4a, mp3, ogg, opus, wav } from '../../../fixtures/audio.ts';
import { temporaryFolder } from '../../../fixtures/temporary-folder.ts';

const path = join(temporaryFolder(t), 'song');
const tags = { title: 'Heron', artist: 'Ida Marsh' };

/** Scans these bytes, and returns their record as it is after a restart. */
async function scanned(bytes: Buffer): Promise<Original> {
  await writeFile(path, bytes);
  const file = { ...(await scanFile(path)), path, ctimeMs: 0, readAs: '', disk: '', problem: null };
  return decodeFile(path, encodeFile(file)).file as Original;
}

const grows = async (before: Buffer, after: Buffer): Promise<boolean> =>
  hasGrown({ before: await scanned(before), after: await scanned(after) });

function withChangedByte(bytes: Buffer, at: number): Buffer {
  const changed = Buffer.from(bytes);
  changed.writeUInt8(bytes.readUInt8(at) ^ 1, at);
  return changed;
}

const FILES = {
  MP3: Buffer.concat([await mp3({ tags }), apev2(tags)]),
  FLAC: flac({ tags }),
  WAV: wav({ tags }),
  Vorbis: await ogg({ tags }),
  Opus: opus({ tags }),
  M4A: m4a({ tags }),
};

for (const [format, whole] of Object.entries(FILES)) {
  t.test(`a download of ${format} grows wherever it stalls`, async (t) => {
    const { prefixBytes, payloadBytes } = (await scanned(whole)).description;
    const inAudio = [-20, 0, 1, payloadBytes >> 1, payloadBytes - 1, payloadBytes + 9].map((at) => prefixBytes + at);
    const lengths = [...inAudio, whole.length - 5, whole.length].sort((a, b) => a - b);
    let before: Original | undefined;
    for (const length of lengths) {
      const after = await scanned(whole.subarray(0, length)).catch(() => undefined);
      if (before && before.description.song !== after?.description.song)
        t.ok(after && (await hasGrown({ before, after })), `from ${before.sizeBytes} to ${length} bytes`);
      before = after;
    }
  });
}

t.test('a rip grows although its header is rewritten, or tags are added', async (t) => {
  const unsized = Buffer.from(FILES.WAV.subarray(0, FILES.WAV.length >> 1));
  unsized.writeUInt32LE(0, unsized.indexOf('data') + 4);
  t.ok(await grows(unsized, FILES.WAV));

  const frames = FILES.MP3.subarray((await scanned(FILES.MP3)).description.prefixBytes);
  const frameBytes = parseFrame(frames, 0)!.bytes;
  const withHeader = (text: string): Buffer => {
    const header = Buffer.concat([frames.subarray(0, 4)], frameBytes);
    header.write(text, 21, 'latin1');
    return Buffer.concat([header, frames]);
  };
  const finished = Buffer.concat([id3v2(tags), withHeader('Xing\0\0\0\x01\0\0\0\x50')]);
  const half = frames.length >> 1;
  t.ok(await grows(withHeader('').subarray(0, half), finished), 'by LAME');
  t.ok(await grows(withHeader('Xing\0\0\0\x01').subarray(0, half), finished), 'by ffmpeg');
  t.notOk(await grows(frames.subarray(0, half), withChangedByte(frames, 50)), 'a first frame with audio must match');
});

t.test('a file is a replacement unless every byte of the old audio begins it', async (t) => {
  const whole = wav({ seconds: 20 });
  const start = (await scanned(whole)).description.prefixBytes;
  for (const bytes of [1_000, CHUNK_BYTES, 2 * CHUNK_BYTES + 1_000]) {
    const fragment = whole.subarray(0, start + bytes);
    t.ok(await grows(fragment, whole));
    t.notOk(await grows(whole, fragment));
    for (const at of [0, bytes / 2, bytes - 1])
      t.notOk(await grows(fragment, withChangedByte(whole, start + at)), `byte ${at} of ${bytes} differs`);
  }
});
