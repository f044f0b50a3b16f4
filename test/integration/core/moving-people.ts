// Tests which data is copied when a computer joins another household, moves out, or opens its network.
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { openNetwork, storeOf } from '../../../lib/crypto/network-key.ts';
import { type DeviceId, type PlaylistId, randomId, type SongId } from '../../../lib/ids.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import { Settings } from '../../../peer/core/settings/settings.ts';
import type { Peer } from '../../../peer/peer.ts';
import { type NamedProfile, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { HISTORY } from '../../../peer/user-data/history.ts';
import { MARK, MARK_KEYS } from '../../../peer/user-data/mark-records.ts';
import type { NewPlaylist } from '../../../peer/user-data/playlists/playlist.ts';
import type { People } from '../../../peer/user-data/user-data.ts';
import { carryOut } from '../../fixtures/command.ts';
import { lookupServices } from '../../fixtures/lookup/services.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { inTerminal, terminalMissing } from '../../fixtures/clients/terminal.ts';
import { GROUP, home, type Home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.jobs = TESTS_AT_ONCE;

const PASSWORD = 'seven red boats';
const NEW_PASSPHRASE = 'a lantern in the kitchen window';
const PRIVATE = { visibility: 'private' } as const;
const song = (title: string) => ({ artist: '', title, album: '', durationMs: 0 });

class Computer {
  peer!: Peer;
  readonly #t: Test;
  readonly home: Home;

  constructor(t: Test, folders: Home) {
    this.#t = t;
    this.home = folders;
  }

  get network() {
    return this.peer.core.network;
  }

  async start(options: Partial<PeerOptions> = {}): Promise<this> {
    this.peer = await settledPeer(this.#t, this.home, { roles: [], ...options });
    return this;
  }

  post = (path: string, login: string, body?: object) =>
    fetch(`${this.peer.httpUrl}/api/${path}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${login}`, ...(body && { 'content-type': 'application/json' }) },
      body: JSON.stringify(body),
    });
  logIn = async (name: string) =>
    (await this.as(name, (people) => this.peer.core.logins.logIn(people, name, PASSWORD))).token;
  code = async () => (await this.network.show()).code as string;
  run = (args: readonly string[], input = '') =>
    carryOut({ args: ['house', ...args, '--data', this.home.data], input });
  as = <T>(name: string, work: (people: People, who: NamedProfile) => T | Promise<T>): Promise<T> =>
    this.peer.core.people((people) => work(people, people.profiles.named(name)));
  addAccount = (name: string) =>
    this.as(name, ({ accounts }) => accounts.add({ name, rank: 'owner', password: PASSWORD }));
  create = async (owner: string, name: string, more: Partial<NewPlaylist> = {}): Promise<PlaylistId> =>
    (await this.as(owner, ({ playlists }, who) => playlists.create(who, { name, ...more }))).id;
  playlistOf = (name: string) =>
    this.as(name, ({ playlists }, { profile }) => playlists.all(profile)[0]?.id as PlaylistId);
  play = (name: string) => this.as(name, ({ plays }, who) => plays.played(who, randomId<SongId>(), { listenedMs: 1 }));
  clear = (name: string) => this.as(name, ({ plays }, who) => plays.clear(who));
  setPrivate = (name: string, isPrivate = true) =>
    this.as(name, ({ privacy }, who) => privacy.setListeningPrivate(who, isPrivate));
  listening = (name: string) =>
    this.as(name, ({ plays, privacy }, { profile }) => [plays.of(profile).length, privacy.isListeningPrivate(profile)]);
  lists = () =>
    this.peer.core.people(({ playlists }) =>
      playlists
        .all()
        .map(({ owner, name, visibility }) => `${owner}: ${name}${visibility === 'private' ? ' (private)' : ''}`)
        .sort(),
    );

  /** Makes this computer's next writes win over those of other households. */
  async runAhead(): Promise<void> {
    const { clock } = (await this.peer.core.session()).replica;
    clock.catchUp(clock.time + 100_000);
  }

  /** Everything that another computer of the network could read. */
  async shared(): Promise<string> {
    const rows: string[] = [];
    for await (const operations of (await this.peer.core.session()).store.registers(''))
      rows.push(...operations.map(({ key, value }) => `${key} ${Buffer.from(value ?? []).toString('latin1')}`));
    return rows.join('\n');
  }

  async syncsWith(other: Computer): Promise<void> {
    const digests = () =>
      Promise.all([this, other].map(async ({ peer }) => (await peer.core.session()).replica.digest));
    await until('both have the same data', digests, ([a, b]) => a === b);
  }
}

const computer = async (t: Test, options?: Partial<PeerOptions>) => new Computer(t, await home(t)).start(options);

async function household(t: Test, ...names: string[]): Promise<Computer> {
  const one = await computer(t);
  await one.network.close({ newKey: false });
  for (const name of names) await one.addAccount(name);
  return one;
}

async function twoAnnas(t: Test) {
  const ours = await household(t, 'Anna');
  const theirs = await household(t, 'Anna');
  const diary = await ours.create('Anna', 'Diary', { ...PRIVATE, songs: [song('One')] });
  await ours.setPrivate('Anna');
  await ours.play('Anna');
  await theirs.create('Anna', 'Gym');
  return { ours, theirs, diary, code: await theirs.code() };
}

/** Everything private of Mum's has the word "secret" in it, or is a play. */
async function family(t: Test): Promise<Computer> {
  const one = await household(t, 'Mum', 'Ben');
  const list = await one.create('Mum', 'secret', { ...PRIVATE, comment: 'secret', songs: [song('secret')] });
  const deleted = await one.create('Mum', 'old secret', { ...PRIVATE, songs: [song('secret')] });
  await one.as('Mum', async ({ playlists, placements }, who) => {
    await placements.change(who, [{ playlist: list, folder: 'secret' }], playlists);
    for (const picture of ['secret 1', 'secret 2']) await playlists.changeCover(list, Buffer.from(picture));
    await playlists.delete(deleted, who);
  });
  await one.create('Mum', 'smart secret', { rules: { all: [{ field: 'playlist', op: 'is', value: 'secret' }] } });
  await one.create('Mum', 'played in secret', { rules: { all: [{ field: 'plays', op: 'moreThan', value: 0 }] } });
  await one.setPrivate('Mum');
  await one.play('Mum');
  await one.create('Mum', 'Dinner');
  const own = await one.create('Ben', 'Mine', PRIVATE);
  await one.as('Ben', ({ playlists }) => playlists.changeCover(own, Buffer.from('his cover')));
  const keys = [`session/mum/${randomId()}/source`, 'import/mum/1/1', 'kind-of-a-later-version/mum'];
  await (await one.peer.core.session()).replica.write(keys.map((key) => ({ key, value: Buffer.from('secret') })));
  return one;
}
const SECRETS = /secret|play\/mum|password\//;

t.test('a namesake is brought under a new name, the same from every computer', async (t) => {
  const { ours, theirs, code } = await twoAnnas(t);
  const second = await computer(t, { networkKey: await ours.code() });
  await second.syncsWith(ours);
  t.match(await ours.run(['join', code, '--bring']), { code: 0, stdout: /Copied Anna as Anna-2/ });
  t.match(await ours.run(['join', '--bring']), { code: 0, stdout: /^Nothing to copy/ });
  await second.create('Anna', 'Later', PRIVATE);
  await second.network.join(code, { bring: true });
  await theirs.syncsWith(second);
  t.strictSame(await theirs.lists(), ['Anna-2: Diary (private)', 'Anna-2: Later (private)', 'Anna: Gym']);
  t.strictSame(
    [await theirs.listening('Anna'), await theirs.listening('Anna-2')],
    [
      [0, false],
      [1, true],
    ],
  );
  const diary = await theirs.playlistOf('Anna-2');
  t.equal(await theirs.as('Anna', async ({ playlists }) => (await playlists.items(diary))[0]?.addedBy), 'Anna-2');
  t.match(await ours.run(['join', '--bring', '--same', 'Anna']), { code: 2, stderr: /already here as Anna-2/ });
});

t.test('former names and removed accounts are taken too', async (t) => {
  const ours = await household(t, 'Dad', 'Dad-2', 'Jo', 'Sam');
  const theirs = await household(t, 'Joanna', 'Sam');
  const { id } = await theirs.addAccount('Dad');
  await theirs.as('Dad', ({ accounts }) => accounts.remove(id));
  await theirs.as('Joanna', ({ profiles }, who) => profiles.rename(who, 'Jo'));
  await ours.as('Sam', ({ profiles }, who) => profiles.rename(who, 'Samuel'));
  for (const name of ['Dad', 'Dad-2', 'Jo', 'Sam']) await ours.create(name, name);
  t.match(await ours.run(['join', await theirs.code(), '--bring', '--same', 'Dad']), {
    code: 1,
    stderr: /was removed from this house/,
  });
  await ours.network.join(undefined, { bring: true });
  t.strictSame(await ours.lists(), ['Dad-2: Dad-2', 'Dad-3: Dad', 'Jo-2: Jo', 'Samuel: Sam']);
});

t.test("the same person needs the account's password, and keeps the strictest settings", async (t) => {
  const { ours, theirs, code } = await twoAnnas(t);
  await theirs.runAhead();
  await theirs.setPrivate('Anna', false);
  await theirs.play('Anna');
  await ours.clear('Anna');
  await ours.play('Anna');
  // Releases up to 0.3 clear by time.
  const value = HISTORY.encode({ counts: true, clearedAt: Date.now(), rest: [] });
  await (await theirs.peer.core.session()).replica.write([{ key: 'history/anna', value }]);
  await theirs.play('Anna');
  const join = ['join', code, '--bring', '--yes', '--same', 'anna', '--password-stdin'];
  t.match(await ours.run(join, 'not her password\n'), { code: 1, stderr: /nothing was copied/ });
  t.strictSame(await ours.lists(), ['Anna: Gym']);
  t.match(await ours.run(join, `${PASSWORD}\n`), { code: 0 });
  await ours.network.join(undefined, { bring: true });
  await theirs.syncsWith(ours);
  t.strictSame(await theirs.lists(), ['Anna: Diary (private)', 'Anna: Gym']);
  t.strictSame(await theirs.listening('Anna'), [2, true]);
});

t.test('a namesake who was offline gets nothing private later', async (t) => {
  const { ours, theirs, code } = await twoAnnas(t);
  await theirs.peer.stop();
  t.match((await ours.run(['join', code, '--bring'])).stdout, "Names weren't compared");
  t.strictSame(await ours.lists(), ['Anna: Diary (private)']);
  await theirs.start();
  await theirs.syncsWith(ours);
  t.strictSame(await theirs.lists(), ['Anna-2: Diary (private)', 'Anna: Gym']);
  t.strictSame(await theirs.listening('Anna'), [0, false]);
});

for (const isOnline of [true, false]) {
  t.test(`playlists with one id stay apart if the namesake is ${isOnline ? 'online' : 'offline'}`, async (t) => {
    const ours = await household(t, 'Anna');
    const theirs = await household(t, 'Anna');
    const id = randomId<PlaylistId>();
    for (const [name, one] of Object.entries({ ours, theirs })) {
      const changes = await one.as('Anna', ({ playlists }, { profile }) =>
        playlists.recreation(id, { ...PRIVATE, profile, name, createdAt: 1, rest: [], comment: '', cover: '' }, []),
      );
      await (await one.peer.core.session()).replica.write(changes);
    }
    const own = await ours.code();
    const code = await theirs.code();
    if (!isOnline) await theirs.peer.stop();
    await ours.network.join(code, { bring: true });
    if (!isOnline) await theirs.start();
    await theirs.syncsWith(ours);
    t.strictSame(await theirs.lists(), ['Anna-2: ours (private)', 'Anna: theirs (private)']);
    await ours.network.join(own, { bring: true, profile: 'Anna-2' });
    t.strictSame(await ours.lists(), ['Anna: ours (private)'], 'it is not duplicated on the way back');
  });
}

t.test("an account's own login is its consent, and nobody else's is", async (t) => {
  const { ours, theirs, code } = await twoAnnas(t);
  await theirs.addAccount('Fred');
  await ours.network.join(code);
  await ours.syncsWith(theirs);
  const body = { bring: true, same: [{ name: 'Anna' }] };
  t.equal((await ours.post('network/join', ours.peer.core.token, body)).status, 403);
  t.equal((await ours.post('network/join', await ours.logIn('Fred'), body)).status, 403);
  t.strictSame(await ours.lists(), ['Anna: Gym']);
  await ours.post('network/join', await ours.logIn('Anna'), body);
  t.strictSame(await ours.lists(), ['Anna: Diary (private)', 'Anna: Gym']);
});

t.test("the request of release 0.3, which has no body, opens the network with the caller's private data", async (t) => {
  const one = await family(t);
  t.match(await (await one.post('network/open', await one.logIn('Ben'))).json(), { open: true, accountsStayed: 2 });
  t.strictSame(await one.lists(), ['Ben: Mine (private)', 'Mum: Dinner']);
});

t.test('a terminal is asked before anything is exposed or copied', { skip: terminalMissing }, async (t) => {
  const { ours, code } = await twoAnnas(t);
  const answer = (words: string, ...answers: string[]) => inTerminal(t, ours.home.data, `house ${words}`, ...answers);
  await carryOut({ args: ['profile', 'Anna', '--data', ours.home.data], input: '' });
  t.match(await answer('open', ''), /private listening: Anna/, "the laptop may remember its previous owner's name");
  t.match(await answer('open --profile Ben', ''), /private listening: Anna.*nothing was changed/s);
  t.equal(ours.peer.core.open, false);
  await answer('open --profile Ben', 'l');
  t.strictSame(await ours.lists(), []);
  await ours.network.back();
  t.match(await answer(`join ${code} --bring`, 'y', PASSWORD), 'Both houses have these names: Anna');
  t.strictSame(await ours.lists(), ['Anna: Diary (private)', 'Anna: Gym']);
  const withoutAccounts = await household(t);
  t.match(
    await answer(`join ${await withoutAccounts.code()} --bring`, ''),
    /Until people log in to this house.*: Anna.*nothing was copied/s,
  );
  t.strictSame(await ours.lists(), []);
});

t.test('a move names the people whose private data a network without accounts shows', async (t) => {
  const ours = await family(t);
  const theirs = await household(t);
  const own = await ours.code();
  const code = await theirs.code();
  await ours.addAccount('Dad');
  await ours.create('Dad', 'Garage');
  const warning = async (...args: string[]) =>
    /Until people log in to this house.*: (.*)/.exec((await ours.run(['join', ...args, '--bring'])).stdout)?.[1];
  t.equal(await warning(code, '--profile', 'Ben'), 'Ben');
  t.equal(await warning(), 'Ben, Mum');
  t.equal(await warning(own), undefined, 'accounts protect it');
});

t.test('a child moves out with only their own data, and comes home as the same person', async (t) => {
  const parents = await family(t);
  const before = await parents.lists();
  const laptop = await computer(t, { networkKey: await parents.code() });
  await laptop.syncsWith(parents);
  t.match(await laptop.run(['join', NEW_PASSPHRASE, '--bring', '--profile', 'Bne']), { code: 4 });
  t.equal(await laptop.code(), await parents.code());
  const { stdout } = await laptop.run(['join', NEW_PASSPHRASE, '--bring', '--profile', 'Ben', '--json']);
  t.match(JSON.parse(stdout), { came: { playlists: 1, plays: 0, people: 1 } });
  t.notMatch(await laptop.shared(), /secret|mum|Dinner/);
  t.match(await laptop.shared(), 'his cover');
  const { profile } = await laptop.addAccount('Ben');
  const [mine] = await laptop.as('Ben', ({ playlists }) => playlists.all(profile));
  await laptop.as('Ben', ({ playlists }) => playlists.changeDetails(mine?.id as PlaylistId, { visibility: 'visible' }));
  await laptop.create('Ben', 'Away', PRIVATE);
  await laptop.network.join(await parents.code(), { bring: true });
  await parents.syncsWith(laptop);
  t.strictSame(await parents.lists(), ['Ben: Away (private)', ...before]);
});

t.test("opening leaves other people's private data out, and it returns", async (t) => {
  const one = await family(t);
  const before = await one.lists();
  t.match(await one.run(['open', '--profile', 'Ben']), { code: 0, stdout: /Left out .*: Mum\n/ });
  t.strictSame(await one.lists(), ['Ben: Mine (private)', 'Mum: Dinner']);
  t.notMatch(await one.shared(), SECRETS);
  t.match(await one.run(['join', '--bring']), { code: 0 });
  t.notMatch(await one.shared(), SECRETS, 'also with --bring');
  await one.setPrivate('Mum', false);
  await one.network.back();
  t.strictSame([await one.lists(), await one.listening('Mum')], [before, [1, true]]);

  await one.setPrivate('Mum', false);
  t.match(await one.run(['back']), { code: 0 });
  t.notMatch(await one.shared(), /(session|import)\/mum/, 'these may show a private playlist');
  await one.network.close({ newKey: false });
  t.strictSame(await one.lists(), before);
  t.match(JSON.parse((await one.run(['open', '--yes', '--json'])).stdout), { open: true, leftOut: undefined });
  t.strictSame(await one.lists(), before);
});

for (const closer of ['the child', 'a flatmate']) {
  t.test(`left-out data stays out of a shared flat's network that ${closer} makes private`, async (t) => {
    const laptop = await family(t);
    const before = await laptop.lists();
    await laptop.network.open({ self: 'Ben' });
    const flatmate = await computer(t);
    await flatmate.syncsWith(laptop);
    await flatmate.play('Kim');
    await laptop.syncsWith(flatmate);
    const [first, second] = closer === 'the child' ? [laptop, flatmate] : [flatmate, laptop];
    await first.network.close({ newKey: false });
    await second.network.join(await first.code());
    await second.syncsWith(first);
    await laptop.peer.stop();
    await laptop.start();
    t.match((await laptop.run(['show'])).stdout, /private data of: Ben, Mum\n/);
    t.notMatch(await laptop.shared(), SECRETS);
    t.notMatch((await laptop.run(['close', '--restore-private'])).stdout, /private data of/);
    t.strictSame(await laptop.lists(), before);
    t.ok(await laptop.logIn('Mum'));
  });
}

t.test('a laptop carries nothing between its family and a flat that has accounts of its own', async (t) => {
  const laptop = await family(t);
  const before = await laptop.lists();
  const familyCode = await laptop.code();
  await laptop.network.open({ self: 'Ben' });
  const flatmate = await computer(t);
  await flatmate.syncsWith(laptop);
  await flatmate.create('Kim', 'Diary', PRIVATE);
  await laptop.syncsWith(flatmate);
  await laptop.network.close({ newKey: false });
  await laptop.addAccount('Kim');
  await laptop.network.join(familyCode);
  t.strictSame(await laptop.lists(), before);
  await laptop.network.back();
  t.strictSame(await laptop.lists(), ['Ben: Mine (private)', 'Kim: Diary (private)', 'Mum: Dinner']);
});

t.test(
  'after a mistyped passphrase, data and the remembered profile still find their way there and back',
  async (t) => {
    const { ours, code } = await twoAnnas(t);
    const profile = async (...name: string[]) =>
      JSON.parse((await carryOut({ args: ['profile', ...name, '--json', '--data', ours.home.data], input: '' })).stdout)
        .name;
    await profile('Anna');
    await ours.network.join(NEW_PASSPHRASE);
    await ours.run(['join', code, '--bring', '--profile', 'Anna']);
    t.strictSame([await profile(), await ours.lists()], ['Anna-2', ['Anna-2: Diary (private)', 'Anna: Gym']]);
    await ours.run(['back']);
    t.strictSame([await profile(), await ours.lists()], ['Anna', ['Anna: Diary (private)']]);
    await ours.run(['back']);
    t.equal(await profile(), 'Anna-2');
  },
);

t.test('a backup from before a move finds people and playlists under their new ids', async (t) => {
  const one = await household(t, 'Anna');
  await one.create('Anna', 'Diary', { ...PRIVATE, songs: [song('One')] });
  await one.setPrivate('Ben');
  await one.play('Ben');
  const file = join(one.home.data, 'before.jsonl.gz');
  const command = (...args: string[]) => carryOut({ args: [...args, '--data', one.home.data], input: '' });
  await command('backup', file);
  await one.network.join(NEW_PASSPHRASE, { bring: true });
  await one.addAccount('Anna');
  t.has(await command('restore', '--backup', file), { code: 0 });
  t.strictSame(await one.lists(), ['Anna: Diary (private)']);
  t.strictSame(await one.as('Ben', ({ profiles }) => profiles.all().map(({ name }) => name)), ['Anna', 'Ben']);
  t.strictSame(await one.listening('Ben'), [1, true]);
});

/** Our Anna has moved into a household with another Anna. The backup is from before that. */
async function movedIn(t: Test, before?: (ours: Computer, id: PlaylistId) => Promise<unknown>) {
  const ours = await household(t, 'Anna');
  const theirs = await household(t, 'Anna');
  const id = await ours.create('Anna', 'Dancing', { songs: [song('One')] });
  await before?.(ours, id);
  const file = join(ours.home.data, 'before.jsonl.gz');
  await carryOut({ args: ['backup', file, '--data', ours.home.data], input: '' });
  await ours.network.join(await theirs.code(), { bring: true });
  await theirs.syncsWith(ours);
  const moved = await ours.playlistOf('Anna-2');
  const restore = () => carryOut({ args: ['restore', '--backup', file, '--data', ours.home.data], input: '' });
  return { ours, theirs, id, moved, file, restore };
}

t.test("a playlist stays with its owner when a namesake's restored copy of it arrives later", async (t) => {
  const { theirs, id } = await movedIn(t);
  await theirs.runAhead();
  const changes = await theirs.as('Anna', ({ playlists }, { profile }) =>
    playlists.recreation(id, { ...PRIVATE, profile, name: 'Copy', createdAt: 1, rest: [], comment: '', cover: '' }, []),
  );
  await (await theirs.peer.core.session()).replica.write(changes);
  t.strictSame(await theirs.lists(), ['Anna-2: Dancing', 'Anna: Copy (private)']);
});

t.test('a backup from before a move finds a playlist that was renamed and made private since', async (t) => {
  const { ours, theirs, moved, file, restore } = await movedIn(t);
  await ours.as('Anna-2', ({ playlists }) => playlists.rename(moved, 'Waltzes'));
  await ours.as('Anna-2', ({ playlists }) => playlists.changeDetails(moved, PRIVATE));
  t.has(await restore(), { code: 0 });
  t.strictSame(await ours.lists(), ['Anna-2: Waltzes (private)']);
  await theirs.syncsWith(ours);
  await theirs.network.open({ exposeOthers: true });
  const client = await Client.local(theirs.home.data);
  const { question } = await client.upload('POST /api/backup/upload', { query: { ask: true } }, createReadStream(file));
  t.equal(question, 'exposed', 'an open network asks first');
});

t.test('a backup from before a move finds a playlist that had been deleted and restored', async (t) => {
  const { ours, moved, restore } = await movedIn(t, (one, id) =>
    one.as('Anna', async ({ playlists }, who) => {
      await playlists.delete(id, who);
      await playlists.restore(id);
    }),
  );
  await ours.as('Anna-2', ({ playlists }) => playlists.rename(moved, 'Waltzes'));
  t.has(await restore(), { code: 0 });
  t.strictSame(await ours.lists(), ['Anna-2: Waltzes']);
});

/** Our Anna has a playlist, a like, a play and a backup. Their household has another Anna. */
async function withBackup(t: Test, { hasAccounts }: { readonly hasAccounts: boolean }) {
  const names = hasAccounts ? ['Anna'] : [];
  const ours = await household(t, ...names);
  const theirs = await household(t, ...names);
  const id = await ours.create('Anna', 'Dancing', { ...(hasAccounts && PRIVATE), songs: [song('One')] });
  const like = { key: MARK_KEYS.star.of({ profile: profileNamed('Anna').profile, what: 'song', id: randomId() }) };
  await (await ours.peer.core.session()).replica.write([{ ...like, value: MARK.encode({ number: 1, rest: [] }) }]);
  await ours.play('Anna');
  await theirs.create('Anna', 'Gym');
  const file = join(ours.home.data, 'anna.jsonl.gz');
  await carryOut({ args: ['backup', file, '--profile', 'Anna', '--data', ours.home.data], input: '' });
  return { ours, theirs, id, file, code: await theirs.code() };
}

/** Everyone's name, the length of each of their playlists, and their numbers of likes and plays. */
const everyoneOn = ({ peer }: Computer) =>
  peer.core.people(({ profiles, playlists, stars, plays }) =>
    profiles.all().map(({ profile, name }) => {
      const lengths = playlists.all(profile).map(({ id }) => playlists.storedItems(id).length);
      return [name, lengths, stars.of(profile).length, plays.of(profile).map(({ times }) => times)];
    }),
  );
const oneEach = (name: string) => [
  ['Anna', [0], 0, []],
  [name, [1], 1, [1]],
];

t.test('restoring a backup and then moving in gives one person, despite renames', async (t) => {
  const { ours, theirs, id, file, code } = await withBackup(t, { hasAccounts: false });
  await theirs.peer.core.backups.merge(file, { profile: 'Annie' });
  await theirs.as('Annie', ({ profiles }, who) => profiles.rename(who, 'Nan'));
  await ours.as('Anna', ({ playlists }) => playlists.rename(id, 'Waltzes'));
  const own = await ours.code();
  t.match((await ours.run(['join', code, '--bring'])).stdout, 'Copied Anna as Nan,');
  await theirs.syncsWith(ours);
  t.strictSame(await everyoneOn(theirs), oneEach('Nan'));
  await theirs.peer.core.backups.merge(file);
  t.strictSame(await everyoneOn(theirs), oneEach('Nan'), 'another restore adds nothing');
  const copy = await ours.playlistOf('Nan');
  await ours.as('Nan', ({ playlists }) => playlists.rename(copy, 'Tangos'));
  await ours.network.join(own, { bring: true, profile: 'Nan' });
  t.strictSame(await everyoneOn(ours), [['Anna', [1], 1, [1]]], 'nor does the way back');
});

t.test('a move keeps the songs of a playlist and of its restored copy, if either was once deleted', async (t) => {
  const { ours, theirs, id, file, code } = await withBackup(t, { hasAccounts: false });
  await theirs.peer.core.backups.merge(file, { profile: 'Annie' });
  const putBack = (one: Computer, name: string, playlist: typeof id) =>
    one.as(name, async ({ playlists }, who) => {
      await playlists.delete(playlist, who);
      return (await playlists.restore(playlist)).id;
    });
  const copy = await putBack(theirs, 'Annie', await theirs.playlistOf('Annie'));
  await theirs.as('Annie', ({ playlists }, who) => playlists.add(copy, { songs: [song('Two')], by: who }));
  const original = await putBack(ours, 'Anna', await putBack(ours, 'Anna', id));
  await ours.as('Anna', ({ playlists }, who) => playlists.add(original, { songs: [song('Three')], by: who }));
  await ours.network.join(code, { bring: true });
  await theirs.syncsWith(ours);
  t.strictSame((await everyoneOn(theirs))[1], ['Annie', [3], 1, [1]]);
  t.strictSame(await theirs.peer.core.people(({ playlists }) => playlists.recentlyDeleted()), []);
});

t.test('a restored profile with an account must be named, and needs its password', async (t) => {
  const { ours, theirs, file, code } = await withBackup(t, { hasAccounts: true });
  await theirs.addAccount('Annie');
  await theirs.peer.core.backups.merge(file, { profile: 'Annie' });
  await ours.as('Anna', ({ profiles }, who) => profiles.rename(who, 'Hanna'));
  const same = ['--bring', '--yes', '--same', 'Annie', '--password-stdin'];
  t.match(await ours.run(['join', code, ...same], 'not her password\n'), { code: 1, stderr: /nothing was copied/ });
  t.has(await ours.run(['join', ...same], `${PASSWORD}\n`), { code: 0 });
  await ours.network.join(undefined, { bring: true });
  await theirs.syncsWith(ours);
  t.strictSame(await everyoneOn(theirs), oneEach('Annie'));
});

t.test("someone who restores another person's backup doesn't take her namesake's place", async (t) => {
  const { ours, theirs, file, code } = await withBackup(t, { hasAccounts: true });
  await theirs.peer.core.backups.merge(file, { profile: 'Ben' });
  await ours.create('Anna', 'Later', PRIVATE);
  const args = ['join', code, '--bring', '--yes', '--same', 'Anna', '--password-stdin'];
  t.has(await ours.run(args, `${PASSWORD}\n`), { code: 0 });
  t.strictSame(await ours.lists(), [
    'Anna: Dancing (private)',
    'Anna: Gym',
    'Anna: Later (private)',
    'Ben: Dancing (private)',
  ]);
});

t.test('moving in and then restoring a backup gives one person, despite renames', async (t) => {
  const { ours, theirs, file, code } = await withBackup(t, { hasAccounts: false });
  await ours.network.join(code, { bring: true });
  await theirs.syncsWith(ours);
  await theirs.as('Anna-2', ({ profiles }, who) => profiles.rename(who, 'Annie'));
  await theirs.peer.core.backups.merge(file);
  t.strictSame(await everyoneOn(theirs), oneEach('Annie'));
});

t.test('release 0.10 passes on whose backup was restored, and opens it', { skip: releasedMissing() }, async (t) => {
  const { ours, theirs, file, code } = await withBackup(t, { hasAccounts: false });
  await theirs.peer.core.backups.merge(file, { profile: 'Annie' });
  const { music, data } = await home(t);
  const group = `${GROUP.host}:${GROUP.port}`;
  const args = [music, '--data', data, '--network', networkOf(t), '--group', group];
  const { http } = await startProgram(t, releasedProgram(TENTH), args);
  const authorization = `Bearer ${(await readFile(join(data, 'token'), 'utf8')).trim()}`;
  const older = async (path: string, body?: object): Promise<any> => {
    const headers = { authorization, 'content-type': 'application/json' };
    const request = { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) };
    return (await fetch(`${http}/api/${path}`, request)).json();
  };
  await older('network/join', { code });
  const annies = () => older('playlists?profile=Annie');
  await until('the backup arrives', annies, ({ length }) => length === 1);
  await theirs.peer.stop();
  await ours.network.join(code);
  await until('they have synced', ours.lists, ({ length }) => length === 2);
  await ours.network.join(undefined, { bring: true });
  t.strictSame(await everyoneOn(ours), oneEach('Annie'));
  const { added } = await older('backup/restore', { file: await readFile(file, 'base64') });
  t.ok(added, 'it accepts the backup');
});

