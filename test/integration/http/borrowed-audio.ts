// A source may overwrite each part of its audio as soon as the server requests the next.
import { buffer } from 'node:stream/consumers';
import fastify from 'fastify';
import t from 'tap';
import { goneSignal, sendAudio } from '../../../peer/http/audio.ts';
import type { AudioSource } from '../../../peer/streaming/audio-source.ts';
import { noise } from '../../fixtures/made-song.ts';

const PARTS = 24;

for (const partBytes of [1_000, 512 * 1024]) {
  t.test(`parts of ${partBytes} bytes that share one buffer all arrive as they were`, async (t) => {
    const song = noise('song', PARTS * partBytes);
    const source: AudioSource = {
      bytes: song.byteLength,
      contentType: 'audio/mpeg',
      etag: 'song',
      fileName: 'song.mp3',
      async *read(start, end, _signal, options) {
        t.ok(options?.isBorrowed);
        const part = Buffer.alloc(partBytes);
        try {
          for (let at = start; at < end; at += partBytes) yield part.subarray(0, song.copy(part, 0, at));
        } finally {
          part.fill(0);
        }
      },
    };

    const app = fastify({ forceCloseConnections: true });
    t.teardown(() => app.close());
    app.get('/', (request, reply) => sendAudio(request, reply, source, { download: false, gone: goneSignal(reply) }));

    const { body } = await fetch(await app.listen({ host: '127.0.0.1', port: 0 }));
    t.ok(song.equals(await buffer(body!)));
  });
}
