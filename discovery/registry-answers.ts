// Filters the responses of bonjour-service's registry, which would otherwise multicast every record on every link. Each
// link only gets this machine's address on that link (RFC 6762, 6.2), because others, such as that of a container
// bridge, may be unreachable. Legacy resolvers get a unicast response.
import type { RemoteInfo } from 'node:dgram';
import type { MulticastDNS, QueryPacket, ResponseOutgoingPacket } from 'multicast-dns';
import type { Interface } from './interfaces.ts';
import { onLinkOf } from './mdns-socket.ts';
import { sendLegacyResponse, legacyResolverLink } from './legacy-response.ts';

type Records = ResponseOutgoingPacket['answers'];

/** The registry of bonjour-service. It responds with the registered records, plus the addresses of each instance. */
export interface RecordServer {
  readonly mdns: MulticastDNS;
  register(records: Records): void;
  /** Matches records by type and name, ignoring their data. */
  unregister(records: Records): void;
  recordsFor(name: string, type: string): Records;
  respondToQuery(query: QueryPacket): void;
}

export interface RegistryAnswersOptions {
  readonly server: RecordServer;
  /** The mDNS port. */
  readonly port: number;
  readonly interfaces: () => readonly Interface[];
}

/** The record types that a peer publishes. */
const TYPES = ['PTR', 'SRV', 'TXT', 'A'];

const onLink = (records: Records, { address }: Interface): Records =>
  records.filter((record) => record.type !== 'A' || record.data === address);

/** Call this before any other query listener is added, because it removes the existing ones. */
export function answerFromRegistry({ server, port, interfaces }: RegistryAnswersOptions): void {
  const { mdns } = server;
  const respond: MulticastDNS['respond'] = mdns.respond;
  // bonjour-service never passes a destination. A caller that does has already filtered the records for it.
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
    // The name of a service type is shared by all hosts, so no single host may claim that it has no other record.
    if (known.some(({ record, isAsked }) => isAsked || record.type !== 'PTR')) {
      const asked = known.flatMap(({ record, isAsked }) => (isAsked ? [record] : []));
      sendLegacyResponse(mdns, query, onLink(asked, link), { ...from, link });
    }
  };
  mdns.removeAllListeners('query');
  mdns.on('query', answer);
}
