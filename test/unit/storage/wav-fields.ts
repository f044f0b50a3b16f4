// The format of a WAV file is found behind any other chunks.
import t from 'tap';
import { wavFields } from '../../../storage/sound/decode-wav.ts';

function chunk(name: string, body: Buffer): Buffer {
  const header = Buffer.alloc(8);
  header.write(name, 'latin1');
  header.writeUInt32LE(body.byteLength, 4);
  return Buffer.concat([header, body, Buffer.alloc(body.byteLength % 2)]);
}

const format = Buffer.alloc(16);
format.writeUInt16LE(1, 0);
format.writeUInt16LE(2, 2);
format.writeUInt32LE(44_100, 4);
format.writeUInt16LE(16, 14);

for (const junkBytes of [27, 28])
  t.test(`the format follows a chunk of ${junkBytes} bytes`, async (t) => {
    const chunks = [chunk('JUNK', Buffer.alloc(junkBytes)), chunk('fmt ', format)];
    const prefix = chunk('RIFF', Buffer.concat([Buffer.from('WAVE'), ...chunks]));
    t.strictSame(wavFields(prefix), { format: 1, channels: 2, samplesPerSecond: 44_100, bits: 16 });
  });
