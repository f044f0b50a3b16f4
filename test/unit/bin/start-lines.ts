// `start` reports each change once, and waits for changes that may be undone at once.
import t from 'tap';
import { onAppPassword } from '../../../bin/start/app-login.ts';
import { type MemberFacts, MemberLines } from '../../../bin/start/member-lines.ts';
import { DutyLines, type Lines } from '../../../bin/start/role-lines.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

t.test('start tells a password for music apps once it has lasted for three seconds, and none twice', async (t) => {
  const clock = new ManualClock();
  let passwords: readonly string[] = [];
  let tellNetwork = (): void => {};
  const told: string[] = [];
  const peer: Parameters<typeof onAppPassword>[0] = {
    appPasswords: async () => passwords,
    onEvent: (listener) => {
      tellNetwork = () => listener({ kind: 'network' });
      return () => {};
    },
  };
  onAppPassword(peer, (password) => told.push(password), clock);
  await clock.advance(3_000);
  t.same(told, [], 'the machine knows no network yet');
  for (const password of ['own', 'lasting']) {
    passwords = [password];
    tellNetwork();
    await clock.advance(2_900);
  }
  t.same(told, []);
  await clock.advance(100);
  t.same(told, ['lasting']);
  tellNetwork();
  await clock.advance(3_000);
  t.same(told, ['lasting']);
});

/** Its lines, each time that it tells some, and time that stands still. */
function dutyLines(): { readonly duties: DutyLines; readonly rest: () => Lines | undefined } {
  const said: Lines[] = [];
  let waiting: (() => void) | undefined;
  const duties = new DutyLines(
    (lines) => said.push(lines),
    (_ms, then) => {
      waiting = then;
      return () => (waiting = undefined);
    },
  );
  /** Lets the time pass that has to. @returns what is told then */
  const rest = (): Lines | undefined => {
    while (waiting) {
      const then = waiting;
      waiting = undefined;
      then();
    }
    return said.shift();
  };
  return { duties, rest };
}

const SELF = { peer: 'aa', name: 'kitchen', term: 1, reason: 'first', self: true };
const STUDY = { peer: 'bb', name: 'study', term: 1, reason: 'first', self: false };

t.test('a coordinator whose name comes a moment later is told by name', async (t) => {
  const { duties, rest } = dutyLines();
  duties.coordinator({ ...STUDY, name: '' });
  duties.named({ peer: 'cc', name: 'attic' });
  duties.named({ peer: 'bb', name: 'study' });
  t.equal(rest()?.duties, 'study is the coordinator');
});

t.test('a new coordinator is reported by name even if it takes seconds to connect', async (t) => {
  const said: Lines[] = [];
  const timers: (() => void)[] = [];
  const duties = new DutyLines(
    (lines) => said.push(lines),
    (_ms, then) => {
      timers.push(then);
      return () => void timers.pop();
    },
  );
  duties.coordinator({ ...STUDY, name: '' });
  timers.pop()?.();
  duties.named(STUDY);
  timers.pop()?.();
  t.same(
    said.map((lines) => lines.duties),
    ['study is the coordinator'],
  );
});

/** Members come and go; `pass` lets the time pass that a short absence takes. */
function memberLines(): { readonly lines: MemberLines; readonly said: () => string[]; readonly pass: () => void } {
  const said: string[] = [];
  const waiting = new Set<() => void>();
  const lines = new MemberLines(
    ({ sign, text }) => said.push(`${sign} ${text}`),
    (_ms, then) => {
      waiting.add(then);
      return () => waiting.delete(then);
    },
  );
  const pass = (): void => {
    for (const then of waiting) then();
    waiting.clear();
  };
  return { lines, said: () => said.splice(0), pass };
}

const ATTIC: MemberFacts = { peer: 'cc'.repeat(16), name: 'attic', state: 'alive', reason: 'joined' };

t.test('a change of location is reported once', async (t) => {
  const { lines, said } = memberLines();
  for (const distant of [false, true, true, false]) lines.located({ ...ATTIC, distant });
  t.same(said(), ['+ attic is in another location', '+ attic is on this local network']);
});

t.test('a machine that starts anew while it joins is said to be here once', async (t) => {
  const { lines, said, pass } = memberLines();
  lines.member(ATTIC);
  lines.member({ ...ATTIC, state: 'left', reason: 'goodbye' });
  lines.member({ ...ATTIC, reason: 'restarted' });
  pass();
  t.same(said(), ['+ attic is online']);
  lines.member({ ...ATTIC, state: 'left', reason: 'goodbye' });
  pass();
  lines.member({ ...ATTIC, reason: 'restarted' });
  lines.member({ ...ATTIC, state: 'suspect', reason: 'silent' });
  lines.member({ ...ATTIC, reason: 'refuted' });
  lines.member({ ...ATTIC, state: 'dead', reason: 'unanswered' });
  lines.member({ ...ATTIC, name: '', reason: 'returned' });
  t.same(said(), [
    '- attic left',
    '+ attic is back online',
    '- attic is offline',
    '+ computer cccccccc is back online',
  ]);
});

t.test('a machine that starts anew itself says once who is here', async (t) => {
  const { lines, said, pass } = memberLines();
  lines.member(ATTIC);
  lines.member(ATTIC);
  pass();
  t.same(said(), ['+ attic is online']);
  lines.member(ATTIC);
  t.same(said(), ['+ attic is online'], 'later it is another meeting');
});

t.test('a peer that is alone reports its roles once, and nothing when they come back', async (t) => {
  const { duties, rest } = dutyLines();
  duties.coordinator(SELF);
  for (const role of ROLES) {
    duties.handover({ role, from: null, to: 'aa', why: 'first', names: { from: null, to: 'kitchen' } });
    duties.role({ role, state: 'held', token: '1.aa.1' });
  }
  duties.gatewayName({ name: 'spotify-peer.local', before: undefined });
  t.match(rest()?.duties, 'all roles');
  duties.coordinator({ ...SELF, term: 2, reason: 'promised' });
  duties.role({ role: 'users', state: 'held', token: '2.aa.1' });
  t.equal(rest(), undefined, 'another term and other tokens are routine');
  duties.coordinator({ ...SELF, peer: null, name: '', self: false, reason: 'slept' });
  for (const role of ROLES) duties.role({ role, state: 'dropped', why: 'expired' });
  duties.gatewayName({ name: undefined, before: 'spotify-peer.local' });
  duties.coordinator({ ...SELF, term: 3, reason: 'slept' });
  for (const role of ROLES) duties.role({ role, state: 'held', token: '3.aa.1' });
  duties.gatewayName({ name: 'spotify-peer.local', before: undefined });
  t.equal(rest(), undefined, 'what has come back is not told');
  for (const role of ROLES) duties.role({ role, state: 'dropped', why: 'leaving' });
  t.equal(rest(), undefined, 'it says goodbye anyway');
});

t.test("a coordinator's name cannot command the terminal", async (t) => {
  const { duties, rest } = dutyLines();
  duties.coordinator({ ...STUDY, name: '\x1b[2Jstudy' });
  t.match(rest()?.duties, /^ \[2Jstudy /);
});
