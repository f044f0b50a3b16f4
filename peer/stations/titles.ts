// Reads the current title from a station's stream, and writes it into the stream for players that display it.
import { isUtf8 } from 'node:buffer';
import { STATION_TITLE_CHARACTERS_MAX } from '../../lib/limits.ts';

type Bytes = AsyncIterable<Buffer>;
export type OnTitle = (title: string) => void;

/** The number of audio bytes between two ICY blocks in the streams that this computer sends. */
export const ICY_INTERVAL = 16_000;
/** An ICY block gives its length in units of this size. */
const ICY_UNIT = 16;
/** An Ogg stream's comments are looked for in this many bytes after their marker. */
const COMMENTS_BYTES = 4_096;

/** Stations don't say whether they send UTF-8 or Latin-1. @param raw one character for each byte */
function cleanTitle(raw: string): string {
  const bytes = Buffer.from(raw, 'latin1');
  const text = (isUtf8(bytes) ? bytes.toString() : raw).slice(0, STATION_TITLE_CHARACTERS_MAX);
  return text.replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}\s]+/gu, ' ').trim();
}

export async function* withoutIcyBlocks(stream: Bytes, interval: number, onTitle: OnTitle): Bytes {
  let [audioLeft, rest] = [interval, Buffer.alloc(0)];
  for await (const part of stream) {
    rest = Buffer.concat([rest, part]);
    while (rest.length > 0) {
      const length = audioLeft > 0 ? Math.min(audioLeft, rest.length) : 1 + ICY_UNIT * rest.readUint8();
      if (length > rest.length) break;
      if (audioLeft > 0) yield rest.subarray(0, length);
      // Apostrophes in a title aren't escaped.
      const title =
        audioLeft === 0 && /StreamTitle='(.*?)';(?=\w+=|\p{Cc}|$)/su.exec(rest.toString('latin1', 1, length));
      if (title) onTitle(cleanTitle(title[1] ?? ''));
      audioLeft = audioLeft > 0 ? audioLeft - length : interval;
      rest = rest.subarray(length);
    }
  }
}

export async function* withIcyBlocks(stream: Bytes, currentTitle: () => string): Bytes {
  let audioLeft = ICY_INTERVAL;
  for await (let part of stream) {
    for (; part.length >= audioLeft; audioLeft = ICY_INTERVAL) {
      const text = Buffer.from(`StreamTitle='${currentTitle().replaceAll("';", "',")}';`);
      const units = Math.ceil(text.length / ICY_UNIT);
      yield Buffer.concat([part.subarray(0, audioLeft), Buffer.of(units), text], audioLeft + 1 + units * ICY_UNIT);
      part = part.subarray(audioLeft);
    }
    audioLeft -= part.length;
    yield part;
  }
}

/** Each comment follows its length. */
function commentIn(comments: Buffer, name: RegExp): string {
  for (const { index, 0: key } of comments.toString('latin1').matchAll(name)) {
    const end = index + comments.readUint32LE(index - 4);
    if (end <= comments.length) return comments.toString('latin1', index + key.length, end);
  }
  return '';
}

/** An Ogg station starts each song with new headers. */
export async function* watchOggComments(stream: Bytes, onTitle: OnTitle): Bytes {
  let recent = Buffer.alloc(0);
  for await (const part of stream) {
    recent = Buffer.concat([recent.subarray(-COMMENTS_BYTES), part]);
    const start = Math.max(recent.lastIndexOf('\x03vorbis'), recent.lastIndexOf('OpusTags'));
    if (start >= 0) {
      const comments = recent.subarray(start, start + COMMENTS_BYTES);
      const names = [/artist=/gi, /title=/gi].map((name) => commentIn(comments, name));
      onTitle(cleanTitle(names.filter(Boolean).join(' - ')));
    }
    yield part;
  }
}
