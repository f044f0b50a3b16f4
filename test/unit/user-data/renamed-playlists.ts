// An `in playlist` rule follows the playlist that it means, however that gets another name.
import t, { type Test } from 'tap';
import type { PeerId, PlaylistId } from '../../../lib/ids.ts';
import { type NamedProfile, profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { NewPlaylist } from '../../../peer/user-data/playlists/playlist.ts';
import { sourcesOf } from '../../../peer/user-data/playlists/smart/sources.ts';
import { backupOf, restore } from '../../fixtures/backups/backups.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const [anna, ben, cleo] = ['Anna', 'Ben', 'Cleo'].map(profileNamed) as [NamedProfile, NamedProfile, NamedProfile];
const inPlaylist = (value: string) => ({ field: 'playlist', op: 'is', value });

function computer(t: Test, self?: PeerId) {
  const memory = peopleInMemory({ knowsSong: () => true, onError: (error) => t.error(error), self });
  const { playlists } = memory.people;
  const make = async (who: NamedProfile, name: string, more?: Partial<NewPlaylist>) =>
    (await playlists.create(who, { name, ...more })).id;
  const using = (who: NamedProfile, name: string, title = `From ${name}`) =>
    make(who, title, { rules: { all: [inPlaylist(name)] } });
  const namedBy = async (...smart: PlaylistId[]) => {
    await memory.people.settled();
    return smart.flatMap((id) => sourcesOf(playlists.playlist(playlists.currentId(id)).rules).playlists);
  };
  return { memory, playlists, make, using, namedBy };
}

t.test('a rename rewrites nested rules on every computer, and nothing else in them', async (t) => {
  const { memory, playlists, make } = computer(t);
  const party = await make(anna, 'Party');
  const rulesWith = (value: string) => ({
    all: [{ field: 'album', op: 'is', value: 'Party' }, { any: [{ ...inPlaylist(value), op: 'isNot', later: 1 }] }],
    later: true,
  });
  const smart = await make(ben, 'Quiet', { rules: rulesWith('party') });

  const other = computer(t, 'b'.repeat(32) as PeerId);
  other.memory.receive(memory.store.all());
  await other.playlists.rename(party, 'Fiesta');
  memory.receive(other.memory.store.all());
  await memory.people.settled();
  t.strictSame(playlists.playlist(smart).rules, rulesWith('Fiesta'));
});

t.test("a rule learns nothing of someone else's private playlist", async (t) => {
  const { memory, playlists, make, using, namedBy } = computer(t);
  const secret = await make(anna, 'Secret', { visibility: 'private' });
  const hers = await using(anna, 'Secret');
  const guess = await using(ben, 'Secret');
  await playlists.rename(secret, 'Birthday');
  t.strictSame(await namedBy(hers, guess), ['Birthday', 'Secret']);
  t.notMatch(JSON.stringify(memory.written.at(-1)), guess, 'his playlist is not written at all');
});

t.test('a rule that means another playlist of the same name stays', async (t) => {
  const { playlists, make, using, namedBy } = computer(t);
  const party = await make(anna, 'Party');
  await make(ben, 'Party');
  const smart = [await using(anna, 'Party'), await using(ben, 'Party'), await using(cleo, 'Party')];
  await playlists.rename(party, 'Fiesta');
  t.strictSame(await namedBy(...smart), ['Fiesta', 'Party', 'Party']);
  await playlists.rename(party, 'Party');
  t.strictSame(await namedBy(...smart), ['Party', 'Party', 'Party'], 'Undo returns the rules too');
});

t.test('a rule follows a namesake that moves up', async (t) => {
  for (const leave of ['rename', 'delete'] as const) {
    const { playlists, make, using, namedBy } = computer(t);
    const first = await make(anna, 'Party');
    await make(anna, 'Party', { clientId: 'phone' });
    const smart = await using(anna, 'Party-2');
    await (leave === 'rename' ? playlists.rename(first, 'Fiesta') : playlists.delete(first));
    t.strictSame(await namedBy(smart), ['Party'], leave);
  }
});

t.test('a playlist that returns under another name keeps the rules from before its deletion', async (t) => {
  const { playlists, make, using, namedBy } = computer(t);
  const old = await make(anna, 'Party');
  const earlier = await using(anna, 'Party');
  await playlists.delete(old);
  await make(anna, 'Party');
  const later = await using(anna, 'Party', 'Later');
  const { id } = await playlists.restore(old);
  t.strictSame(await namedBy(earlier, later), ['Party-2', 'Party']);

  await playlists.delete(id);
  await playlists.restore(id);
  t.strictSame(await namedBy(earlier, later), ['Party-2', 'Party'], "it doesn't take its namesake's rules");
});

t.test('a smart playlist in the trash follows renames too', async (t) => {
  const { playlists, make, using, namedBy } = computer(t);
  const party = await make(anna, 'Party');
  const smart = await using(anna, 'Party');
  await playlists.delete(smart);
  await playlists.rename(party, 'Fiesta');
  t.strictSame(playlists.all().length, 1);
  await playlists.restore(smart);
  t.strictSame(await namedBy(smart), ['Fiesta']);
});

t.test('renames at the same time all reach a rule that names them', async (t) => {
  const { playlists, make, namedBy } = computer(t);
  const ids = [await make(anna, 'A'), await make(anna, 'B')];
  const smart = await make(anna, 'Both', { rules: { any: ['A', 'B'].map(inPlaylist) } });
  await Promise.all([...ids, smart].map((id, i) => playlists.rename(id, `New ${i}`)));
  t.strictSame([...(await namedBy(smart)), playlists.playlist(smart).name], ['New 0', 'New 1', 'New 2']);
});

t.test("a backup's rules get the names that its playlists have here", async (t) => {
  const saved = computer(t);
  const party = await saved.make(anna, 'Party');
  const smart = await saved.using(anna, 'Party');
  const backup = await backupOf(saved.memory);

  const rebuilt = computer(t);
  await rebuilt.make(anna, 'party');
  const own = await rebuilt.using(anna, 'party', 'Own');
  await restore(rebuilt.memory, backup);
  t.strictSame(await rebuilt.namedBy(smart, own), ['Party-2', 'party']);

  await saved.playlists.delete(smart);
  await saved.playlists.rename(party, 'Fiesta');
  await restore(saved.memory, backup);
  t.strictSame(await saved.namedBy(smart), ['Fiesta']);
});
