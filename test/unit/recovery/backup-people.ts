// Tests which people a backup includes, and who receives their data in a restore.
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { Backup } from '../../../peer/user-data/base/backup.ts';
import { type Profile, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { encodeLateLike } from '../../../peer/user-data/late-likes.ts';
import { backupOf, computer, heron, linesOf, punt, restore, sluice, thing } from '../../fixtures/backups/backups.ts';
import type { PeopleInMemory } from '../../fixtures/parts/people.ts';

const anna = profileNamed('Anna');
const ben = profileNamed('Benjamin');

/** A home with one person, who likes a song and has had these names. */
async function homeOf(t: Test, song: SongId, first: string, ...later: string[]): Promise<PeopleInMemory> {
  const home = computer(t);
  await home.people.stars.star(profileNamed(first), [thing(song)]);
  for (const name of later) await home.people.profiles.rename(profileNamed(first), name);
  return home;
}

const addAccount = ({ people }: PeopleInMemory, name: string) =>
  people.accounts.add({ name, rank: 'member', password: 'a long enough password' });

/** Each person's likes, by all of their names. */
const likesIn = ({ people: { profiles, stars } }: PeopleInMemory) =>
  Object.fromEntries(
    profiles
      .all()
      .map(({ profile }) => [
        profiles.namesOf(profile).join(' > '),
        [heron, punt, sluice].filter((song) => stars.at(profile, song) !== undefined),
      ]),
  );

t.test("a one-person backup has nobody else's records, names, covers or songs", async (t) => {
  const here = computer(t);
  const { playlists, stars, ratings, hidden, bookmarks, corrections, plays, lateLikes } = here.people;
  for (const [who, song] of [
    [anna, heron],
    [ben, punt],
  ] as const) {
    const { id } = await playlists.create(who, { name: 'Marsh', songs: [song] });
    await playlists.add(id, { songs: [song], by: ben });
    await playlists.changeCover(id, Buffer.from(who.name));
    await stars.star(who, [thing(song)]);
    await ratings.rate(who, thing(song), 4);
    await hidden.hide(who, [thing(song)]);
    await bookmarks.save(who, song, { positionMs: 700 });
    await corrections.correct(who, [song], { year: 1999 });
    await plays.played(who, song, { listenedMs: 60_000 });
    await plays.skipped(who, song, { listenedMs: 1_000 });
    const later = { artist: who.name, title: 'Later', album: '', durationMs: 0 };
    const { key } = lateLikes.slotOf(who.profile, later);
    await here.people.imports.writer.write([{ key, value: encodeLateLike({ song: later, at: 1 }) }]);
  }
  const own = linesOf(await backupOf(here, anna));
  const all = linesOf(await backupOf(here));
  for (const trace of [ben.name, ben.profile, btoa(ben.name), punt, 'Punt'])
    t.strictSame(
      [own, all].map((lines) => JSON.stringify(lines).includes(trace)),
      [false, true],
      trace,
    );
  t.strictSame(
    own.map(({ type }) => type),
    [...new Set(all.map(({ type }) => type))],
    'it has one record of each type',
  );
  t.equal(own.find(({ type }) => type === 'playlist').items.length, 2);
});

t.test('names return on a new installation, and an older backup never undoes a rename', async (t) => {
  const old = await homeOf(t, heron, 'Anna');
  const fresh = computer(t);
  const backups = [await backupOf(old)];
  for (const name of ['Annie', 'Hanna']) {
    await old.people.profiles.rename(anna, name);
    backups.push(await backupOf(old));
  }
  t.match(linesOf(backups[2] as Buffer)[1], { name: 'Anna', laterNames: ['Annie', 'Hanna'] });
  for (const backup of backups.slice(1)) await restore(fresh, backup);
  t.strictSame(likesIn(fresh), { 'Anna > Annie > Hanna': [heron] });
  for (const name of ['Annie', 'Anna', 'Nan']) {
    await fresh.people.profiles.rename(anna, name);
    for (const backup of backups) t.strictSame((await restore(fresh, backup)).keys, []);
  }
});

t.test("a restore neither takes a person's name nor joins two people", async (t) => {
  const long = 'A'.repeat(32);
  for (const [[first, ...later], [own, ...ownLater], expected] of [
    [['Anna'], ['Bea', 'Anna'], { 'Bea > Anna': [punt], 'Anna (backup)': [heron] }],
    [['Anna', 'Annie'], ['Bea', 'Anna'], { 'Bea > Anna': [punt], 'Anna (backup) > Annie': [heron] }],
    [['Anna', 'Annie'], ['Annie'], { Annie: [punt], Anna: [heron] }],
    [['Anna', 'Annie'], ['Bea', 'Annie'], { 'Bea > Annie': [punt], Anna: [heron] }],
    [[long], ['Bea', long], { [`Bea > ${long}`]: [punt], [`${long.slice(9)} (backup)`]: [heron] }],
  ] as const) {
    const there = await homeOf(t, heron, first, ...later);
    const here = await homeOf(t, punt, own, ...ownLater);
    await addAccount(here, ownLater.at(-1) ?? own);
    await there.people.playlists.create(profileNamed(first), { name: 'Marsh' });
    await t.rejects(restore(here, await backupOf(there, profileNamed(first))), { code: 'EXISTS' });
    await restore(here, await backupOf(there));
    t.strictSame(likesIn(here), expected);
    t.strictSame((await restore(here, await backupOf(there))).keys, []);
  }
});

t.test('listening that is kept apart from a private namesake is private too', async (t) => {
  const here = await homeOf(t, punt, 'Benjamin', 'Anna');
  await here.people.privacy.setListeningPrivate(ben, true);
  await restore(here, await backupOf(await homeOf(t, heron, 'Anna')));
  t.ok(here.people.privacy.isListeningPrivate(profileNamed('Anna (backup)').profile));
});

t.test('an empty account that was added again under the current name gets the data, and is named', async (t) => {
  const old = await homeOf(t, heron, 'Anna');
  const fresh = computer(t);
  await old.people.playlists.create(anna, { name: 'Marsh', visibility: 'private' });
  const beforeRename = await backupOf(old);
  await old.people.profiles.rename(anna, 'Annie');
  const backup = await backupOf(old);
  await addAccount(fresh, 'Annie');
  const { question, keys } = await restore(fresh, backup, { ask: true });
  t.strictSame([question, keys], ['accounts', []]);
  t.strictSame((await restore(fresh, backup)).privateAccounts, ['Annie']);
  t.strictSame(likesIn(fresh), { 'Annie > Anna > Annie': [heron] });
  for (const again of [backup, beforeRename]) t.strictSame((await restore(fresh, again)).keys, []);
});

t.test("a one-person backup doesn't go to a namesake's account unless someone says so", async (t) => {
  const there = await homeOf(t, heron, 'Anna');
  const here = await homeOf(t, punt, 'Anna');
  for (const home of [there, here]) await addAccount(home, 'Anna');
  const backup = await backupOf(there, anna);
  t.equal((await restore(there, backup)).hadEverything, true, 'her own account is recognised');
  await t.rejects(restore(here, backup), { code: 'EXISTS', message: /--profile NAME/ });
  t.equal((await restore(here, backup, { ask: true })).question, 'profile');
  await t.rejects(restore(here, backup, { profile: 'The Party' }), { code: 'BAD_USAGE' });
  await t.rejects(restore(here, await backupOf(there), { profile: 'Annie' }), { code: 'BAD_USAGE' });
  await restore(here, backup, { profile: 'Annie' });
  t.strictSame(likesIn(here), { Anna: [punt], Annie: [heron] });
  await restore(here, backup, { profile: 'anna' });
  t.strictSame(likesIn(here), { Anna: [heron, punt], Annie: [heron] });
});

t.test("a playlist that is restored to another profile leaves the first owner's alone", async (t) => {
  const here = computer(t);
  const { playlists } = here.people;
  const { id, items } = await playlists.create(anna, { name: 'Marsh', songs: [heron] });
  const backup = await backupOf(here, anna);
  await playlists.remove(id, items);
  await playlists.changeDetails(id, { visibility: 'private' });
  for (const profile of ['Bea', 'bea']) await restore(here, backup, { profile });
  const contents = await playlists.contents(playlists.all());
  t.strictSame(
    playlists
      .all()
      .map((one) => [one.owner, one.visibility, Array.from(contents.items(one.id), ({ addedBy }) => addedBy)]),
    [
      ['Anna', 'private', []],
      ['Bea', 'private', ['Bea']],
    ],
  );
});

t.test('a restore asks before private data goes to an existing profile, or to an open network', async (t) => {
  const there = computer(t);
  const here = await homeOf(t, punt, 'Anna');
  const open = computer(t);
  await addAccount(there, 'Anna');
  await addAccount(here, 'Nora');
  await there.people.playlists.create(anna, { name: 'Shared' });
  t.equal((await restore(here, await backupOf(there), { ask: true })).question, null);
  await there.people.playlists.create(anna, { name: 'Secret', visibility: 'private' });
  for (const [home, expected] of [
    [here, 'accounts'],
    [open, 'exposed'],
    [there, null],
  ] as const) {
    const { question, keys } = await restore(home, await backupOf(there), { ask: true });
    t.strictSame([question, keys], [expected, []]);
  }
});

// The compiler checks the rest of this file.
type Gift = { type: 'gift'; profile: Profile; to: { person?: Profile }[] };
const register = (backup: Backup<unknown, Gift>): unknown => backup;
const gifts = { parsers: { gift: () => ({}) as Gift }, export: () => [], merger: () => () => [] };
register({ ...gifts, withPeople: (gift: Gift) => gift });
// @ts-expect-error names other people, but can't leave them out
register(gifts);
