// Terminals name Lamport time and the Bully algorithm, while pipes keep the lines that scripts may rely on.
import t from 'tap';
import { messageText } from '../../../bin/monitor/message-text.ts';
import { eventHeadings, eventLine } from '../../../bin/output/event-line.ts';
import { colorsFor } from '../../../bin/output/table.ts';
import type { EventJson } from '../../../lib/api/log.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Message } from '../../../lib/protocol/messages.ts';

const colors = colorsFor({ isTTY: false });
const names = { peer: String, device: String, song: async () => '', playlist: async () => '' };
const election = {
  kind: 'election',
  lamport: 12,
  name: 'attic',
  settled: false,
  at: new Date(2020, 2, 5, 20, 15).toISOString(),
  coordinator: 'attic',
  before: 'kitchen',
  term: 2,
  reason: 'died',
} as unknown as EventJson;

t.test('an event lines up with the headings on a terminal', async (t) => {
  const look = { width: 80, colors };
  t.strictSame(
    [eventHeadings(look), await eventLine(election, { ...look, names })],
    [
      ' LAMPORT  WHEN        COMPUTER        EVENT',
      '      12  2020-03-05  attic           attic won the Bully election, term 2: the process on kitchen exited ~',
    ],
  );
});

t.test('a piped event keeps its columns and its words', async (t) => {
  t.equal(
    await eventLine(election, { names, colors }),
    '      12  2020-03-05 20:15:00  attic           ' +
      'attic is now the coordinator, term 2: the process on kitchen exited ~',
  );
});

t.test('the monitor names the algorithms only on a terminal', async (t) => {
  const peer = 'attic' as PeerId;
  const operations = [{ origin: peer, lamport: 7, key: 'playlist/x', value: null }];
  for (const [message, onTerminal, piped] of [
    [{ kind: 'election', rank: 1, term: 1 }, /^Bully election: /, /^election: /],
    [{ kind: 'answer', candidate: peer, higher: peer }, /^Bully answer: /, /^answer: /],
    [{ kind: 'coordinator', term: 2 }, /^Bully coordinator: /, /^coordinator: /],
    [{ kind: 'operations', operations }, /^operation at Lamport time 7: /, /^operation at 7: /],
  ] as [Message, RegExp, RegExp][]) {
    t.match(messageText(message, peer, String, true), onTerminal);
    t.match(messageText(message, peer, String), piped);
  }
});
