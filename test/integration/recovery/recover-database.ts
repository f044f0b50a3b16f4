// `restore --database` recovers from damaged LevelDB files, and neither revives nor exposes anything.
import { cp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import { Merge } from '../../../peer/recovery/backup/merge.ts';
import { replaceDatabase, requestRecovery } from '../../../peer/recovery/database/replace.ts';
import { callInPool } from '../../../storage/gate/calls.ts';
import { routeCalls } from '../../../storage/gate/fs.ts';
import { gateOf } from '../../../storage/gate/gates.ts';
import { caughtUp, fill, musicOn, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { addPeople, browserOf, PASSWORD } from '../../fixtures/private-house.ts';
import { carryOut, PROGRAM, run } from '../../fixtures/command.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { damage, writeSong } from '../../fixtures/faults/damage.ts';
import { damageUnusedRow, destroy, tablesOf } from '../../fixtures/faults/damaged-database.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { dataOn, hasSongs } from '../../fixtures/houses/lost-house.ts';
import { startProgram } from '../../fixtures/released.ts';
import { replace } from '../../fixtures/replace.ts';
import { settled } from '../../fixtures/settled.ts';
import { GROUP, type Home, home } from '../../fixtures/whole-peer.ts';

const recover = ({ data }: Home) => run('restore', '--database', '--data', data);
const playlistsOn = async ({ api }: Pick<Computer, 'api'>): Promise<string[]> =>
  (await api.get('playlists')).map(({ name }: { name: string }) => name).sort();
const databasesIn = async ({ data }: Home): Promise<string[]> =>
  (await readdir(data)).filter((name) => /^db|^recovery/.test(name)).sort();

/** A computer with one song, whose daily backup has the playlists Kept and Deleted. */
async function withBackup(t: Test) {
  const attic = await withMusic(t, 'attic', { '1.flac': song(1) });
  await hasSongs(attic, 1);
  const songs = [(await attic.api.get('songs')).songs[0].id];
  for (const name of ['Kept', 'Deleted']) await attic.api.act('playlists', { name, songs });
  await attic.peer.core.backups.automatic.saveToday();
  const { id } = (await attic.api.get('playlists')).find(({ name }: { name: string }) => name === 'Deleted');
  return { ...attic, songs, deletion: `playlists/${id}/delete` };
}

t.test('an intact database is refused, whether or not the peer is running', async (t) => {
  const attic = await withBackup(t);
  t.match(await recover(attic), { code: 2, stderr: /found no damage/ });
  await t.rejects(attic.api.post('database/recover', { owner: { name: 'Eve', password: PASSWORD } }), /no damage/);
  await attic.peer.stop();
  t.match(await recover(attic), { code: 2, stderr: /found no damage/ });
  t.strictSame(await databasesIn(attic), ['db']);
});

t.test('a lone computer gets its backup, and keeps its later changes, deletions and pins', async (t) => {
  const first = await withBackup(t);
  await first.peer.stop();
  const oldTables = await tablesOf(first.data);
  const later = await computer(t, 'attic', first);
  await later.api.post(first.deletion, {});
  await later.api.act('playlists', { name: 'New', songs: first.songs });
  const [{ id }] = await later.api.get('playlists');
  await later.api.post('pins/collections', { kind: 'playlist', id, pinned: true });
  const before = await dataOn(later);
  await later.peer.stop();
  await destroy(oldTables);

  t.match(await recover(first), { code: 0, stdout: /Added what was missing/ });
  const after = await computer(t, 'attic', first, { folders: undefined });
  await hasSongs(after, 1);
  t.strictSame(await dataOn(after), before);
  t.match(JSON.stringify(await after.api.get('pins/collections')), id);
  t.strictSame(await databasesIn(after), ['db', 'db.damaged']);
  t.match(await recover(after), { stderr: /found no damage/ });
});

t.test('a recovery that is interrupted at any step resumes at the next start', async (t) => {
  const attic = await withBackup(t);
  await attic.api.act('playlists', { name: 'New' });
  const { network } = await attic.peer.core.session();
  await attic.peer.stop();
  await damageUnusedRow(attic.data);
  await requestRecovery(attic.data);
  let steps = 0;
  for (let isFinished = false; !isFinished; steps++) {
    const copy = { music: attic.music, data: `${attic.data}-${steps}` };
    await cp(attic.data, copy.data, { recursive: true });
    let left = steps;
    routeCalls(() => ({
      run: async (call) => {
        if (['rename', 'rmdir'].includes(call.name)) left--;
        if (left < 0 && call.name !== 'close') throw new Error('power cut');
        return callInPool(call);
      },
    }));
    await replaceDatabase(copy.data, network).catch(() => undefined);
    routeCalls(gateOf);
    isFinished = left >= 0;
    const resumed = await computer(t, 'attic', copy);
    t.strictSame(await playlistsOn(resumed), ['Deleted', 'Kept', 'New'], `after ${steps} steps`);
    t.match(await resumed.api.get('database/recovery'), { state: 'done', damagedFolder: /db\.damaged$/ });
    await resumed.peer.stop();
  }
  t.ok(steps > 3);
});

/** Starts a recovery whose merge finds the disk full, after it has written the first record. */
async function recoverOnFullDisk(t: Test, folders: Home) {
  const { add } = Merge.prototype;
  let isFull = true;
  replace(t, Merge.prototype, 'add', async function (this: Merge, record) {
    await add.call(this, record);
    await this.flush();
    if (isFull) throw new PeerError('DISK_FULL', 'the disk is full');
  });
  await destroy(await tablesOf(folders.data));
  await requestRecovery(folders.data);
  return { ...(await computer(t, 'attic', folders)), freeSpace: () => (isFull = false) };
}

t.test('a failed merge is reported with its cause, and the next attempt finishes it', async (t) => {
  const first = await withBackup(t);
  const before = await dataOn(first);
  await first.peer.stop();
  const backups = join(first.data, 'backups');
  const old = 'spotify-peer-2020-01-01.jsonl.gz';
  await rename(join(backups, (await readdir(backups))[0] as string), join(backups, old));
  const attic = await recoverOnFullDisk(t, first);
  t.match(await recover(attic), { code: 1, stdout: /^$/, stderr: /disk is full/ });
  t.equal((await attic.api.get('status')).database.damaged, true);
  await attic.peer.core.backups.automatic.saveToday();
  t.strictSame(await readdir(backups), [old], 'the incomplete data gets no daily backup');

  await attic.peer.stop();
  t.match(await recover(attic), { code: 0, stdout: /Added what was missing/ });
  const after = await computer(t, 'attic', attic);
  await hasSongs(after, 1);
  t.strictSame([await dataOn(after), await databasesIn(after)], [before, ['db', 'db.damaged']]);
  t.match(await recover(after), { stderr: /found no damage/ });
});

for (const isAllLost of [false, true])
  t.test(
    `with a computer that is off, nothing deleted returns after ${isAllLost ? 'total' : 'slight'} damage`,
    async (t) => {
      const attic = await withBackup(t);
      const hall = await computer(t, 'hall');
      await eventually(() => playlistsOn(hall), ['Deleted', 'Kept']);
      await settled(attic, hall);
      await attic.peer.stop();
      await hall.api.post(attic.deletion, {});
      await hall.peer.stop();
      await (isAllLost ? destroy(await tablesOf(attic.data)) : damageUnusedRow(attic.data));

      t.match(await recover(attic), { code: 0, stdout: /Turn on your other computers[^]*restore --backup/ });
      const after = await computer(t, 'attic', attic);
      t.strictSame(await playlistsOn(after), isAllLost ? [] : ['Deleted', 'Kept']);
      const back = await computer(t, 'hall', hall);
      await eventually(() => playlistsOn(after), ['Kept']);
      await settled(after, back);
      t.strictSame([await playlistsOn(after), await playlistsOn(back)], [['Kept'], ['Kept']]);
    },
  );

async function stoppedPrivateHouse(t: Test) {
  const attic = await withBackup(t);
  await attic.api.post('network/close', {});
  await addPeople(attic.peer, { Anna: 'owner', Ben: 'member' });
  await attic.api.post('playlists', { profile: 'Ben', name: 'Secret', visibility: 'private' });
  await rm(join(attic.data, 'backups'), { recursive: true });
  await attic.peer.core.backups.automatic.saveToday();
  await attic.peer.stop();
  return attic;
}

const chooseAnna = ({ data }: Home, password = 'a brand new password') =>
  carryOut({
    args: ['restore', '--database', '--profile', 'Anna', '--password-stdin', '--data', data],
    input: password,
  });

t.test('a lone private house admits nobody until it has an owner again', async (t) => {
  const attic = await stoppedPrivateHouse(t);
  await destroy(await tablesOf(attic.data));
  t.match(await recover(attic), { code: 2, stderr: /may lose passwords[^]*choose an owner \(Anna, Ben\)/ });
  const after = await computer(t, 'attic', attic);
  const { core } = after.peer;
  t.strictSame([core.open, await core.appPasswords(), (await core.status()).database?.damaged], [false, [], true]);
  t.match(await chooseAnna(attic, 'short'), { code: 2 });
  t.match(await chooseAnna(attic), { code: 0, stdout: /only to Ben: http/ });
  await t.resolves(browserOf(after.peer, 'Anna', 'a brand new password'));
  t.match((await dataOn(after)).join(), 'Ben: Secret, private');
  t.equal((await core.status()).database?.damaged, false);
});

t.test('the advised command invites a person after a recovery on a stopped computer', async (t) => {
  const attic = await stoppedPrivateHouse(t);
  await destroy(await tablesOf(attic.data));
  const { stdout } = await chooseAnna(attic);
  const advised = /Then run: .* (user invite .*)/.exec(stdout)?.[1]?.replaceAll(/['"]/g, '') ?? '';
  await computer(t, 'attic', attic);
  const invited = await carryOut({
    args: [...advised.split(' '), '--password-stdin', '--data', attic.data],
    input: 'a brand new password',
  });
  t.match(invited, { code: 0, stdout: /Ben/ });
});

t.test('an open house never gets a daily backup that has private data', async (t) => {
  const attic = await computer(t, 'attic', await stoppedPrivateHouse(t));
  await attic.peer.core.network.open();
  await attic.peer.stop();
  await destroy(await tablesOf(attic.data));
  await requestRecovery(attic.data);
  const after = await computer(t, 'attic', attic);
  const result = await after.api.get('database/recovery');
  t.match(result, { backup: /jsonl/, isBackupRestored: false, hasOtherComputers: false, hasFailed: false });
  t.strictSame([after.peer.core.open, await dataOn(after)], [true, []]);
});

t.test('a running private house gets its owner only after a failed merge is finished', async (t) => {
  const attic = await recoverOnFullDisk(t, await stoppedPrivateHouse(t));
  t.match(await chooseAnna(attic), { code: 1, stderr: /disk is full/ });
  t.strictSame([await attic.api.get('users'), await attic.peer.core.appPasswords()], [[], []]);
  attic.freeSpace();
  t.match(await chooseAnna(attic), { code: 0, stdout: /Added what was missing[^]*only to Ben: http/ });
  t.match((await dataOn(attic)).join(), 'Ben: Secret, private');
  t.equal((await attic.api.get('status')).database.damaged, false);
});

t.test('the browser keeps its login, and another computer sends the accounts back', async (t) => {
  const folders = await stoppedPrivateHouse(t);
  const attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall', undefined, { networkKey: (await attic.api.get('network')).code });
  await eventually(async () => (await hall.api.get('users')).length, 2);
  const browser = await browserOf(attic.peer, 'Anna');
  await browser.send(attic.peer.loginLink().slice(attic.peer.httpUrl.length));
  await attic.peer.stop();
  await damageUnusedRow(attic.data);
  const damaged = await computer(t, 'attic', folders);
  const asking = browser.at(damaged.peer.httpUrl);
  t.match(await asking.ask('/api/database/recover', {}), { json: { state: 'restarting' } });
  await Promise.all([damaged.peer.stop(), hall.peer.stop()]);

  const after = await computer(t, 'attic', folders);
  const { json } = await asking.at(after.peer.httpUrl).ask('/api/database/recovery');
  t.match(json, { state: 'done', hasOtherComputers: true, isBackupRestored: false });
  await computer(t, 'hall', hall);
  await eventually(async () => (await after.api.get('users')).length, 2);
  await t.resolves(browserOf(after.peer, 'Ben'));
});

t.test('a running private house restarts by itself, and refuses strangers throughout', async (t) => {
  const attic = await stoppedPrivateHouse(t);
  await damageUnusedRow(attic.data);
  await rm(join(attic.data, 'backups'), { recursive: true });
  const { http } = await startProgram(t, PROGRAM, ['--data', attic.data, '--group', `${GROUP.host}:${GROUP.port}`]);
  const recovering = chooseAnna(attic);
  const answers = new Set<number | undefined>();
  do answers.add((await fetch(`${http}/api/playlists`).catch(() => undefined))?.status);
  while (!(await Promise.race([recovering, new Promise((resolve) => setTimeout(resolve, 20))])));
  t.notOk(answers.has(200), [...answers].join());
  const api = new Listener(http, attic);
  const secret = /only to Ben: \S+#(\S+)/.exec((await recovering).stdout)?.[1];
  await t.resolves(api.post('invitations/accept', { secret, password: PASSWORD }));
  t.strictSame(await playlistsOn({ api }), ['Deleted', 'Kept', 'Secret']);
});

for (const isAllLost of [false, true])
  t.test(`the backup disk carries on after ${isAllLost ? 'total' : 'slight'} damage`, async (t) => {
    const attic = await withBackup(t);
    const disk = (await home(t)).music;
    await attic.api.act('playlists', { name: 'New' });
    await attic.api.post('storage/disks', { folder: disk, withData: true });
    await caughtUp(attic);
    await attic.peer.stop();
    await (isAllLost ? destroy(await tablesOf(attic.data)) : damageUnusedRow(attic.data));
    t.match(await recover(attic), { code: 0 });
    await fill(attic.music, { '2.flac': song(2) });
    const after = await computer(t, 'attic', attic);
    await hasSongs(after, 2);
    await caughtUp(after);
    t.strictSame(await musicOn(disk), await hashesIn(attic.music));
    const saved = await after.api.post('storage/data', { withData: true });
    t.equal(saved.isOutranked === true, isAllLost, 'the disk only warns if it has a playlist that was lost');
    t.match(await after.run('restore', '--from', disk, '--with-data', '--only-missing'), { code: 0 });
    t.strictSame(await playlistsOn(after), ['Deleted', 'Kept', 'New']);
    const { error, isOutranked } = await after.api.post('storage/data', { withData: true });
    t.strictSame([error, isOutranked], [null, undefined]);
  });

t.test("a private house's earlier backup comes first on its disk until the house has an owner again", async (t) => {
  const attic = await computer(t, 'attic', await stoppedPrivateHouse(t));
  await attic.api.post('storage/disks', { folder: (await home(t)).music, withData: true });
  await caughtUp(attic);
  await attic.peer.stop();
  await destroy(await tablesOf(attic.data));
  await recover(attic);
  const after = await computer(t, 'attic', attic);
  await caughtUp(after);
  t.ok((await after.api.post('storage/data', { withData: true })).isOutranked);
  await chooseAnna(attic);
  t.notOk((await after.api.post('storage/data', { withData: true })).isOutranked);
});

t.test('damaged songs can still be repaired after a recovery, whether or not they had been noticed', async (t) => {
  const folders = await home(t);
  const noticed = await writeSong(folders, 'Canción');
  const unnoticed = await writeSong(folders, 'Rain');
  const good = await hashesIn(folders.music);
  const disk = (await home(t)).music;
  const attic = await computer(t, 'attic', folders);
  await attic.api.post('storage/disks', { folder: disk });
  await caughtUp(attic);
  damage(noticed);
  await attic.run('verify');
  await attic.peer.stop();
  damage(unnoticed);
  await damageUnusedRow(attic.data);
  await requestRecovery(attic.data);
  const after = await computer(t, 'attic', attic);
  await caughtUp(after);
  t.ok((await after.api.get('status')).verification.damaged > 0);
  t.strictSame(await musicOn(disk), good);
  await after.run('verify', '--repair');
  t.has(await hashesIn(attic.music), good);
});

const manifestOf = async ({ data }: Home): Promise<string> =>
  join(data, 'db', (await readFile(join(data, 'db', 'CURRENT'), 'utf8')).trim());

for (const [how, lose] of Object.entries({
  'is deleted': async (attic: Home) => rm(await manifestOf(attic)),
  'has another name': ({ data }: Home) => writeFile(join(data, 'db', 'CURRENT'), 'MANIFEST-999999\n'),
}))
  t.test(`a database whose manifest ${how} is recovered`, async (t) => {
    const attic = await withBackup(t);
    await attic.api.act('playlists', { name: 'New' });
    await attic.peer.stop();
    await lose(attic);

    await t.rejects(computer(t, 'attic', attic), { message: /manifest is missing.*restore --database/ });
    t.match(await recover(attic), { code: 0 });
    t.strictSame(await playlistsOn(await computer(t, 'attic', attic)), ['Deleted', 'Kept', 'New']);
  });

t.test('the app offers the recovery if the manifest is lost while the peer is running', async (t) => {
  const attic = await withBackup(t);
  await attic.api.act('playlists', { name: 'New' });
  await rm(await manifestOf(attic));

  t.match(await attic.api.get('status'), { database: { damaged: true } });
  t.match(await attic.api.post('database/recover', {}), { state: 'restarting' });
  await attic.peer.stop();
  t.strictSame(await playlistsOn(await computer(t, 'attic', attic)), ['Deleted', 'Kept', 'New']);
});
