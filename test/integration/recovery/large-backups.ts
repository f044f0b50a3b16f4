// A backup with many covers is larger than a JSON request can be, and is restored all the same.
import { randomBytes } from 'node:crypto';
import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import t from 'tap';
import { randomId } from '../../../lib/ids.ts';
import { BACKUP_INLINE_BYTES_MAX } from '../../../lib/limits.ts';
import { coverId } from '../../../lib/music/sidecars.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';

const COVERS = 172;
const pictures = Array.from({ length: COVERS }, () => randomBytes(400_000));

/** Made without our writer, like the files that release 0.3 has left on people's disks. */
function backupOfCovers(): Buffer {
  const playlist = { type: 'playlist', profile: 'anna', createdAtMs: 1, visibility: 'visible', comment: '', items: [] };
  const records = [
    { type: 'profile', name: 'Anna', privateListening: false, usedForRecommendations: true },
    ...pictures.flatMap((picture, i) => [
      { type: 'cover', base64: picture.toString('base64') },
      { ...playlist, id: randomId(), name: `List ${i}`, cover: coverId(picture), rules: null },
    ]),
  ];
  const header = { format: 'spotify-peer-backup', version: 1, createdAtMs: 1 };
  const lines = [header, ...records, { type: 'end', records: records.length }];
  return gzipSync(lines.map((line) => `${JSON.stringify(line)}\n`).join(''), { level: 0 });
}

async function coversOn({ peer }: Computer): Promise<number> {
  let count = 0;
  for (const picture of pictures) {
    const stored = await peer.core.people(({ corrections }) => corrections.cover(coverId(picture)));
    if (stored && picture.equals(stored)) count += 1;
  }
  return count;
}

t.test('a backup of more than 64 MiB can be restored, replaced, and restored again after a restart', async (t) => {
  const attic = await computer(t, 'attic');
  const file = join(dirname(attic.music), 'backup.jsonl.gz');
  await writeFile(file, backupOfCovers());
  t.match(await attic.run('restore', '--backup', file), { code: 0, stdout: /172 playlists/ });
  t.strictSame(await readdir(join(attic.data, 'uploads')), [], "the upload doesn't stay on the disk");
  await attic.peer.stop();

  const restarted = await computer(t, 'attic', attic);
  t.match(await restarted.run('backup', file), { code: 0, stdout: /^Saved/ }, 'the large file counts as a backup');
  t.ok((await stat(file)).size > BACKUP_INLINE_BYTES_MAX);
  await restarted.peer.core.backups.automatic.saveToday();
  const [{ name, bytes }] = await restarted.api.get('backups');
  t.ok(bytes > BACKUP_INLINE_BYTES_MAX);
  t.match(await restarted.api.post('backup/restore', { automatic: name }), { added: { playlists: 0 } });
  await restarted.peer.stop();

  const fresh = await computer(t, 'fresh');
  const response = await fetch(`${fresh.peer.httpUrl}/api/backup/upload`, {
    method: 'POST',
    headers: { 'content-type': 'application/octet-stream', authorization: `Bearer ${fresh.peer.core.token}` },
    body: await readFile(file),
  });
  t.match(await response.json(), { added: { playlists: COVERS } }, "the web app's route restores it too");
  t.equal(await coversOn(fresh), COVERS);
});
