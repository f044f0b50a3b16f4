// Keeps an open network from being open to clients outside the home: on a LAN that isn't trusted, in a VPN that isn't
// trusted, or on the internet. On a closed computer, every client is an outsider.
import type { FastifyReply, FastifyRequest } from 'fastify';
import { commandFor, type Message, say, THIS_COMPUTER } from '../../../lib/advice.ts';
import type { RefusalReason } from '../../../lib/api/session.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Core } from '../../core/core.ts';
import type { OpenResponses } from './open-responses.ts';
import { isRelayed, localAddressOf } from './origins.ts';
import { forwardedAddresses } from './proxy.ts';

const MESSAGES: Readonly<Record<RefusalReason, () => Message>> = {
  'untrusted-lan': () =>
    say`${THIS_COMPUTER} doesn't trust the local network that it is on; if this is your home, run \`${commandFor('house trust')}\` on it`,
  internet: () =>
    say`an open house can't be used from the internet; make it private with \`${commandFor('house close')}\``,
  tunnel: () =>
    say`this house is open, so it can only be used at home; to use it over a VPN, make it private with \`${commandFor('house close')}\``,
  closed: () =>
    say`this house is now private, and ${THIS_COMPUTER} is closed until it joins; see \`${commandFor('house show')}\``,
};

export class Outsiders {
  readonly #core: Pick<Core, 'open' | 'closer' | 'lans'>;
  readonly #running: OpenResponses;

  constructor(core: Pick<Core, 'open' | 'closer' | 'lans'>, running: OpenResponses) {
    this.#core = core;
    this.#running = running;
  }

  /** Why the network is not open to this client; undefined if it is, or if it is private and asks for a login anyway. */
  async refusalOf(request: FastifyRequest): Promise<RefusalReason | undefined> {
    if (!this.#core.open) return undefined;
    return (await this.#refusalByLocation(request)) ?? (this.#core.closer && 'closed');
  }

  /** Whether this client needs no login. */
  async isWelcome(request: FastifyRequest): Promise<boolean> {
    return this.#core.open && (await this.refusalOf(request)) === undefined;
  }

  async #refusalByLocation(request: FastifyRequest): Promise<RefusalReason | undefined> {
    if (this.#isFromHere(request)) return undefined;

    const { lans } = this.#core;
    const { remoteAddress = '', localAddress } = request.socket;
    await lans.settled(localAddress);
    const locations = [
      lans.locate(remoteAddress, localAddress),
      ...forwardedAddresses(request).map((address) => lans.locate(address)),
    ];

    if (locations.includes('internet') && lans.publicHost === undefined) return 'internet';
    if (isRelayed(request) && !lans.trustsTailscale) return 'tunnel';
    if (!locations.includes('untrusted')) return undefined;
    return lans.isVpnAddress(localAddressOf(request)) ? 'tunnel' : 'untrusted-lan';
  }

  /** Refuses an outsider. In an open house, the response to anyone else is cut off once they need a login.
   *  @throws PeerError FORBIDDEN */
  async check(request: FastifyRequest, reply: FastifyReply): Promise<void> {
    const refusal = await this.refusalOf(request);
    if (refusal) throw new PeerError('FORBIDDEN', MESSAGES[refusal]());
    if (this.#core.open) this.#running.add(reply.raw, { endsAt: 0, counts: () => this.isWelcome(request) });
  }

  #isFromHere(request: FastifyRequest): boolean {
    if (isRelayed(request)) return false;
    const { remoteAddress = '', localAddress } = request.socket;
    return forwardedAddresses(request).length === 0 && this.#core.lans.locate(remoteAddress, localAddress) === 'here';
  }
}
