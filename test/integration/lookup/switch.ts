// The lookup switch in a house of two computers, and what a backup keeps of it.
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { Peer } from '../../../peer/peer.ts';
import { commandHouse } from '../../fixtures/houses/command-house.ts';
import { mbid } from '../../fixtures/lookup/releases.ts';
import { lookupServices } from '../../fixtures/lookup/services.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const clientOf = async ({ core }: Peer) => (await core.session()).lookup;
const soon = (what: string, check: () => boolean) => until(what, async () => check(), Boolean);

t.test('one switch controls the house', async (t) => {
  const services = await lookupServices();
  t.teardown(services.close);
  Object.assign(process.env, services.env);
  const { peer, data, run, attempt } = await commandHouse(t);
  const otherHome = await home(t);
  const other = await settledPeer(t, otherHome);
  await until('the computers have met', async () => (await songsOf(other)).length, Boolean);

  t.match((await attempt('house', 'set', 'lookup', 'yes')).stderr, /must be on or off/);
  for (const body of [{}, { copies: 3, lookup: true }])
    t.equal((await new Caller(peer, peer.core.token).ask('POST /api/network/set', { body })).status, 400);
  t.equal((await peer.core.status()).lookup, false);

  t.match(await run('house', 'set', 'lookup', 'on'), /names to LRCLIB/);
  const [first, second] = peer.core.id < other.core.id ? [peer, other] : [other, peer];
  const worker = await clientOf(first);
  const successor = await clientOf(second);
  await soon('one is chosen', () => worker.isBackgroundComputer && successor.isOn && !successor.isBackgroundComputer);
  const path = '/api/get?track_name=a&artist_name=b';
  await Promise.all([worker, successor].map((client) => client.get('lrclib', path, { bytesMax: 1_000 })));
  t.match(services.lrclib.requests, [{ isTooSoon: false }, { isTooSoon: false }]);

  await t.test('a backup restores ids and rejections, but not the switch', async (t) => {
    const song = (await songsOf(peer))[0]?.id as SongId;
    const found = { entity: 'release', mbid: mbid('Tides'), cover: 'c'.repeat(32) } as const;
    await peer.core.people(({ lookup }) =>
      Promise.all([lookup.setFoundCover('al-1', found), lookup.rejectCover('al-2'), lookup.rejectLyrics(song)]),
    );
    const file = join(data, '../backup.jsonl.gz');
    await run('backup', file);
    const fresh = await commandHouse(t);
    await fresh.run('restore', '--backup', file);
    await fresh.peer.core.people(({ lookup }) => {
      t.strictSame([...lookup.foundCovers()], [['al-1', found]]);
      t.strictSame([...lookup.rejectedCovers(), ...lookup.rejectedLyrics()], ['al-2', song]);
      t.equal(lookup.isOn(), false);
    });
  });

  await first.stop();
  await soon('the other computer takes over', () => successor.isBackgroundComputer);
  const restarted = await clientOf(
    await settledPeer(t, first === other ? otherHome : { data, music: join(data, '../music') }),
  );
  await soon('the switch survives a restart', () => restarted.isOn);
  await run('house', 'set', 'lookup', 'off');
  await soon('both have stopped', () => !restarted.isOn && !successor.isOn);
});
