// The choice of the computer that drives a network speaker.
import t from 'tap';
import { DriverChoice } from '../../../peer/speakers/driver-choice.ts';
import { isCutOff } from '../../../peer/speakers/driver-isolation.ts';
import type { PeerId } from '../../../lib/ids.ts';

const a = 'a' as PeerId;
const b = 'b' as PeerId;
const c = 'c' as PeerId;
const sees = (peer: PeerId) => ({ peer, isDriving: false });
const drives = (peer: PeerId) => ({ peer, isDriving: true });
const online = () => true;
const offline = () => false;
const song = (seconds: number) =>
  ({ state: 'playing', url: `http://192.0.2.1:7700/play/${'0'.repeat(48)}.flac`, seconds }) as const;
const radio = { state: 'playing', url: 'http://192.0.2.9/radio.mp3', seconds: 5 } as const;

t.test('the first computer starts at once, and the others only if it does not', async (t) => {
  t.ok(new DriverChoice(a).isOwnTurn([sees(b), sees(c)], online, 0));
  const last = new DriverChoice(c);
  t.same(
    [0, 3_999, 4_000].map((now) => last.isOwnTurn([sees(a), sees(b)], online, now)),
    [false, false, true],
  );
});

t.test('a working driver stays, also when it is slow to answer', async (t) => {
  const choice = new DriverChoice(a);
  t.notOk(choice.isOwnTurn([drives(c)], online, 0));
  t.notOk(choice.isOwnTurn([], online, 5_000));
  t.ok(choice.isOwnTurn([], offline, 6_000), 'until it is offline');
  t.equal(choice.decide(song(7), 6_000), 'drive', 'and then its buffered song is no reason to wait');
});

t.test('a song from an unreachable computer is left alone for as long as it advances', async (t) => {
  const choice = new DriverChoice(a);
  const decide = (seconds: number, now: number) =>
    choice.isOwnTurn([], offline, now) && choice.decide(song(seconds), now);
  for (let second = 1; second <= 60; second++)
    if (decide(second, second * 1_000) !== 'wait') t.fail(`second ${second}`);
  t.equal(choice.decide({ ...song(0), state: 'stopped' }, 61_000), 'wait', 'also between two songs');
  t.equal(decide(60, 63_000), 'drive');
});

t.test('another app gives way to a listener, but not to a takeover', async (t) => {
  const first = new DriverChoice(a);
  first.isOwnTurn([], online, 0);
  t.equal(first.decide(radio, 0), 'drive');
  const successor = new DriverChoice(a);
  successor.isOwnTurn([drives(b)], online, 0);
  successor.isOwnTurn([], offline, 1_000);
  t.equal(successor.decide(radio, 1_000), 'leave');
});

t.test('a computer that is slow to answer keeps its turn', async (t) => {
  const choice = new DriverChoice(b);
  const isOnline = (peer: PeerId) => peer !== c;
  choice.isOwnTurn([sees(a), drives(c)], online, 0);
  t.notOk(choice.isOwnTurn([], isOnline, 1_000));
  t.notOk(choice.isOwnTurn([], isOnline, 6_000));
  t.ok(choice.isOwnTurn([], isOnline, 7_000));
  t.equal(choice.decide(song(1), 7_000, 'online'), 'wait', 'and is not interrupted once it has taken over');
});

t.test('a computer does not wait for a song that it serves itself', async (t) => {
  const choice = new DriverChoice(a);
  choice.isOwnTurn([], online, 0);
  t.equal(choice.decide(song(9), 0, 'self'), 'drive');
});

t.test('a computer that has just stopped hearing its neighbours blames itself, not the speaker', async (t) => {
  const cutOff = (member: object, hasAddress = true) => isCutOff([member as never], { hasAddress, now: 100_000 });
  t.notOk(isCutOff([], { hasAddress: false, now: 0 }), 'not if it is the only one');
  t.notOk(cutOff({ state: 'alive', lastDirectAt: 99_000 }));
  t.ok(cutOff({ state: 'alive', lastDirectAt: 99_000 }, false), 'its cable has just been pulled');
  t.ok(cutOff({ state: 'suspect', lastDirectAt: 95_000 }));
  t.ok(cutOff({ state: 'dead', why: 'unanswered', since: 98_000, lastDirectAt: 93_000 }));
  t.notOk(cutOff({ state: 'left', why: 'goodbye', since: 98_000, lastDirectAt: 93_000 }));
  t.notOk(cutOff({ state: 'dead', why: 'unanswered', since: 10_000, lastDirectAt: 5_000 }));
});

t.test('a driver that was killed before anyone saw it drive is replaced at once', async (t) => {
  const choice = new DriverChoice(a);
  t.ok(choice.isOwnTurn([], offline, 0));
  t.same([choice.decide(song(1), 0, 'stopped'), choice.isTakeover], ['drive', true]);
});