t.test('private data stays out of an open network even before there are accounts', async (t) => {
  const one = await household(t);
  await one.create('Mum', 'secret', PRIVATE);
  t.match(await one.network.open(), { leftOut: ['Mum'] });
  t.notMatch(await one.shared(), SECRETS);
});

t.test('a move that a kill interrupted exposes nothing, whichever network the next start names', async (t) => {
  for (const copy of [false, true]) {
    const one = await family(t);
    const { network } = await one.peer.core.session();
    await one.peer.stop();
    const settings = await Settings.open(one.home.data);
    const open = openNetwork(networkOf(t));
    await settings.saveNetwork(open);
    await settings.addMoves([{ from: storeOf(network), to: storeOf(open), copy }]);
    await one.start({ network: `${networkOf(t)}b` });
    await one.peer.stop();
    await one.start();
    t.strictSame(await one.lists(), ['Mum: Dinner']);
    t.notMatch(await one.shared(), SECRETS);
    await one.peer.stop();
  }
});

t.test('merging open networks lists equal names, and neither side overrides the other', async (t) => {
  const theirs = await computer(t);
  await theirs.create('Anna', 'Gym');
  await theirs.setPrivate('Anna');
  await theirs.play('Anna');
  await theirs.peer.stop();
  const ours = await computer(t);
  await ours.create('Ben', 'Road');
  await ours.runAhead();
  await ours.setPrivate('Anna', false);
  await ours.play('Anna');
  await ours.clear('Anna');
  await theirs.start();
  const { value } = await until(
    'they meet',
    () => ours.network.show(),
    ({ apart }) => apart.length > 0,
  );
  t.match(await ours.run(['join', value.apart[0]?.id ?? '']), {
    code: 0,
    stderr: /these names: Anna\n/,
    stdout: /^Merged/,
  });
  await theirs.syncsWith(ours);
  // This takes its turn after any clearing that the merge has set off.
  await theirs.as('Anna', ({ plays }, who) => plays.setCounts(who, true));
  t.strictSame(
    [await theirs.lists(), await theirs.listening('Anna')],
    [
      ['Anna: Gym', 'Ben: Road'],
      [1, true],
    ],
  );
});

