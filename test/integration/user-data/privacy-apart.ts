// Privacy settings that two computers change while the other is switched off.
import t from 'tap';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { privateHouse } from '../../fixtures/private-house.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';

const ANNA = profileNamed('Anna');
const BEN = profileNamed('Ben');
const PRIVATE = ['anna private true', 'ben collaborative false'];

const settingsOn = ({ peer }: Computer) =>
  peer.core.people(({ playlists, privacy }) =>
    playlists.all().map(({ profile, visibility }) => `${profile} ${visibility} ${privacy.isListeningPrivate(profile)}`),
  );

const choose = ({ peer }: Computer, visibility: 'private' | 'visible') =>
  peer.core.people(async ({ playlists, privacy }) => {
    for (const { id } of playlists.all(ANNA.profile)) await playlists.changeDetails(id, { visibility });
    await privacy.setListeningPrivate(ANNA, visibility === 'private');
  });

t.test('a restriction beats a busier computer, moves to another household, and can be lifted there', async (t) => {
  let busy = await computer(t, 'busy');
  let quiet = await computer(t, 'quiet');
  const create = (who: typeof ANNA) => busy.peer.core.people(({ playlists }) => playlists.create(who, { name: 'Mix' }));
  await create(ANNA);
  await create(BEN);
  await eventually(async () => (await settingsOn(quiet)).length, 2);
  await quiet.peer.stop();
  for (let i = 0; i < 20; i++) await choose(busy, 'visible');
  await busy.peer.stop();
  quiet = await computer(t, 'quiet', quiet);
  await choose(quiet, 'private');
  busy = await computer(t, 'busy', busy);
  t.same(...(await eventually(() => settingsOn(busy), PRIVATE)));
  t.strictSame(await settingsOn(quiet), PRIVATE);

  await quiet.peer.stop();
  await busy.peer.core.network.close({ newKey: false, others: [] });
  const partner = await privateHouse(t, { Nora: 'owner' });
  const code = (await partner.core.network.show()).code as string;
  t.match(await busy.run('house', 'join', code, '--bring', '--yes'), { code: 0 });
  t.strictSame(await settingsOn(busy), PRIVATE);
  await choose(busy, 'visible');
  t.strictSame(await settingsOn(busy), ['anna visible false', PRIVATE[1]]);
});
