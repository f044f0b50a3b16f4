// Tests what the fingerprints in a backup decide in a later move or restore, also if they are forged or borrowed.
import t, { type Test } from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { PROFILE_FINGERPRINTS_MAX } from '../../../lib/limits.ts';
import { planArrivals } from '../../../peer/core/networks/people/arrivals.ts';
import { namesakesAmong } from '../../../peer/core/networks/people/choices.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { backupOf, heron, linesOf, restore, thing } from '../../fixtures/backups/backups.ts';
import { type PeopleInMemory, peopleInMemory } from '../../fixtures/parts/people.ts';

const anna = profileNamed('Anna');
let homes = 0;

/** A home whose people each like a song. Homes need different ids, or namesakes would have one fingerprint. */
async function homeOf(t: Test, ...names: string[]): Promise<PeopleInMemory> {
  const self = contentId<PeerId>(`home ${(homes += 1)}`);
  const home = peopleInMemory({ self, knowsSong: () => true, onError: (error) => t.error(error) });
  for (const name of names) await home.people.stars.star(profileNamed(name), [thing(heron)]);
  return home;
}

const addAccount = ({ people }: PeopleInMemory, name: string) =>
  people.accounts.add({ name, rank: 'member', password: 'a long enough password' });
const makePrivate = ({ people }: PeopleInMemory, name: string) =>
  people.privacy.setListeningPrivate(profileNamed(name), true);

/** Plans a move without confirmations. Lists each person's new name, and the people whom the move asks about. */
async function move(source: PeopleInMemory, target: PeopleInMemory): Promise<string[]> {
  const arrivals = await planArrivals({ source, target }, { namesKnown: true });
  for (const { key, value } of arrivals.flatMap(({ introduction }) => introduction ?? []))
    target.says(contentId<PeerId>('mover'), key, value);
  await target.people.settled();
  return arrivals.map((one) =>
    [one.to.name, ...namesakesAmong([one], target.people).map(({ namesake }) => `${namesake}?`)].join(' '),
  );
}

async function edited(backup: Promise<Buffer>, change: object): Promise<Buffer> {
  const lines = linesOf(await backup).map((line) => (line.type === 'profile' ? { ...line, ...change } : line));
  return Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
}

/** Ben's own backup with the identity of someone else. */
async function forged(t: Test, victim: PeopleInMemory): Promise<Buffer> {
  const { identity } = linesOf(await backupOf(victim, anna))[1];
  return edited(backupOf(await homeOf(t, 'Ben'), profileNamed('Ben')), { identity });
}

t.test('a move only follows a backup by itself if no account or private data is at stake', async (t) => {
  type Change = (ours: PeopleInMemory, theirs: PeopleInMemory) => Promise<unknown>;
  const cases: readonly (readonly [string, Change, string])[] = [
    ['nothing', async () => undefined, 'Ben'],
    ['her private data', (ours) => makePrivate(ours, 'Anna'), 'Anna Ben?'],
    ['his private data', (_, theirs) => makePrivate(theirs, 'Ben'), 'Anna Ben?'],
    ['his account', (_, theirs) => addAccount(theirs, 'Ben'), 'Anna Ben?'],
    ['later private data', (ours, theirs) => move(ours, theirs).then(() => makePrivate(ours, 'Anna')), 'Anna Ben?'],
  ];
  for (const [atStake, change, expected] of cases) {
    const ours = await homeOf(t, 'Anna');
    const theirs = await homeOf(t);
    await restore(theirs, await forged(t, ours));
    await change(ours, theirs);
    t.strictSame(await move(ours, theirs), [expected], atStake);
  }
});

t.test("a forged fingerprint doesn't lead into an account, even after another move", async (t) => {
  const victims = await homeOf(t, 'Anna');
  const first = await homeOf(t);
  const second = await homeOf(t, 'Ben');
  await addAccount(victims, 'Anna');
  await restore(first, await forged(t, victims));
  t.strictSame(await move(first, second), ['Ben-2 Ben?']);
  t.strictSame(await move(second, victims), ['Ben', 'Ben-2 Anna?']);
});

t.test("a one-person backup with someone else's fingerprint needs a name", async (t) => {
  const victims = await homeOf(t, 'Anna');
  await addAccount(victims, 'Anna');
  await t.rejects(restore(victims, await forged(t, victims)), { code: 'EXISTS' });

  const ours = await homeOf(t, 'Anna');
  const theirs = await homeOf(t);
  await restore(theirs, await forged(t, ours));
  await makePrivate(ours, 'Anna');
  await t.rejects(restore(theirs, await backupOf(ours, anna)), { code: 'EXISTS' });
  t.strictSame((await restore(theirs, await backupOf(ours))).people, [{ name: 'Anna', profile: 'Anna' }]);
});

t.test('a move asks if the profile existed before the restore, or if the backup went to two', async (t) => {
  for (const [names, expected] of [
    [['Ben'], 'Anna Ben?'],
    [['Annie', 'Nan'], 'Anna Annie? Nan?'],
  ] as const) {
    const ours = await homeOf(t, 'Anna');
    const theirs = await homeOf(t, 'Ben');
    for (const profile of names) await restore(theirs, await backupOf(ours, anna), { profile });
    t.strictSame(await move(ours, theirs), [expected]);
  }
});

t.test('a backup never joins two people of one move', async (t) => {
  const ours = await homeOf(t, 'Anna', 'Tom');
  const theirs = await homeOf(t);
  const created = linesOf(await backupOf(ours)).flatMap((line) => line.identity?.created ?? []);
  await restore(theirs, await edited(backupOf(ours, anna), { identity: { created } }), { profile: 'Ben' });
  t.strictSame(await move(ours, theirs), ['Anna Ben?', 'Tom Ben?']);
});

t.test('a restore finds a moved person who has no playlist, also in an open network', async (t) => {
  const ours = await homeOf(t, 'Anna');
  const theirs = await homeOf(t, 'Anna');
  await makePrivate(ours, 'Anna');
  t.strictSame(await move(ours, theirs), ['Anna-2 Anna?']);
  t.strictSame((await restore(theirs, await backupOf(ours))).people, [{ name: 'Anna', profile: 'Anna-2' }]);
});

t.test('nothing is recorded for one playlist, an old backup, or a person who is here', async (t) => {
  const ours = await homeOf(t, 'Anna');
  const theirs = await homeOf(t);
  await ours.people.playlists.create(anna, { name: 'Marsh' });
  const results = [
    await restore(theirs, await backupOf(ours), { playlist: 'Marsh', profile: 'Ben' }),
    await restore(theirs, await edited(backupOf(ours, anna), { identity: undefined }), { profile: 'Tom' }),
    await restore(ours, await backupOf(ours, anna), { profile: 'Ben' }),
  ];
  t.strictSame(
    results.flatMap(({ keys }) => keys.filter((key) => key.startsWith('privacy/'))),
    [],
  );
});

t.test('fingerprints are checked, and their number is limited', async (t) => {
  const ours = await homeOf(t, 'Anna');
  const theirs = await homeOf(t);
  const withList = (created: unknown) => edited(backupOf(ours), { identity: { created } });
  for (const bad of ['text', ['../x'], [1]])
    await t.rejects(restore(theirs, await withList(bad)), { code: 'BAD_FILE' });
  const { keys } = await restore(theirs, await withList(Array.from({ length: 100 }, (_, i) => contentId(`${i}`))));
  t.equal(keys.filter((key) => key.startsWith('privacy/')).length, PROFILE_FINGERPRINTS_MAX);
});
