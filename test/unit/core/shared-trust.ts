// Which computers may tell another one that its LAN is home.
import t, { type Test } from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { SharedTrust } from '../../../peer/members/shared-trust.ts';
import type { Connection, RequestContext } from '../../../peer/transport/stream/connection.ts';
import { CAFE, computerOnLan, HIDDEN, type World } from '../../fixtures/parts/simulated-lan.ts';

const LAPTOP = contentId<PeerId>('laptop');
const OTHER = contentId<PeerId>('other');

interface Situation {
  readonly laptopKnowsOther?: boolean;
  readonly otherKnowsLaptop?: boolean;
  /** Whether a person has run `house trust` on the other computer. */
  readonly isConfirmed?: boolean;
  /** The changes to each computer's LAN since its first start. Default: the router. */
  readonly laptop?: Partial<World>;
  readonly other?: Partial<World>;
  readonly laptopAddress?: string;
  readonly otherAddress?: string;
  readonly ownerRefusesMeanwhile?: boolean;
}

/** Two connected computers are behind a new router. @returns whether the laptop trusts that LAN after asking */
async function trustsAfterAsking(t: Test, situation: Situation): Promise<boolean> {
  const { laptopKnowsOther = true, otherKnowsLaptop = true, isConfirmed = true } = situation;
  const laptop = await computerOnLan(t, { eth0: '192.168.1.20' }, { isArpReliable: false });
  const other = await computerOnLan(t, { eth0: '192.168.1.5' });
  await laptop.change(situation.laptop ?? { router: CAFE });
  await other.change(situation.other ?? { router: CAFE });
  if (isConfirmed) await other.lans.decide('confirmed');

  const onError = (error: unknown): void => void t.error(error);
  const handlers = new SharedTrust({
    lans: other.lans,
    connections: () => [
      { purpose: 'control', hello: { peer: LAPTOP }, endpoints: { local: '192.168.1.5' } } as Connection,
    ],
    isHousehold: (peer) => otherKnowsLaptop && peer === LAPTOP,
    onError,
  }).handlers();
  const connection = {
    purpose: 'control',
    hello: { peer: OTHER },
    endpoints: {
      local: situation.laptopAddress ?? laptop.world.addresses['eth0'],
      remote: situation.otherAddress ?? '192.168.1.5',
    },
    async request(method: string, params: unknown): Promise<unknown> {
      if (situation.ownerRefusesMeanwhile) await laptop.lans.decide('refused');
      const reply = await handlers.get(method)?.handler(params, { peer: LAPTOP } as RequestContext);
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

t.test("a known computer recognises home for one that can't identify the router", async (t) => {
  const atHome = { laptop: { ...HIDDEN, addresses: { eth0: '192.168.1.77' } }, other: {}, isConfirmed: false };
  const trusts = (changes: Situation) => trustsAfterAsking(t, { ...atHome, ...changes });
  t.equal(await trusts({}), true);
  t.equal(await trusts({ other: { router: CAFE } }), false, 'both are in a café');
  t.equal(await trusts({ other: { router: CAFE }, isConfirmed: true }), true, 'a confirmed new router');
  t.equal(await trusts({ laptopAddress: '10.8.0.2' }), false, 'it is reached through a VPN');
  t.equal(await trusts({ otherKnowsLaptop: false }), false, 'a stranger asks');
  const guessing = { ...HIDDEN, wall: 600_000 };
  t.equal(await trusts({ other: guessing, isConfirmed: true }), false, "it can't identify the router either");
});
