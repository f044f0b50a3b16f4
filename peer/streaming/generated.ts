// Makes a tune of lib/music/wav.ts playable, for a library that is still empty.
import { setImmediate } from 'node:timers/promises';
import { hex } from '../../lib/ids.ts';
import { sha256 } from '../../lib/music/content.ts';
import { type Tune, wavOf } from '../../lib/music/wav.ts';
import type { AudioSource } from './audio-source.ts';

export function generatedSource(tune: Tune): AudioSource {
  const wav = wavOf(tune);
  return {
    bytes: wav.bytes,
    contentType: 'audio/wav',
    etag: hex(sha256(Buffer.from(JSON.stringify(tune)))).slice(0, 32),
    fileName: `${tune.artist} - ${tune.title}.wav`,
    async *read(start, end, signal) {
      for (const part of wav.read(start, end)) {
        if (signal.aborted) return;
        yield part;
        // Each part takes some milliseconds to compute. Beats get their turn in between.
        await setImmediate();
      }
    },
  };
}
