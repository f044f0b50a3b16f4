// A laptop is its own coordinator while it is away, and its last beat from there may arrive after it has come home.
import t from 'tap';
import type { Beat } from '../../../lib/protocol/messages.ts';
import type { Heard } from '../../../peer/transport/transport.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('a beat that was sent from another LAN has no say in the election', async (t) => {
  const desktop = await settledPeer(t, await home(t));
  const { neighbours, roles } = await desktop.core.session();
  await until('the desktop is the coordinator', () => roles.coordinator, Boolean);
  let latest: (Heard & { readonly message: Beat }) | undefined;
  neighbours.on('message', ({ message, ...sender }) => {
    if (message.kind === 'beat' && message.pulse.coordinator !== null) latest = { ...sender, message };
  });
  await settledPeer(t, await home(t));
  await until('the laptop follows it', () => latest, Boolean);

  const { peer, bootId, message } = latest as NonNullable<typeof latest>;
  const { number, term } = message.pulse;
  const pulse = { ...message.pulse, number: number + 1_000, coordinator: peer, term: term + 5, ageMs: 0, lone: false };
  const before = roles.coordinator?.term;
  neighbours.emit('message', { peer, bootId, message: { ...message, pulse, distant: true } });
  t.equal(roles.coordinator?.term, before);
  neighbours.emit('message', { peer, bootId, message: { ...message, pulse, distant: false } });
  t.match(roles.coordinator, { peer, term: term + 5 }, 'the same claim counts when it is made on this LAN');
});
