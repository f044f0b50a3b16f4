// Responses for legacy resolvers, such as Android's. A legacy resolver sends its query from a port of its own, only
// receives what comes back to that port, and treats it as ordinary DNS (RFC 6762, 6.7).
import type { RemoteInfo } from 'node:dgram';
import type { MulticastDNS, QueryPacket, ResponseOutgoingPacket } from 'multicast-dns';
import { type Interface, interfaceTowards } from './interfaces.ts';

/** The TTL is short because a legacy resolver is never notified that a record has changed. */
const TTL_MAX_SECONDS = 10;

/**
 * The link on which a legacy resolver is waiting. Undefined for a full resolver, which queries from the mDNS port and
 * receives multicast. An address outside our links counts as a full resolver, so that a forged query can't direct a
 * response there.
 */
export const legacyResolverLink = (
  { address, port }: RemoteInfo,
  mdnsPort: number,
  interfaces: readonly Interface[],
): Interface | undefined => (port === mdnsPort ? undefined : interfaceTowards(interfaces, address));

/** An empty `answers` says that the name has no such record, which spares the resolver its timeout. */
export function sendLegacyResponse(
  mdns: MulticastDNS,
  { id, questions }: QueryPacket,
  answers: ResponseOutgoingPacket['answers'],
  to: RemoteInfo & { readonly link: Interface },
): void {
  const packet: ResponseOutgoingPacket = {
    id,
    // dns-packet treats the unicast-response bit as part of the class.
    questions: questions.map(({ name, type }) => ({ name, type, class: 'IN' })),
    answers: answers.map(
      (record) =>
        ({
          ...record,
          ttl: Math.min('ttl' in record ? (record.ttl ?? 0) : 0, TTL_MAX_SECONDS),
          flush: false,
        }) as typeof record,
    ),
  };
  // The part after `%` tells our socket (mdns-socket.ts) which link to send on.
  mdns.respond(packet, { port: to.port, address: `${to.address}%${to.link.address}` });
}
