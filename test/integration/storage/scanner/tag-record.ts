// Compares all that the scanner reads from many generated files with test/fixtures/tag-record/record.txt, so that an
// upgrade of a library can't change it unnoticed. `UPDATE=1 npm test -- tag-record` rewrites the record.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import t from 'tap';
import { messageOf } from '../../../../lib/errors.ts';
import type { FileDescription } from '../../../../lib/music/song.ts';
import { readRating } from '../../../../storage/scanner/ratings/tag-rating.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { coversIn } from '../../../../storage/scanner/tags/details.ts';
import { surroundingTags } from '../../../../storage/scanner/tags/surrounding-tags.ts';
import { lyricsInTags } from '../../../../storage/scanner/tags/tag-lyrics.ts';
import { DAMAGES } from '../../../fixtures/tag-record/damaged-forms.ts';
import { ownFiles } from '../../../fixtures/tag-record/own-files.ts';
import { COVER } from '../../../fixtures/tag-record/song.ts';
import { taggerFiles, taggersMissing } from '../../../fixtures/tag-record/tagger-files.ts';
import { temporaryFolder } from '../../../fixtures/temporary-folder.ts';

const RECORD = join(import.meta.dirname, '../../../fixtures/tag-record/record.txt');
const HEADING = `What the scanner reads from each file. The test storage/scanner/tag-record writes this record.

The first file has all of its fields listed. Each other file has its differences from the first, and each of its damaged
forms has its differences from the whole file.`;

const UNREACHABLE = 'announced, but out of reach';

/** The values as JSON, by field. Empty ones are left out. */
type Reading = ReadonlyMap<string, string>;

const isEmpty = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).every(isEmpty) : !value;

/** The cover and the lyrics are read when they are shown, from the bytes around the audio. */
async function shownLater(file: FileDescription, bytes: Buffer): Promise<object> {
  const hasEdges = file.prefixBytes + file.suffixBytes > 0;
  const prefix = hasEdges ? bytes.subarray(0, file.prefixBytes) : bytes;
  const suffix = bytes.subarray(bytes.byteLength - file.suffixBytes);
  const { parsed, id3v2 } = await surroundingTags(hasEdges ? file : { ...file, payloadBytes: 0 }, { prefix, suffix });

  const [picture] = coversIn(parsed);
  const cover = picture && (COVER.equals(picture) ? 'whole' : 'damaged');
  const lyrics = lyricsInTags(parsed, id3v2);
  return {
    cover: file.details.cover && (cover ?? UNREACHABLE),
    lyrics:
      file.details.hasLyrics && (lyrics ? [lyrics.language, ...lyrics.lines.map(({ text }) => text)] : UNREACHABLE),
  };
}

/** @param isOwn whether we wrote its audio. Otherwise, the fields that depend on the encoder's version are vague. */
async function fieldsOf(path: string, bytes: Buffer, isOwn: boolean): Promise<object> {
  const { description } = await scanFile(path);
  const { tags, details, codec, suffix, song, durationMs, bitrate } = description;
  const {
    addedMs: _added,
    changedMs: _changed,
    folder: _folder,
    hasLyrics: _lyrics,
    encoderDelay,
    encoderPadding,
    ...rest
  } = details;
  const audio = isOwn
    ? { song: song.slice(0, 8), durationMs, bitrate, encoderDelay, encoderPadding }
    : { seconds: Math.round(durationMs / 1_000), hasEncoderDelay: encoderDelay > 0 };
  const later = await shownLater(description, bytes);
  return { ...tags, codec, suffix, ...audio, ...rest, ...later, rating: await readRating(path) };
}

async function read(folder: string, name: string, bytes: Buffer): Promise<Reading> {
  // Each file has its own folder, because its neighbours would help to choose its code page.
  mkdirSync(folder);
  const path = join(folder, `song${extname(name)}`);
  writeFileSync(path, bytes);

  const fields = await fieldsOf(path, bytes, !name.includes('/')).catch((error) => ({ refused: messageOf(error) }));
  const filled = Object.entries(fields).filter(([, value]) => !isEmpty(value));
  return new Map(filled.map(([field, value]) => [field, JSON.stringify(value)]));
}

function differences(reading: Reading, base: Reading, indent: string): string[] {
  const changed = [...reading].filter(([field, value]) => base.get(field) !== value);
  const missing = reading.has('refused') ? [] : [...base.keys()].filter((field) => !reading.has(field));
  const rows = `${missing.join(' ')} `.match(/\S.{0,100}(?= )/g) ?? [];
  const lines = [...changed.map(([field, value]) => `${field}: ${value}`), ...rows.map((row) => `no ${row}`)];
  return lines.map((line) => indent + line);
}

t.test('the scanner reads every file as the record says', { skip: taggersMissing }, async (t) => {
  const root = temporaryFolder(t);
  const files = { ...(await ownFiles()), ...(await taggerFiles(root)) };

  const entries = [HEADING];
  let first: Reading | undefined;
  for (const [i, [name, bytes]] of Object.entries(files).entries()) {
    const whole = await read(join(root, String(i)), name, bytes);
    const lines = [name, ...differences(whole, first ?? new Map(), '  ')];
    first ??= whole;

    for (const [form, damage] of Object.entries(DAMAGES)) {
      const damaged = damage(bytes);
      const changes = damaged ? differences(await read(join(root, `${i} ${form}`), name, damaged), whole, '    ') : [];
      if (changes.length > 0) lines.push(`  ${name}, ${form}`, ...changes);
    }
    entries.push(lines.join('\n'));
  }

  const record = `${entries.join('\n\n')}\n`;
  t.notMatch(record, UNREACHABLE, 'every cover and all lyrics that the scanner finds can be shown');
  if (process.env['UPDATE']) writeFileSync(RECORD, record);
  t.equal(record, readFileSync(RECORD, 'utf8').replaceAll('\r\n', '\n'), 'if the change is right, run with UPDATE=1');
});
