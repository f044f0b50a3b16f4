// Reads a reverse proxy's headers about its client. Any client can send them, so they may restrict access but must
// never grant it.
import type { IncomingHttpHeaders } from 'node:http';

interface WithHeaders {
  readonly headers: IncomingHttpHeaders;
}

const listIn = (header: string | string[] | undefined): string[] =>
  [header ?? []]
    .flat()
    .flatMap((value) => value.split(','))
    .map((item) => item.trim())
    .filter(Boolean);

/** The values of one parameter of the Forwarded header (RFC 7239). */
const forwarded = ({ headers }: WithHeaders, name: string): string[] =>
  listIn(headers.forwarded)
    .flatMap((element) => element.split(';'))
    .map((pair) => pair.trim().toLowerCase())
    .filter((pair) => pair.startsWith(`${name}=`))
    .map((pair) => pair.slice(name.length + 1).replaceAll('"', ''));

const withoutPort = (node: string): string =>
  /^\[(.*)\](?::\w+)?$/.exec(node)?.[1] ?? node.replace(/^([\d.]+):\w+$/, '$1');

/** Every client and proxy that the request reports. A proxy may write a placeholder instead of an address. */
export function forwardedAddresses(request: WithHeaders): string[] {
  const { forwarded: standard, 'x-real-ip': realIp, 'x-forwarded-for': forwardedFor } = request.headers;
  if (!standard && !realIp && !forwardedFor) return [];
  return [...forwarded(request, 'for'), ...listIn(realIp), ...listIn(forwardedFor)].map(withoutPort);
}

/** Whether the client reached the proxy over HTTPS. */
export const isHttps = (request: WithHeaders): boolean =>
  [...listIn(request.headers['x-forwarded-proto']), ...forwarded(request, 'proto')].some(
    (scheme) => scheme.toLowerCase() === 'https',
  );