t.test('a queue and a radio follow their playlist to its new id', async (t) => {
  const { ours, diary, code } = await twoAnnas(t);
  await ours.setPrivate('Anna', false);
  const sourcesOf = (id: PlaylistId) => [
    { name: 'Diary', href: `/playlists/${id}`, isShuffled: false },
    {
      name: 'Diary',
      href: `/radio/pl-${id}`,
      isShuffled: false,
      radio: { from: [`pl-${id}`], far: 50, skipped: [], since: 1, isStale: false },
    },
  ];
  const devices = [randomId<DeviceId>(), randomId<DeviceId>()];
  const state = {
    entries: [{ id: 1, song: randomId<SongId>(), isAdded: false }],
    index: 0,
    positionMs: 0,
    playing: false,
  };
  await ours.as('Anna', ({ queues }, who) =>
    queues.change(() =>
      sourcesOf(diary).map((source, i) => ({ who, device: devices[i] as DeviceId, queue: { ...state, source } })),
    ),
  );
  await ours.network.join(code, { bring: true });
  const moved = await ours.playlistOf('Anna-2');
  const sources = await ours.as('Anna-2', ({ queues }, { profile }) =>
    devices.map((device) => queues.of(profile).get(device)?.source),
  );
  t.not(moved, diary);
  t.match(sources, sourcesOf(moved));
});

