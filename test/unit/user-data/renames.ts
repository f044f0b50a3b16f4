// Renames that computers make while they can't reach each other.
import * as fc from 'fast-check';
import t from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { PROFILE_NAMES_MAX } from '../../../lib/limits.ts';
import '../../fixtures/effort.ts';
import { peopleInMemory, type PeopleInMemory } from '../../fixtures/parts/people.ts';

type Computer = PeopleInMemory & { readonly self: PeerId };

function computer(name: string): Computer {
  const self = contentId<PeerId>(name);
  return Object.assign(peopleInMemory({ self, knowsSong: () => true, onError: (error) => t.error(error) }), { self });
}

/** Copies all registers with their stamps, as replication does. */
async function sync(...all: Computer[]) {
  for (const from of all)
    for await (const operations of from.store.registers(''))
      for (const to of all) if (to !== from) to.receive(operations.filter(({ origin }) => origin === from.self));
  for (const { people } of all) await people.settled();
}

async function create({ people }: Computer, name: string) {
  await people.privacy.setListeningPrivate(people.profiles.named(name), true);
  await people.settled();
}

async function rename({ people }: Computer, from: string, to: string) {
  await people.profiles.rename(people.profiles.named(from), to);
  await people.settled();
}

const namesOn = ({ people }: Computer) => people.profiles.all().map(({ name }) => name);

t.test('a name that anyone else has ever had is refused, and an own one can be taken again', async (t) => {
  const here = computer('here');
  for (const name of ['Ana', 'Ben', 'Guest']) await create(here, name);
  await rename(here, 'Ana', 'Anna');
  await rename(here, 'Anna', 'A/n%n 🎸');
  for (const name of ['ana', 'ANNA', 'A/n%n 🎸', 'guest', 'The Party'])
    await t.rejects(rename(here, 'Ben', name), { code: 'EXISTS' }, name);
  await t.rejects(rename(here, 'Ben', ' '), { code: 'BAD_USAGE' });
  await t.rejects(rename(here, 'Guest', 'Cleo'), { code: 'BAD_USAGE' });
  t.strictSame(namesOn(here), ['A/n%n 🎸', 'Ben', 'Guest']);
  for (const name of ['Anna', 'Ana', 'ANA']) {
    await rename(here, 'Anna', name);
    t.strictSame(namesOn(here), [name, 'Ben', 'Guest']);
  }
  for (let i = 0; i < PROFILE_NAMES_MAX; i++) await rename(here, 'Ben', `Ben ${i}`);
  await t.rejects(rename(here, 'Ben', 'Benjamin'), { code: 'TOO_LARGE' });
});

t.test('a rename never gets the data of someone who started under that name at the same time', async (t) => {
  const here = computer('here');
  const there = computer('there');
  await here.people.accounts.add({ name: 'Ana', rank: 'member', password: 'password of Ana' });
  await rename(here, 'Ana', 'Anna');
  await there.people.accounts.add({ name: 'Anna', rank: 'member', password: 'password of Anna' });
  await sync(here, there);
  for (const { people } of [here, there]) {
    t.equal(people.profiles.named('Anna').profile, 'anna');
    t.has(await people.accounts.logIn('Anna', 'password of Ana'), { profile: 'ana', name: 'Ana', wanted: 'Anna' });
    t.has(await people.accounts.logIn('Anna', 'password of Anna'), { profile: 'anna', name: 'Anna' });
  }
});

t.test('a renamed profile gets an account under its current name only', async (t) => {
  const here = computer('here');
  await create(here, 'Ana');
  await rename(here, 'Ana', 'Anna');
  const add = (name: string) => here.people.accounts.add({ name, rank: 'member', password: 'seven red boats' });
  await t.rejects(add('Ana'), { code: 'EXISTS', message: /former name of Anna/ });
  t.has(await add('Anna'), { profile: 'ana', name: 'Anna' });
  await t.rejects(add('Anna'), { code: 'EXISTS' });
  t.strictSame(namesOn(here), ['Anna']);
});

t.test('after any renames on separated computers, all agree, and every name means one person', async (t) => {
  const name = fc.constantFrom('Ann', 'Ben', 'Cat', 'Dov', 'Eli');
  const step = fc.tuple(fc.constantFrom('create', 'rename', 'rename', 'rename', 'sync'), fc.nat(2), name, name);
  const property = fc.property(fc.array(step, { minLength: 6, maxLength: 20 }), async (steps) => {
    const all = ['a', 'b', 'c'].map(computer);
    const created = new Set<string>();
    for (const [action, index, from, to] of steps) {
      const on = all[index]!;
      if (action === 'sync') await sync(...all);
      else if (action === 'create' || !on.people.profiles.isUsed(from)) {
        created.add(on.people.profiles.idOf(from));
        await create(on, from);
      } else await rename(on, from, to).catch((error) => error.code === 'EXISTS' || Promise.reject(error));
    }
    await sync(...all);
    const { profiles } = all[0]!.people;
    return (
      new Set(all.map(({ people }) => JSON.stringify(people.profiles.all()))).size === 1 &&
      profiles.all().length === created.size &&
      profiles.all().every(({ profile }) => profiles.namesOf(profile).every((one) => profiles.idOf(one) === profile))
    );
  });
  await t.resolves(fc.assert(property));
});
