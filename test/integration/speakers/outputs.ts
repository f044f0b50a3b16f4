// A peer starts and stops its outputs. These peers use only the loopback interface, where nothing is searched for.
import t from 'tap';
import { findProgram } from '../../../lib/programs.ts';
import { speakerIdOf } from '../../../peer/playback/open-devices.ts';
import { startOutputs } from '../../../peer/speakers/outputs.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const withMpv = { skip: (await findProgram('mpv')) === undefined && 'mpv is not installed' };

await t.test('a peer runs its speaker only when asked, and stops it with itself', withMpv, async (t) => {
  const quiet = await settledPeer(t, await home(t), { speaker: true });
  const peer = await settledPeer(t, await home(t), { speaker: true, runsOutputs: true });
  const { devices } = peer.core.house;
  await until('the speaker is listed', () => devices.all().length > 0, Boolean);
  t.match(devices.all(), [{ id: speakerIdOf(peer.core.id), type: 'speaker', isHere: true }]);
  t.same(quiet.core.house.devices.all(), []);
  await peer.stop();
  t.same(devices.all(), []);
});

await t.test('an output that fails to load is reported, and the others run', async (t) => {
  const events: unknown[] = [];
  const peer = await settledPeer(t, await home(t));
  const working = { start: () => ({ close: async () => void events.push('closed') }) };
  const outputs = startOutputs([() => Promise.reject(new Error('broken')), async () => working], {
    ...peer.speakerHost,
    log: (_event, facts) => void events.push(facts),
  });
  await outputs.close();
  t.equal(events.length, 2);
  t.ok(events.includes('closed'));
  t.match(
    events.find((event) => event !== 'closed'),
    { what: 'speaker', why: 'broken' },
  );
});
