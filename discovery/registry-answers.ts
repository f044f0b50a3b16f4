// What the registry of bonjour-service says, as each listener may hear it. The registry itself tells everybody all that it knows, by
// multicast. Here each link is told only the address that this machine has there (RFC 6762, 6.2), since another one may lead
// nowhere, as that of a container's bridge. And simple resolvers get an answer of their own.
import type { RemoteInfo } from 'node:dgram';
import type { MulticastDNS, QueryPacket, ResponseOutgoingPacket } from 'multicast-dns';
import type { Interface } from './interfaces.ts';
import { onLinkOf } from './mdns-socket.ts';
import { sendLegacyResponse, legacyResolverLink } from './legacy-response.ts';

type Records = ResponseOutgoingPacket['answers'];

/** The registry of bonjour-service: it answers what was registered, and adds where an instance is to be reached. */
export interface RecordServer {
  readonly mdns: MulticastDNS;
  register(records: Records): void;
  /** By type and name, whatever the data. */
  unregister(records: Records): void;
  recordsFor(name: string, type: string): Records;
  respondToQuery(query: QueryPacket): void;
}

export interface RegistryAnswersOptions {
  readonly server: RecordServer;
  /** mDNS's own. */
  readonly port: number;
  readonly interfaces: () => readonly Interface[];
}

/** The types of which a peer has records. */
const TYPES = ['PTR', 'SRV', 'TXT', 'A'];

const onLink = (records: Records, { address }: Interface): Records =>
  records.filter((record) => record.type !== 'A' || record.data === address);

/** To be called before anybody else listens for queries. */
export function answerFromRegistry({ server, port, interfaces }: RegistryAnswersOptions): void {
  const { mdns } = server;
  const respond: MulticastDNS['respond'] = mdns.respond;
  // bonjour-service names no receiver; who does knows what that one may hear
  mdns.respond = (packet, to?: unknown, sent?: unknown): void => {
    if (typeof to === 'object') return respond(packet, to as { port: number }, sent as () => void);
    const { answers, additionals = [] } = Array.isArray(packet) ? { answers: packet } : packet;
    const sending = interfaces().map(
      (link) =>
        new Promise<unknown>((resolve) =>
          respond(
            { answers: onLink(answers, link), additionals: onLink(additionals, link) },
            { port, address: onLinkOf(link.address) },
            resolve,
          ),
        ),
    );
    void Promise.all(sending).then(() => (to as (() => void) | undefined)?.());
  };

  const answer = (query: QueryPacket, from: RemoteInfo): void => {
    const link = legacyResolverLink(from, port, interfaces());
    if (link === undefined) return server.respondToQuery(query);
    const known = query.questions.flatMap(({ name, type }) =>
      TYPES.flatMap((one) => server.recordsFor(name, one)).map((record) => ({
        record,
        isAsked: [record.type, 'ANY'].includes(type),
      })),
    );
    // the name of a type belongs to everybody, so nobody may say that it has no other record
    if (known.some(({ record, isAsked }) => isAsked || record.type !== 'PTR')) {
      const asked = known.flatMap(({ record, isAsked }) => (isAsked ? [record] : []));
      sendLegacyResponse(mdns, query, onLink(asked, link), { ...from, link });
    }
  };
  mdns.removeAllListeners('query');
  mdns.on('query', answer);
}
