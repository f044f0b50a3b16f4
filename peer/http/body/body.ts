// Turns the parts of a response into its body. A short one is a single text, which is sent with its length. A long one
// is a stream, which writes the next chunk only when the client has taken the last, and stops if the client leaves.
import { Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import type { FastifyReply } from 'fastify';
import { sentenceOf } from '../../../lib/errors.ts';
import type { Log } from '../../../lib/log.ts';
import { hasParts, jsonParts, type Part } from './parts.ts';

/** A body of this length or more is streamed. Until then, a failure can still be answered as one. */
const STREAMED_LENGTH_MIN = 64 * 1024;
/** Small enough to be freed with the young generation, and large enough to need few system calls. */
const CHUNK_LENGTH_MIN = 24 * 1024;
/** A client that reads quickly never makes the stream wait, so other requests get a turn after this many chunks. */
const CHUNKS_PER_TURN = 8;

type Text = string | Buffer;

/** A streamed JSON or XML body. Its chunks stay strings, because a socket needs no buffer for those. */
export class TextStream extends Readable {
  readonly #chunks: AsyncGenerator<Text, void>;
  readonly #reply: FastifyReply;
  readonly #log: Log;
  #count = 0;

  constructor(first: Text, rest: AsyncGenerator<Text, void>, reply: FastifyReply, log: Log) {
    super({ objectMode: true, highWaterMark: 1 });
    this.#chunks = rest;
    this.#reply = reply;
    this.#log = log;
    this.push(first);
  }

  override _read(): void {
    // The status has been decided, so only a broken connection can tell the client that the body is incomplete.
    this.#pushNext().catch((error: unknown) => {
      this.#log('trouble', { what: 'cannot finish sending a long list', why: sentenceOf(error) });
      this.#reply.raw.destroy();
    });
  }

  async #pushNext(): Promise<void> {
    if (this.#reply.request.method === 'HEAD') return void this.push(null);
    if (++this.#count % CHUNKS_PER_TURN === 0) await setImmediate();
    const { value } = await this.#chunks.next();
    this.push(value ?? null);
  }
}

function joined(texts: readonly Text[]): Text {
  if (texts.every((text) => typeof text === 'string')) return texts.join('');
  return Buffer.concat(texts.map((text) => (typeof text === 'string' ? Buffer.from(text) : text)));
}

/** Every chunk but the last has its minimum length, which for the first is `STREAMED_LENGTH_MIN`. */
async function* chunksOf(parts: readonly Part[]): AsyncGenerator<Text, void> {
  const texts: Text[] = [];
  let missing = STREAMED_LENGTH_MIN;

  function fills(text: Text): boolean {
    texts.push(text);
    missing -= text.length;
    return missing <= 0;
  }

  function take(): Text {
    missing = CHUNK_LENGTH_MIN;
    return joined(texts.splice(0));
  }

  for (const part of parts) {
    if (typeof part === 'string' || Buffer.isBuffer(part)) {
      if (fills(part)) yield take();
      continue;
    }

    let separator = '';
    for await (const some of part.texts.slices()) {
      for (const text of some) {
        if (fills(separator + text)) yield take();
        separator = part.separator;
      }
    }
  }
  if (texts.length > 0) yield take();
}

export async function bodyOf(parts: readonly Part[], reply: FastifyReply, log: Log): Promise<Text | TextStream> {
  if (parts.every((part) => typeof part === 'string')) return parts.join('');

  const chunks = chunksOf(parts);
  const first = (await chunks.next()).value ?? '';
  return first.length < STREAMED_LENGTH_MIN ? first : new TextStream(first, chunks, reply, log);
}

/** The body for what an API handler has returned. Anything without a long list is left to Fastify. */
export async function apiBodyOf(response: unknown, reply: FastifyReply, log: Log): Promise<unknown> {
  if (!hasParts(response)) return response;
  const body = await bodyOf(jsonParts(response), reply, log);
  reply.type('application/json; charset=utf-8');
  return body;
}
