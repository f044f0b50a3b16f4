// An export from another service holds personal data, which an import neither shares nor keeps.
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import t, { type Test } from 'tap';
import type { Import } from '../../../peer/features/imports/import.ts';
import { RECORDS_FILE_HEADER } from '../../../peer/features/imports/readers/records-file.ts';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { VisibleChanges } from '../../../peer/user-data/visible-changes.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { addPeople, asMachine, browserOf, privateHouse } from '../../fixtures/private-house.ts';
import { computer } from '../../fixtures/computer.ts';
import { type Exports, runImport } from '../../fixtures/clients/imports.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

const anna = profileNamed('Anna');
const folders = await home(t);
const peer = await settledPeer(t, folders);
const { core } = peer;
const { imports } = peer.features.imports;

const exportWith = (name: string): string =>
  `${RECORDS_FILE_HEADER}\n${JSON.stringify({ type: 'playlist', name, songs: [{ artist: 'Ida Wren', title: 'Pier' }] })}`;

async function upload(text: Iterable<string> | AsyncIterable<string>): Promise<Import> {
  const created = await imports.create(anna);
  const body = Readable.from(text, { objectMode: false });
  await imports.upload(created, { name: 'export.json', body, bytes: Number.NaN });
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

const mix = (titles: string[], isPrivate = false): Exports => ({
  'Subsonic server': [{ type: 'playlist', name: 'Mix', isPrivate, songs: titles.map((title) => ({ title })) }],
});
const playlistsOn = (one: Peer) =>
  one.core.people(({ playlists }) => playlists.all().map(({ name, visibility, songs }) => [name, visibility, songs]));

t.test('an import adds no songs to a playlist that was shared', async (t) => {
  const attic = await privateHouse(t, { Anna: 'owner' });
  await runImport(attic, 'Anna', mix(['Pier']));
  await attic.core.people(({ playlists }) =>
    playlists.changeDetails(playlists.all()[0]!.id, { visibility: 'visible' }),
  );
  await runImport(attic, 'Anna', mix(['Pier']));
  t.strictSame(await playlistsOn(attic), [['Mix', 'visible', 1]]);
  for (const _ of [1, 2]) await runImport(attic, 'Anna', mix(['Pier', 'Secret']));
  t.strictSame(await playlistsOn(attic), [
    ['Mix', 'visible', 1],
    ['Mix (Subsonic)', 'private', 2],
  ]);
});

t.test('a private playlist is stored as private without accounts too, even after it was deleted', async (t) => {
  const attic = await settledPeer(t, await home(t));
  await runImport(attic, 'Anna', mix(['Pier'], true));
  await attic.core.people(({ playlists }) => playlists.delete(playlists.all()[0]!.id));
  await runImport(attic, 'Anna', mix(['Pier']));
  t.strictSame(await playlistsOn(attic), [['Mix', 'private', 1]]);
});

t.test("only the person and the computer's login list or undo an import", async (t) => {
  const attic = await privateHouse(t, { Anna: 'owner', Ben: 'member' });
  const { id } = await runImport(attic, 'Ben', mix(['Pier']));
  const owner = await browserOf(attic, 'Anna');
  const ben = await browserOf(attic, 'Ben');
  for (const path of ['/api/imports', '/api/imports?profile=Ben']) {
    t.strictSame((await owner.ask(path)).json, []);
    t.match((await ben.ask(path)).json, [{ id }]);
    t.match((await asMachine(attic, path)).json, [{ id }]);
  }
  t.equal((await owner.ask(`/api/imports/${id}/undo`, {})).status, 404);
  t.match((await ben.ask(`/api/imports/${id}/undo`, {})).json, { removed: { playlists: 1 } });
});

t.test("opening the network leaves out the imports that name someone else's private playlists", async (t) => {
  const attic = await computer(t, 'attic');
  await attic.peer.core.network.close({ newKey: false });
  await addPeople(attic.peer, { Anna: 'owner', Ben: 'member' });
  for (const name of ['Anna', 'Ben']) await runImport(attic.peer, name, mix(['Pier']));
  t.match(await attic.run('house', 'open', '--profile', 'Anna'), { code: 0 });
  t.strictSame(await attic.peer.core.people((people) => people.imports.all().map(({ profile }) => profile)), ['anna']);
});

/** A private house in which Anna and Max have imported their histories, and have changed no privacy setting. */
async function houseWithWishlists(t: Test) {
  const attic = await computer(t, 'attic');
  await attic.peer.core.network.close({ newKey: false });
  await addPeople(attic.peer, { Anna: 'owner', Max: 'member', Ben: 'member' });
  for (const profile of ['Anna', 'Max']) {
    await runImport(attic.peer, profile, {
      Export: [
        { type: 'like', song: { artist: 'Ida Wren', title: 'Pier' } },
        { type: 'play', song: { artist: 'Tom Ash', title: 'Dune' }, at: Date.UTC(2024, 2, 1) },
      ],
    });
    const { albums } = await attic.api.get(`wishlist?profile=${profile}`);
    await attic.api.post('wishlist/dismiss', { profile, id: albums[0].id, dismissed: true });
  }
  const dataOf = async (name: string) => {
    const { total, dismissed } = await attic.api.get(`wishlist?profile=${name}`);
    return { total, dismissed, imports: (await attic.api.get(`imports?profile=${name}`)).length };
  };
  return { attic, dataOf };
}
const EVERYTHING = { total: 1, dismissed: 1, imports: 1 };
const NOTHING = { total: 0, dismissed: 0, imports: 0 };

for (const way of ['back', 'close'])
  t.test(`opening a house leaves out other people's imports and wishlists, and "${way}" returns them`, async (t) => {
    const { attic, dataOf } = await houseWithWishlists(t);
    t.match((await attic.run('house', 'open', '--profile', 'Anna')).stdout, /Left out the imports.* of: Max\n/);
    t.strictSame([await dataOf('Anna'), await dataOf('Max')], [EVERYTHING, NOTHING]);
    t.strictSame(await attic.peer.core.people(({ wishlist }) => wishlist.profiles()), ['anna']);
    await attic.run('house', way);
    t.strictSame([await dataOf('Anna'), await dataOf('Max')], [EVERYTHING, EVERYTHING]);
    await attic.run('house', 'open', '--yes');
    t.strictSame(await dataOf('Max'), EVERYTHING);
  });

t.test('a wishlist that was left out is held back if another computer joined the open house', async (t) => {
  const { attic, dataOf } = await houseWithWishlists(t);
  await attic.api.post('network/open', { self: 'Anna' });
  const flatmate = await computer(t, 'flatmate');
  const { household } = await attic.peer.core.session();
  await eventually(async () => household.remembered, [flatmate.peer.core.id]);
  await settled(attic.peer, flatmate.peer);
  t.strictSame((await attic.api.post('network/close', {})).heldBack, ['Anna', 'Max']);
  t.strictSame(await dataOf('Max'), NOTHING);
  await attic.api.post('network/close', { restorePrivate: true });
  t.strictSame(await dataOf('Max'), EVERYTHING);
});

t.test('only the person is notified of changes to their imports and wishlist', async (t) => {
  const attic = await privateHouse(t, { Anna: 'owner', Max: 'member' });
  const changes = (['imports', 'wishlist', 'plays'] as const).map((kind) => ({ kind, profile: 'max' }));
  const seenBy = (name: string) =>
    attic.core.people((people) => new VisibleChanges({ kind: 'member', ...profileNamed(name) }).of(changes, people));
  t.strictSame(await seenBy('Max'), changes);
  t.strictSame(await seenBy('Anna'), [{ kind: 'plays', profile: 'max' }]);
});
