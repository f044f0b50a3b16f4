// The writer and the reader of backups follow the same limits.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import t from 'tap';
import { BACKUP_LINE_CHARACTERS_MAX, PLAYLIST_ITEMS_MAX, TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { decodeBackup, encodeBackup } from '../../../peer/recovery/backup/file.ts';
import type { BackupRecord } from '../../../peer/recovery/backup/records.ts';

const HEADER = '{"format":"spotify-peer-backup","version":1,"createdAtMs":1}\n';
const id = 'a'.repeat(32);
const tags = { title: '["Heron\\', artist: 'Ida Marsh', album: 'Reeds', durationMs: 1_000 };
const item = { id: 'b'.repeat(16), song: id, position: 'a0', addedAtMs: 1 };
const playlist = { type: 'playlist', id, profile: 'anna', name: 'Marsh', createdAtMs: 1, comment: '', items: [] };

const write = (...records: readonly object[]): Promise<Buffer> => buffer(encodeBackup(Readable.from(records), 1));

async function read(file: Buffer | string): Promise<BackupRecord[]> {
  const records: BackupRecord[] = [];
  for await (const record of decodeBackup(file))
    if (record.type !== 'header' && record.type !== 'unknown') records.push(record);
  return records;
}

t.test('a playlist that three computers have each filled can be read again', async (t) => {
  const [restored] = await read(
    await write({ ...playlist, items: Array(3 * PLAYLIST_ITEMS_MAX).fill({ ...item, tags }) }),
  );
  t.ok(restored?.type === 'playlist' && restored.items.length === 3 * PLAYLIST_ITEMS_MAX);
  t.strictSame(restored?.type === 'playlist' && restored.items.at(-1)?.tags, tags);
});

t.test('a file of several blocks is read whole from a disk', async (t) => {
  const title = (): string => randomBytes(90).toString('hex');
  const songs = Array.from({ length: 8_000 }, () => ({ type: 'song', id, ...tags, title: title() }));
  const folder = t.testdir({ backup: await write(...songs) });
  t.equal((await read(join(folder, 'backup'))).length, songs.length);
});

t.test("a list of artists that is longer than a tag doesn't make a backup invalid", async (t) => {
  const artist = 'Ida Marsh, '.repeat(100);
  t.strictSame(await read(await write({ type: 'song', id, ...tags, artist })), [
    { type: 'song', id, ...tags, artist: artist.slice(0, TAG_CHARACTERS_MAX) },
  ]);
});

t.test('the writer fails rather than finish a backup that the reader would refuse', async (t) => {
  const nested = JSON.parse('['.repeat(100) + ']'.repeat(100));
  await t.rejects(write({ ...playlist, rules: { nested } }), { message: /"Marsh".*nested too deeply/ });
  await t.rejects(write({ type: 'song', id, ...tags, durationMs: -1 }), { message: /song could not be restored/ });
});

t.test('a small file that unpacks to blank lines is refused early, but double spacing is fine', async (t) => {
  const end = '{"type":"end","records":0}\n';
  for (const blank of ['\n', '\r\n', `${' '.repeat(999)}\n`]) {
    const file = gzipSync(HEADER + blank.repeat(4_000_000 / blank.length) + end);
    await t.rejects(read(file), { code: 'BAD_FILE', message: /mostly blank lines/ });
  }
  const songs = `${JSON.stringify({ type: 'song', id, ...tags })}\r\n\r\n`.repeat(20_000);
  t.equal((await read(Buffer.from(HEADER + songs + end.replace('0', '20000')))).length, 20_000);
});

t.test('a small file with a huge or deeply nested line is refused before it is parsed', async (t) => {
  const text = `"${'x'.repeat(1_000_000)}",`;
  // None of the lines is complete, so a parser would report them as damaged instead.
  for (const [line, reason] of [
    ['['.repeat(2_000_000), 'it is nested too deeply'],
    [`{"type":"cover","base64":"${'A'.repeat(2_000_000)}`, 'one of its entries is too large'],
    [`[${'{},'.repeat(1_000_000)}`, 'one of its entries is too large'],
    [`[${text.repeat(Math.ceil(BACKUP_LINE_CHARACTERS_MAX / text.length))}`, 'one of its entries is too large'],
  ] as const) {
    const message = `this file is not a valid backup (${reason}), so nothing was restored`;
    await t.rejects(read(gzipSync(`${HEADER}${line}\n`, { level: 1 })), { code: 'BAD_FILE', message });
  }
});
