// Links to scrobbling services are stored and read as they were before their records were declared.
import t from 'tap';
import { SCROBBLE_PROBLEMS, SCROBBLE_SERVICES } from '../../../lib/api/scrobbling-names.ts';
import type { Change } from '../../../peer/replication/transaction.ts';
import { links } from '../../../peer/user-data/scrobbling-links.ts';
import { earlier, needsHistory, type Untyped } from '../../fixtures/records/earlier.ts';
import { compareKinds, compareWrites } from '../../fixtures/records/kinds.ts';

const ID = 'ab'.repeat(16);
const FIELDS = {
  profile: 'anna',
  account: '',
  service: SCROBBLE_SERVICES[0],
  url: 'https://scrobbles.example/',
  user: 'anna7',
  sinceMs: 5,
  computer: 'cd'.repeat(16),
  tokenId: 'ef'.repeat(16),
  creators: 1,
};
const LINK = { id: ID, ...FIELDS };

t.test('a link, its state and its receipts keep their keys and values', needsHistory, async (t) => {
  const kinds = { before: (await earlier('peer/user-data/scrobbling-links.ts')).links, now: links };
  const samples = [
    [`link/${ID}`, Object.values(FIELDS)],
    [`link/${ID}/state`, [FIELDS.tokenId, SCROBBLE_PROBLEMS[0]]],
    [`link/${ID}/${'ab'.repeat(8)}`, [[['mark', 'sent']]]],
  ] as const;
  // The earlier code also kept a state's further fields, which nothing read.
  const show = (data: Map<string, Untyped>) =>
    Array.from(data, ([id, entry]) => [id, { ...entry, state: entry.state && { ...entry.state, rest: undefined } }]);
  compareKinds(t, samples, kinds, { show });
  await compareWrites(t, kinds, async (actions) => {
    await actions.save({}, LINK, []);
    await actions.report(LINK, SCROBBLE_PROBLEMS[0]);
    await actions.report(LINK, null);
    await actions.remove([LINK]);
  });

  const pageOf = async (kind: Untyped, receipt: unknown) => {
    const written: Change[] = [];
    const writer = { write: (changes: Change[]) => written.push(...changes) };
    await kind.actions(writer, kind.empty).addReceipts(LINK, [receipt]);
    return written.map(({ key, value }) => [key.replace(/\/[\da-f]{16}$/, '/random'), value]);
  };
  t.strictSame(await pageOf(links, { mark: 'mark', outcome: 'sent' }), await pageOf(kinds.before, ['mark', 'sent']));
});
