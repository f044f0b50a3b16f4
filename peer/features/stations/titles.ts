// Reads the current title from a station's stream, and writes it into the stream for players that display it.
import { STATION_TITLE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { TAG_PAGES } from '../../../lib/text/code-pages.ts';
import { decoderFor } from '../../../lib/text/decode.ts';

type Bytes = AsyncIterable<Buffer>;
export type OnTitle = (title: string) => void;

/** The number of audio bytes between two ICY blocks in the streams that this computer sends. */
export const ICY_INTERVAL = 16_000;
/** An ICY block gives its length in units of this size. */
const ICY_UNIT = 16;
/** An Ogg stream's comments are looked for in this many bytes after their marker. */
const COMMENTS_BYTES = 4_096;
/** Vorbis and Opus mark their comments. FLAC marks only its first header, which the comments follow. */
const COMMENTS_MARKERS = ['\x03vorbis', 'OpusTags', '\x7fFLAC\x01'];

/** Stations don't name their encoding. The returned function takes a title with one character for each byte. */
function decodingTitles(onTitle: OnTitle): OnTitle {
  return (raw) => {
    const bytes = Buffer.from(raw, 'latin1');
    const text = decoderFor([bytes], TAG_PAGES).decode(bytes).slice(0, STATION_TITLE_CHARACTERS_MAX);
    onTitle(text.replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}\s]+/gu, ' ').trim());
  };
}

const joined = (artist: string, title: string): string => [artist, title].filter(Boolean).join(' - ');

/** Quotes in a value aren't escaped, so it ends only at the next field. */
const fieldIn = (fields: string, name: string): string =>
  new RegExp(`(?:^|[ ,])${name}="(.*?)(?:"(?=[ ,]+\\w+=|[ ,]*$)|$)`, 's').exec(fields)?.[1] ?? '';

/** iHeartRadio's stations send `Artist - text="Title" song_spot="M" …` or `title="Title",artist="Artist",url="…"`. */
function withoutFields(title: string): string {
  const [, artist = '', fields] = /^(?: *|(.*?) ?- )((?:text|title|artist)=".*)$/s.exec(title) ?? [];
  if (fields === undefined) return title;
  return joined(fieldIn(fields, 'artist') || artist, fieldIn(fields, 'text') || fieldIn(fields, 'title'));
}

/** Removes the ICY blocks, which carry the current title and follow each `interval` bytes of audio, and reports their
 *  titles. */
export async function* withoutIcyBlocks(stream: Bytes, interval: number, onTitle: OnTitle): Bytes {
  const report = decodingTitles(onTitle);
  let audioLeft = interval;
  let rest = Buffer.alloc(0);
  for await (const part of stream) {
    rest = Buffer.concat([rest, part]);
    while (rest.length > 0) {
      const length = audioLeft > 0 ? Math.min(audioLeft, rest.length) : 1 + ICY_UNIT * rest.readUint8();
      if (length > rest.length) break;
      if (audioLeft > 0) yield rest.subarray(0, length);
      // Apostrophes in a title aren't escaped.
      const title =
        audioLeft === 0 && /StreamTitle='(.*?)';(?=\w+=|\p{Cc}|$)/su.exec(rest.toString('latin1', 1, length));
      if (title) report(withoutFields(title[1] ?? ''));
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

/** Reads the value of a Vorbis comment such as `artist=`. Each comment is preceded by its length in four bytes. */
function commentIn(comments: Buffer, name: RegExp): string {
  for (const { index, 0: key } of comments.toString('latin1').matchAll(name)) {
    const end = index + comments.readUint32LE(index - 4);
    if (end <= comments.length) return comments.toString('latin1', index + key.length, end);
  }
  return '';
}

/** Passes the stream on unchanged, and reports the titles in the new headers that an Ogg station starts each song
 *  with. */
export async function* watchOggComments(stream: Bytes, onTitle: OnTitle): Bytes {
  const report = decodingTitles(onTitle);
  let recent = Buffer.alloc(0);
  for await (const part of stream) {
    recent = Buffer.concat([recent.subarray(-COMMENTS_BYTES), part]);
    const start = Math.max(...COMMENTS_MARKERS.map((marker) => recent.lastIndexOf(marker)));
    if (start >= 0) {
      const comments = recent.subarray(start, start + COMMENTS_BYTES);
      report(joined(commentIn(comments, /artist=/gi), commentIn(comments, /title=/gi)));
    }
    yield part;
  }
}
