// Which computers may tell another one that its LAN is home.
import t, { type Test } from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { SharedTrust } from '../../../peer/members/shared-trust.ts';
import type { Connection, RequestContext } from '../../../peer/transport/stream/connection.ts';
import { CAFE, computerOnLan } from '../../fixtures/simulated-lan.ts';

const [LAPTOP, OTHER] = [contentId<PeerId>('laptop'), contentId<PeerId>('other')];

interface Situation {
  readonly laptopKnowsOther?: boolean;
  readonly otherKnowsLaptop?: boolean;
  /** Whether a person has run `network trust` on the other computer. */
  readonly isConfirmed?: boolean;
  readonly otherAddress?: string;
  readonly ownerRefusesMeanwhile?: boolean;
}

/** Two connected computers are behind a new router. @returns whether the laptop trusts that LAN after asking */
async function trustsAfterAsking(t: Test, situation: Situation): Promise<boolean> {
  const { laptopKnowsOther = true, otherKnowsLaptop = true, isConfirmed = true } = situation;
  const laptop = await computerOnLan(t, { eth0: '192.168.1.20' });
  const other = await computerOnLan(t, { eth0: '192.168.1.5' });
  for (const { change } of [laptop, other]) await change({ router: CAFE });
  if (isConfirmed) await other.lans.decide('confirmed');

  const onError = (error: unknown): void => void t.error(error);
  const handlers = new SharedTrust({
    lans: other.lans,
    connections: () => [],
    isHousehold: (peer) => otherKnowsLaptop && peer === LAPTOP,
    onError,
  }).handlers();
  const connection = {
    purpose: 'control',
    hello: { peer: OTHER },
    endpoints: { local: '192.168.1.20', remote: situation.otherAddress ?? '192.168.1.5' },
    async request(method: string, params: unknown): Promise<unknown> {
      if (situation.ownerRefusesMeanwhile) await laptop.lans.decide('refused');
      const reply = await handlers.get(method)?.(params, { peer: LAPTOP } as RequestContext);
      return reply?.kind === 'value' && reply.value;
    },
  } as unknown as Connection;
  await new SharedTrust({
    lans: laptop.lans,
    connections: () => [connection],
    isHousehold: (peer) => laptopKnowsOther && peer === OTHER,
    onError,
  }).askNeighbours();
  return !laptop.lans.isAway;
}

t.test('only a known computer on the same LAN can vouch for it', async (t) => {
  t.equal(await trustsAfterAsking(t, {}), true);
  t.equal(await trustsAfterAsking(t, { laptopKnowsOther: false }), false, 'a stranger');
  t.equal(await trustsAfterAsking(t, { otherAddress: '10.8.0.3' }), false, 'a known computer elsewhere');
});

t.test('a computer only vouches for a LAN that a person confirmed, and only to computers that it knows', async (t) => {
  t.equal(await trustsAfterAsking(t, { isConfirmed: false }), false);
  t.equal(await trustsAfterAsking(t, { otherKnowsLaptop: false }), false);
});

t.test("the owner's refusal wins over an answer that is on its way", async (t) => {
  t.equal(await trustsAfterAsking(t, { ownerRefusesMeanwhile: true }), false);
});
