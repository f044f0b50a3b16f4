// A person's limit to some libraries, and the names of libraries that have to be set again.
import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { BOOKS, libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { keepStrictest, privacySettingsIn } from '../../../peer/core/networks/people/strictest.ts';
import type { Replica } from '../../../peer/replication/replica.ts';
import type { Change } from '../../../peer/replication/transaction.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { backupOf, computer, linesOf, restore } from '../../fixtures/backups/backups.ts';
import { HERE, type PeopleInMemory, peopleInMemory } from '../../fixtures/parts/people.ts';

const ben = profileNamed('Ben');
const THERE = 'b'.repeat(32) as PeerId;

const other = (): PeopleInMemory => peopleInMemory({ self: THERE, knowsSong: () => true, onError: t.error });

async function limitOn({ people }: PeopleInMemory): Promise<readonly string[] | undefined> {
  await people.settled();
  return people.privacy.libraryLimitOf(ben.profile);
}

async function missingOn({ people }: PeopleInMemory): Promise<string[]> {
  await people.settled();
  return people.libraryNames.missing();
}

t.test('ids ignore case and accents, and never change', async (t) => {
  t.strictSame(['Music', 'MÚSICA', 'books', 'Libros'].map(libraryIdOf), [MUSIC, MUSIC, BOOKS, BOOKS]);
  t.equal(libraryIdOf(' NIÑOS '), libraryIdOf('ninos'));
  t.equal(libraryIdOf('Kids'), 1_310_907_266);
});

t.test('a limit outlasts changes to other settings, and a concurrent lifting', async (t) => {
  const here = computer(t);
  const there = other();
  await here.people.privacy.limitToLibraries(ben, ['Kids', 'Books']);
  await there.people.privacy.setListeningPrivate(ben, true);
  await there.people.privacy.set(ben, 'explicit-locked', false);
  await there.people.privacy.limitToLibraries(ben, undefined);
  here.receive(there.store.all());
  t.strictSame(await limitOn(here), ['Kids', 'Books']);
  t.strictSame(here.people.privacy.librariesOf(ben.profile), [libraryIdOf('Kids'), BOOKS]);

  await here.people.privacy.limitToLibraries(ben, undefined);
  t.equal(await limitOn(here), undefined);
});

t.test('a limit keeps its names when it meets a network in which it was lifted later', async (t) => {
  const limited = computer(t);
  const lifted = computer(t);
  await limited.people.privacy.limitToLibraries(ben, ['Kids']);
  for (const names of [['Music'], ['Books'], undefined]) await lifted.people.privacy.limitToLibraries(ben, names);

  const write = async (changes: readonly Change[]) => {
    for (const { key, value } of changes) lifted.says(HERE, key, value);
  };
  const replica = { self: HERE, clock: { catchUp: () => undefined }, write } as unknown as Replica;
  await keepStrictest(replica, await privacySettingsIn(limited.store), await privacySettingsIn(lifted.store));
  t.strictSame(await limitOn(lifted), ['Kids']);
});

t.test('a backup sets a limit, and never lifts or changes one', async (t) => {
  const old = computer(t);
  await old.people.privacy.limitToLibraries(ben, undefined);
  const without = await backupOf(old);
  await old.people.privacy.limitToLibraries(ben, ['Kids', 'Music']);
  const wide = await backupOf(old);
  await old.people.privacy.limitToLibraries(ben, ['Kids']);
  await old.people.profiles.rename(ben, 'Benny');

  const fresh = computer(t);
  t.equal((await restore(fresh, await backupOf(old))).added.settings, 1);
  await restore(fresh, without);
  t.equal((await restore(fresh, wide)).skipped?.changedSince, 1);
  t.strictSame(await limitOn(fresh), ['Kids']);
  t.equal(fresh.people.profiles.nameOf(ben.profile), 'Benny');

  const another = computer(t);
  await restore(another, await backupOf(old, ben), { profile: 'Bea' });
  await another.people.settled();
  t.strictSame(another.people.privacy.libraryLimitOf(profileNamed('Bea').profile), ['Kids']);
});

t.test('a restore names the libraries until they are set or dismissed', async (t) => {
  const old = computer(t);
  await old.people.libraryNames.setOwn(['Kids', 'Christmas', 'Demos']);
  t.strictSame(await missingOn(old), []);
  const backup = await backupOf(old);

  const fresh = computer(t);
  await restore(fresh, backup);
  t.strictSame(await missingOn(fresh), ['Christmas', 'Demos', 'Kids']);
  await fresh.people.libraryNames.setOwn([]);
  t.equal(linesOf(await backupOf(fresh)).filter(({ type }) => type === 'library').length, 3, 'and backs them up');

  await fresh.people.libraryNames.setOwn(['KIDS']);
  t.strictSame(await missingOn(fresh), ['Christmas', 'Demos']);
  await fresh.people.libraryNames.dismissMissing();
  await restore(fresh, backup);
  t.strictSame(await missingOn(fresh), []);
  t.strictSame(fresh.people.libraryNames.all(), ['KIDS']);
});

t.test('a library that was removed is never named', async (t) => {
  const here = computer(t);
  await here.people.libraryNames.setOwn(['Kids']);
  const earlier = await backupOf(here);
  await here.people.libraryNames.setOwn([]);
  await restore(here, earlier);
  t.strictSame(await missingOn(here), []);

  const fresh = computer(t);
  await restore(fresh, await backupOf(here));
  t.strictSame(await missingOn(fresh), []);
});

t.test("another computer's library is only missing once that computer is forgotten", async (t) => {
  const forgotten: PeerId[] = [];
  const here = peopleInMemory({ knowsSong: () => true, onError: t.error, forgottenComputers: () => forgotten });
  const there = other();
  await there.people.libraryNames.setOwn(['Kids']);
  here.receive(there.store.all());
  await restore(here, await backupOf(there));
  t.strictSame(await missingOn(here), []);
  forgotten.push(THERE);
  t.strictSame(await missingOn(here), ['Kids']);
});
