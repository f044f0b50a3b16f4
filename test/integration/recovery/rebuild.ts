// The call behind the app's Restore, in each state that a house can be in.
import { cp, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { RebuildRequest, RebuiltJson } from '../../../lib/api/backups.ts';
import { readBackupDisk } from '../../../peer/recovery/disk-data/on-disk.ts';
import { MUSIC } from '../../../storage/backup-disk/layout.ts';
import { addPeople, PASSWORD } from '../../fixtures/private-house.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { dataOn, hasSongs, lostHouse } from '../../fixtures/houses/lost-house.ts';
import { replace } from '../../fixtures/replace.ts';
import { settled } from '../../fixtures/settled.ts';

const SONGS = 4;
const ROOT = 'spotify-peer backup';
const loginOf = (name: string) => ({ name, password: PASSWORD });
const names = (list: readonly { name: string }[]): string[] => list.map(({ name }) => name).sort();

async function start({ api, music }: Computer, from: string, more?: Partial<RebuildRequest>): Promise<RebuiltJson> {
  const backup = (await readBackupDisk(from)).backups[0]?.path;
  return api.post('backup-disk/rebuild', { from, to: music, backup, onlyMissing: true, ...more });
}

async function rebuild(laptop: Computer, from: string, more?: Partial<RebuildRequest>): Promise<RebuiltJson> {
  const result = await start(laptop, from, more);
  await laptop.peer.core.restore.finished();
  await hasSongs(laptop, SONGS);
  return result;
}

async function restarted(t: Test, laptop: Computer): Promise<Computer> {
  await laptop.peer.stop();
  return computer(t, 'laptop', laptop);
}

/** A kill is a copy of the data folder from the moment at which the merge would begin. */
async function killedOnceOwnerExists(t: Test, disk: string, owner: RebuildRequest['owner']): Promise<Computer> {
  const laptop = await computer(t, 'laptop');
  const copy = { music: laptop.music, data: `${laptop.data}-killed` };
  replace(t, laptop.peer.core.backups, 'merge', async () => {
    await settled(laptop);
    await cp(laptop.data, copy.data, { recursive: true });
    throw new Error('killed');
  });
  await t.rejects(start(laptop, disk, { goPrivate: true, owner }));
  await laptop.peer.stop();
  return computer(t, 'laptop', copy);
}

const accept = ({ api }: Computer, { invitations }: RebuiltJson): Promise<unknown> =>
  api.post('invitations/accept', { secret: invitations[0]?.path.split('#')[1], password: PASSWORD });

async function seenBy({ api, peer }: Computer, name: string): Promise<string> {
  const { user, pass } = await api.post('login', loginOf(name));
  const response = await fetch(`${peer.httpUrl}/api/playlists`, { headers: { authorization: `Bearer ${pass}` } });
  return `${user.rank}: ${names((await response.json()) as { name: string }[])}`;
}

t.test("an open house's disk", async (t) => {
  const { disk, files, data } = await lostHouse(t, { songs: SONGS, isPrivate: false });

  await t.test('adds the data to music that was copied by hand, and leaves later deletions alone', async (t) => {
    let laptop = await computer(t, 'laptop');
    await cp(join(disk, ROOT, MUSIC), laptop.music, { recursive: true });
    await laptop.peer.core.folders.rescan();
    await hasSongs(laptop, SONGS);
    const copied = await hashesIn(laptop.music);
    const result = await rebuild(laptop, disk, { goPrivate: true, owner: loginOf('Anna') });
    t.has(result, { question: null, people: ['Anna', 'Benji'], data: { added: { playlists: 2 } } });
    t.strictSame([laptop.peer.core.open, await dataOn(laptop), await hashesIn(laptop.music)], [true, data, copied]);

    await laptop.api.post(`playlists/${(await laptop.api.get('playlists'))[0].id}/delete`, {});
    laptop = await restarted(t, laptop);
    t.has(await rebuild(laptop, disk), { people: ['Anna', 'Benji'], data: null });
    t.equal((await laptop.api.get('playlists')).length, 1);
    await rebuild(laptop, disk, { onlyMissing: false });
    t.strictSame(await dataOn(laptop), data, 'a full restore brings the playlist back, once');
  });

  await t.test("doesn't undo deletions when it adds the rest of a backup", async (t) => {
    const laptop = await computer(t, 'laptop');
    const { api } = laptop;
    await rebuild(laptop, disk, { backup: undefined });
    const backup = (await readBackupDisk(disk)).backups[0]?.path;
    await api.post('backup-disk/restore?only=Anna', { from: disk, backup });
    await api.post(`playlists/${(await api.get('playlists'))[0].id}/delete`, {});
    const songs = (await api.get('songs')).songs.map(({ id }: { id: string }) => id);
    await api.post('stars', { profile: 'Anna', starred: false, songs });
    t.has((await rebuild(laptop, disk)).data?.added, { playlists: 1, likes: 1 });
    t.strictSame(names(await api.get('playlists')), ['For Ben']);
  });

  await t.test('carries on in the same backup before the music is back', async (t) => {
    let laptop = await computer(t, 'laptop');
    await start(laptop, disk);
    await laptop.api.post('restore/cancel', {});
    t.has(await laptop.api.post('storage/disks', { folder: disk, withData: true }), { withData: true });
    t.notOk((await laptop.api.get('storage/data')).isOutranked);
    laptop = await restarted(t, laptop);
    await rebuild(laptop, disk);
    t.strictSame([await dataOn(laptop), await hashesIn(laptop.music), await readdir(disk)], [data, files, [ROOT]]);
  });
});

t.test("a private house's disk", async (t) => {
  const { disk, data } = await lostHouse(t, { songs: SONGS, isPrivate: true });
  const owner = loginOf('Anna');

  await t.test('makes an open house private once someone agrees, and invites the others', async (t) => {
    const laptop = await computer(t, 'laptop');
    t.has(await start(laptop, disk, { owner }), { question: 'goPrivate', people: ['Benji', 'Anna'], music: null });
    t.has(await start(laptop, disk, { goPrivate: true }), { question: 'owner', music: null });
    await t.rejects(start(laptop, disk, { goPrivate: true, owner: { ...owner, password: 'x' } }), /at least/);
    await t.rejects(start(laptop, disk, { goPrivate: true, owner, to: disk }), /never writes/);
    t.strictSame([laptop.peer.core.open, await dataOn(laptop)], [true, []], 'nothing has changed so far');

    const result = await rebuild(laptop, disk, { goPrivate: true, owner });
    t.strictSame([names(result.invitations), names(await laptop.api.get('users'))], [['Benji'], ['Anna']]);
    t.equal(await seenBy(laptop, 'Anna'), 'owner: For Anna');
    t.has(await rebuild(laptop, disk), { question: null });
    await accept(laptop, result);
    t.equal(await seenBy(laptop, 'Benji'), 'member: For Ben');
    t.strictSame(await dataOn(laptop), data);
  });

  await t.test('is refused with a reason while earlier private data is held back', async (t) => {
    const laptop = await computer(t, 'laptop');
    await laptop.api.post('network/close', {});
    await addPeople(laptop.peer, { Anna: 'owner', Max: 'member' });
    await laptop.api.post('playlists', { profile: 'Max', name: 'Secret', visibility: 'private' });
    await laptop.api.post('network/open', { self: 'Anna' });
    const flatmate = await computer(t, 'flatmate');
    const { household } = await laptop.peer.core.session();
    await eventually(async () => household.remembered, [flatmate.peer.core.id]);
    await settled(laptop, flatmate);
    await t.rejects(start(laptop, disk, { goPrivate: true, owner }), /"reason":"privateDataHeldBack"/);
  });

  await t.test('adds only data to a house with accounts, after asking about namesakes', async (t) => {
    const laptop = await computer(t, 'laptop');
    const { api } = laptop;
    await api.post('network/close', { owner });
    t.has(await start(laptop, disk), { question: 'samePeople', people: ['Anna'], music: null });
    t.strictSame(await api.get('playlists'), []);
    await rebuild(laptop, disk, { samePeople: true, owner: loginOf('Benji') });
    t.strictSame([names(await api.get('users')), await api.get('invitations')], [['Anna'], []]);
    t.equal(await seenBy(laptop, 'Anna'), 'owner: For Anna');
    t.strictSame(await dataOn(laptop), data);
  });
});

t.test("a private house's interrupted rebuild", async (t) => {
  const { disk, data } = await lostHouse(t, { songs: SONGS, isPrivate: true });
  const owner = loginOf('Anna');
  const wrong = { ...owner, password: 'not the password' };

  await t.test('invites the others under their current names when it is repeated, and only once', async (t) => {
    const laptop = await killedOnceOwnerExists(t, disk, owner);
    t.has(await start(laptop, disk), { question: 'owner', people: ['Anna'], ownerExists: true });
    await t.rejects(start(laptop, disk, { owner: wrong }), /"reason":"wrongLogin"/);
    t.strictSame([await laptop.api.get('playlists'), await laptop.api.get('invitations')], [[], []]);

    const result = await rebuild(laptop, disk, { goPrivate: true, owner });
    t.strictSame(names(result.invitations), ['Benji']);
    t.strictSame((await rebuild(laptop, disk, { goPrivate: true, owner })).invitations, []);
    await accept(laptop, result);
    t.equal(await seenBy(laptop, 'Benji'), 'member: For Ben');
    t.strictSame(await dataOn(laptop), data);
  });

  await t.test('recognises an owner who was renamed, before and after the backup', async (t) => {
    const laptop = await killedOnceOwnerExists(t, disk, loginOf('Benji'));
    await laptop.api.post('profiles/rename', { from: 'Benji', to: 'Benjamin' });
    const result = await rebuild(laptop, disk, { owner: loginOf('Benji') });
    t.strictSame(names(result.invitations), ['Anna']);
    await accept(laptop, result);
    t.equal(await seenBy(laptop, 'Benjamin'), 'owner: For Ben');
    t.equal(await seenBy(laptop, 'Anna'), 'owner: For Anna');
  });

  await t.test('adds only the data without the password', async (t) => {
    const laptop = await killedOnceOwnerExists(t, disk, loginOf('Benji'));
    await rebuild(laptop, disk, { samePeople: true });
    await rebuild(laptop, disk, { samePeople: true, owner: { ...wrong, name: 'Benji' }, onlyMissing: false });
    t.equal(await seenBy(laptop, 'Benji'), 'owner: For Ben');
    t.strictSame([await dataOn(laptop), await laptop.api.get('invitations')], [data, []]);
  });

  await t.test('replaces invitations that it created but never returned', async (t) => {
    let laptop = await computer(t, 'laptop');
    replace(t, laptop.peer.core.restore, 'start', () => Promise.reject(new Error('the disk was unplugged')));
    await t.rejects(start(laptop, disk, { goPrivate: true, owner }));
    laptop = await restarted(t, laptop);
    const result = await rebuild(laptop, disk, { goPrivate: true, owner });
    t.strictSame(names(await laptop.api.get('invitations')), ['Benji']);
    await t.resolves(accept(laptop, result));
  });

  await t.test('invites nobody once the house has any other account', async (t) => {
    const laptop = await killedOnceOwnerExists(t, disk, owner);
    const { api } = laptop;
    await addPeople(laptop.peer, { Max: 'owner' });
    t.has(await start(laptop, disk, { owner }), { question: 'samePeople' });
    await rebuild(laptop, disk, { owner, samePeople: true });
    t.strictSame(await api.get('invitations'), [], 'beside the first owner');
    await laptop.peer.core.people(({ accounts }) => accounts.remove(accounts.named('Anna')!.id));
    await rebuild(laptop, disk, { owner: loginOf('Max'), samePeople: true, onlyMissing: false });
    t.strictSame(await api.get('invitations'), [], 'instead of the first owner');
  });
});