t.test("a person's folders move with her playlists, and not to her namesake", async (t) => {
  const { ours, diary, code } = await twoAnnas(t);
  await ours.as('Anna', ({ placements, playlists }, who) =>
    placements.change(who, [{ playlist: diary, folder: 'Mine' }], playlists),
  );
  await ours.as('Anna', ({ wishlist }, who) => wishlist.setDismissed(who, new Set(['a'.repeat(32)]), true));
  const services = await lookupServices();
  t.teardown(services.close);
  Object.assign(process.env, services.env);
  await ours.as('Anna', ({ lookup }) => Promise.all([lookup.setOn(true), lookup.rejectCover('al-1')]));
  await ours.run(['join', code, '--bring']);
  const filed = (name: string) =>
    ours.as(name, ({ placements, playlists }, { profile }) =>
      [...placements.of(profile, playlists)].map(
        ([id, { folder }]) => `${folder}/${playlists.find(id as PlaylistId)?.name}`,
      ),
    );
  t.strictSame([await filed('Anna'), await filed('Anna-2')], [[], ['Mine/Diary']]);
  const dismissed = (name: string) => ours.as(name, ({ wishlist }, { profile }) => wishlist.dismissedBy(profile).size);
  t.strictSame([await dismissed('Anna'), await dismissed('Anna-2')], [0, 1], 'so do the albums that she does not want');
  const lookups = await ours.as('Anna', ({ lookup }) => [lookup.isOn(), ...lookup.rejectedCovers()]);
  t.strictSame(lookups, [false, 'al-1'], 'rejected covers move too, but the lookup switch does not');
});
