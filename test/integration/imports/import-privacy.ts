// An export from another service holds personal data, which an import neither shares nor keeps.
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import t from 'tap';
import type { Import } from '../../../peer/imports/import.ts';
import { RECORDS_FILE_HEADER } from '../../../peer/imports/readers/records-file.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { addPeople } from '../../fixtures/closed-house.ts';
import { eventually } from '../../fixtures/listener.ts';
import { home, startPeerOf } from '../../fixtures/whole-peer.ts';

const anna = profileNamed('Anna');
const folders = await home(t);
const peer = await startPeerOf(t, folders);
const { core } = peer;

const exportWith = (name: string): string =>
  `${RECORDS_FILE_HEADER}\n${JSON.stringify({ type: 'playlist', name, songs: [{ artist: 'Ida Wren', title: 'Pier' }] })}`;

async function upload(text: Iterable<string> | AsyncIterable<string>): Promise<Import> {
  const created = core.imports.create(anna);
  const body = Readable.from(text, { objectMode: false });
  await core.imports.upload(created, { name: 'export.json', body, bytes: Number.NaN });
  return created;
}

t.test('an uploaded export does not stay on the disk, whether it could be read or not', async (t) => {
  const uploads = (): Promise<string[]> => readdir(join(folders.data, 'uploads'));
  await upload([exportWith('Evening')]);
  t.strictSame(await uploads(), [], 'a valid export');
  await t.rejects(upload(['{"card":"1234"}']), { code: 'UNSUPPORTED' });
  t.strictSame(await uploads(), [], 'some other file');
  async function* interrupted(): AsyncGenerator<string> {
    yield RECORDS_FILE_HEADER;
    throw new Error('connection lost');
  }
  await t.rejects(upload(interrupted()), /connection lost/);
  t.strictSame(await uploads(), [], 'an interrupted upload');
});

t.test('imported playlists are private once there are accounts', async (t) => {
  const imported = async (name: string): Promise<string | undefined> => {
    const created = await upload([exportWith(name)]);
    created.start({ isPreview: false });
    await eventually(async () => created.toJson().summary !== null, true);
    return core.people(({ playlists }) => playlists.all().find((playlist) => playlist.name === name)?.visibility);
  };
  t.equal(await imported('Without accounts'), 'collaborative');
  await core.network.close({ newKey: false });
  await addPeople(peer, { Anna: 'owner' });
  t.equal(await imported('With accounts'), 'private');
});
