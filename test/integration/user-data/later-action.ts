// The later action wins beside a real computer of 0.10, and after a person's data has moved.
import t from 'tap';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { TENTH, releasedMissing } from '../../fixtures/released.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

const MUSIC = { '1.flac': song(1) };
const profile = 'Anna';
const LIKED = { starred: true, rating: 5, hidden: false };
const DISLIKED = { starred: false, rating: 2, hidden: true };

const songOn = async (api: Listener): Promise<string> => (await api.get('search')).songs[0].id;

async function mark(api: Listener, { starred, rating, hidden }: typeof LIKED): Promise<void> {
  const id = await songOn(api);
  await api.post('stars', { profile, songs: [id], starred });
  await api.post('ratings', { profile, song: id, rating });
  await api.post('hidden', { profile, songs: [id], hidden });
}

const marksOn = async (api: Listener): Promise<typeof LIKED> => ({
  starred: (await api.get('stars?profile=Anna')).total === 1,
  rating: (await api.get('ratings?profile=Anna')).ratings[0]?.rating,
  hidden: (await api.get('hidden?profile=Anna')).songs.length === 1,
});

t.test('marks converge beside a computer of 0.10', { skip: releasedMissing() }, async (t) => {
  const show = async (marks: typeof LIKED, ...computers: { api: Listener }[]): Promise<void> => {
    for (const { api } of computers) t.strictSame(...(await eventually(() => marksOn(api), marks)));
  };
  let busy = await withMusic(t, 'busy', MUSIC);
  await mark(busy.api, LIKED);
  let quiet = await withMusic(t, 'quiet', MUSIC);
  await show(LIKED, quiet);
  await quiet.peer.stop();
  for (let i = 0; i < 10; i++) await mark(busy.api, LIKED);
  await busy.peer.stop();
  quiet = await computer(t, 'quiet', quiet);
  await mark(quiet.api, DISLIKED);
  const old = await releasedComputer(t, TENTH, MUSIC);
  await show(DISLIKED, old);

  busy = await computer(t, 'busy', busy);
  // Once this has arrived, so have the busy computer's earlier marks.
  await busy.api.post('playlists', { profile, name: 'Back' });
  t.equal(...(await eventually(async () => (await old.api.get('playlists')).length, 1)));
  await show(DISLIKED, busy, quiet, old);
  await mark(old.api, LIKED);
  await show(LIKED, busy, quiet, old);
  await mark(quiet.api, DISLIKED);
  await show(DISLIKED, busy, quiet, old);

  await old.stop();
  const updated = await computer(t, 'updated', old);
  await show(DISLIKED, updated);
  const { events } = await updated.api.get('log?last=100');
  const keys = events.map(({ key }: { key: string }) => key).join('\n');
  t.match(keys, /^star\//m);
  t.notMatch(keys, /\/at$/m, 'the times are not in its event log');
});

t.test('an unlike still beats an older report after a rename, a new key and a move', async (t) => {
  const { api } = await withMusic(t, 'laptop', MUSIC);
  const report = { profile: 'Mum', songs: [await songOn(api)], starred: true, at: Date.now() - 60_000 };
  const likesAfter = async (body: object): Promise<number> => {
    await eventually(async () => (await api.get('search')).songs.length, 1);
    await api.post('stars', body);
    return (await api.get('stars?profile=Mum')).total;
  };
  await mark(api, DISLIKED);
  await api.post('profiles/rename', { from: profile, to: 'Mum' });
  t.equal(await likesAfter(report), 0);
  await api.post('network/close', {});
  t.equal(await likesAfter(report), 0);
  await api.post('network/join', { code: codeOf(closeNetwork(networkOf(t))), bring: true, profile: 'Mum' });
  t.equal(await likesAfter(report), 0);
  t.equal(await likesAfter({ ...report, at: Date.now() }), 1);
});
