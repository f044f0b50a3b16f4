import t from 'tap';
import { createMembership, modeOf, step } from '../../../discovery/membership.ts';
import { activeForMs, createPace, decidePace, noteHeartbeat, noteReason } from '../../../discovery/pace.ts';
import type { BootId, PeerId } from '../../../lib/ids.ts';
import { type Beat, decodeMessage, encodeMessage } from '../../../lib/protocol/messages.ts';
import { seededRandom } from '../../../lib/random.ts';
import { NO_PULSE } from '../../sim/pulse.ts';

/** A computer that started at 0 and went to rest a minute later. */
function restingPace() {
  const pace = createPace();
  noteReason(pace, 'start', 0);
  decidePace(pace, 60_000);
  return pace;
}

t.test('a computer is active until a minute after its last reason', async (t) => {
  const pace = restingPace();
  t.equal(pace.current, 'resting');
  noteReason(pace, 'edit', 100_000);
  t.same(decidePace(pace, 100_000), { pace: 'active', reason: 'edit' });
  noteReason(pace, 'playing', 130_000);
  t.equal(decidePace(pace, 189_999), undefined);
  t.same(decidePace(pace, 190_000), { pace: 'resting' });
});

t.test('two computers that hear each other late do not keep each other active', async (t) => {
  const paces = [restingPace(), restingPace()] as const;
  noteReason(paces[0], 'edit', 100_000);
  for (let now = 100_000; now < 160_000; now += 300) {
    const said = paces.map((pace) => activeForMs(pace, now));
    noteHeartbeat(paces[0], said[1], now + 300);
    noteHeartbeat(paces[1], said[0], now + 300);
    for (const pace of paces) decidePace(pace, now + 300);
  }
  t.equal(paces[1].current, 'active');
  for (const pace of paces) t.same(decidePace(pace, 160_500), { pace: 'resting' });
});

t.test('a late resting heartbeat does not end the activity, nor does the end of a minute restart it', async (t) => {
  const pace = restingPace();
  noteHeartbeat(pace, 500, 60_100);
  t.equal(decidePace(pace, 60_100), undefined);
  noteHeartbeat(pace, 60_000, 100_000);
  noteHeartbeat(pace, 0, 100_100);
  t.same(decidePace(pace, 100_100), { pace: 'active', reason: 'other' });
});

t.test('a heartbeat keeps the house active for a minute at most, as does one that cannot rest', async (t) => {
  for (const said of [undefined, Number.MAX_SAFE_INTEGER]) {
    const pace = restingPace();
    noteHeartbeat(pace, said, 100_000);
    t.equal(decidePace(pace, 159_999)?.pace, 'active');
    t.equal(decidePace(pace, 160_000)?.pace, 'resting');
  }
});

t.test('multicast counts as working at rest and just after it, although two heartbeats were lost', async (t) => {
  const state = createMembership({ self: 'a' as PeerId, random: seededRandom(1) });
  const beat = { everyMs: 4_000, hears: [], asks: false, activeForMs: 0 };
  const heard = { kind: 'heard', peer: 'b' as PeerId, bootId: 'b/1' as BootId, via: 'multicast', beat } as const;
  step(state, { ...heard, now: 0 });
  step(state, { ...heard, now: 100_000 });
  t.equal(modeOf(state, 113_000), 'multicast');
  step(state, { kind: 'wake', reason: 'edit', now: 113_000 });
  t.equal(modeOf(state, 113_001), 'multicast');
  step(state, { ...heard, now: 114_000 });
  t.equal(modeOf(state, 124_001), 'unicast');
});

t.test('a heartbeat says whether its sender can rest, and for how long it stays active', async (t) => {
  const beat: Beat = {
    kind: 'beat',
    port: 1,
    periodMs: 4_000,
    lamport: 0,
    root: new Uint8Array(8),
    head: null,
    heard: [],
    network: null,
    asks: false,
    user: false,
    pulse: { ...NO_PULSE, resting: true },
    offer: { roles: [], load: 0, stability: 0 },
  };
  const received = (activeForMs?: number) => decodeMessage(encodeMessage({ ...beat, activeForMs })) as Beat;
  t.same(
    [undefined, 0, 1, 60_000].map((ms) => received(ms).activeForMs),
    [undefined, 0, 250, 60_000],
  );
  t.equal(received(0).pulse.resting, true);
});
