// Answers for simple resolvers, as Android has one. Such a resolver asks from a port of its own, hears only what comes back to
// that port, and takes it for plain DNS (RFC 6762, 6.7).
import type { RemoteInfo } from 'node:dgram';
import type { MulticastDNS, QueryPacket, ResponseOutgoingPacket } from 'multicast-dns';
import { type Interface, interfaceTowards } from './interfaces.ts';

/** Nobody tells a simple resolver that a record has changed. */
const TTL_MAX_SECONDS = 10;

/** The link on which a simple resolver waits for its answer. undefined for a full one, which asks from mDNS's own port and hears
 *  multicast. An address beyond our links is treated as a full one: nothing is sent where a forged question points. */
export const legacyResolverLink = (
  { address, port }: RemoteInfo,
  mdnsPort: number,
  interfaces: readonly Interface[],
): Interface | undefined => (port === mdnsPort ? undefined : interfaceTowards(interfaces, address));

/** Without answers it says that the name has no such record, which spares the resolver its timeout. */
export function sendLegacyResponse(
  mdns: MulticastDNS,
  { id, questions }: QueryPacket,
  answers: ResponseOutgoingPacket['answers'],
  to: RemoteInfo & { readonly link: Interface },
): void {
  const packet: ResponseOutgoingPacket = {
    id,
    // dns-packet takes the bit that asks for unicast for a part of the class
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
  mdns.respond(packet, { port: to.port, address: `${to.address}%${to.link.address}` });
}
