// The page for a browser that used a host name which this computer refuses. The name may be a website's, which can then
// read the page, so it holds nothing about the house or the computer beyond what the request shows.
import { createHash } from 'node:crypto';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { isPrivate } from '../../../discovery/address.ts';
import { addressOf, hostnameOf, isRelayed, localAddressOf } from '../auth/origins.ts';
import { forwardedAddresses } from '../auth/proxy.ts';
import { urlOf } from '../listen.ts';

const STYLE = `
  :root { color-scheme: light dark; font: 1.1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
  body { max-width: 34rem; margin: 15vh auto; padding: 0 1.25rem }
  h1 { font-size: 1.5rem }
`;
const STYLE_HASH = createHash('sha256').update(STYLE).digest('base64');

const HEADERS = {
  'cache-control': 'no-store',
  'content-type': 'text/html; charset=utf-8',
  'content-security-policy': `default-src 'none'; style-src 'sha256-${STYLE_HASH}'; frame-ancestors 'none'`,
} as const;

const escapeHtml = (text: string): string => text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);

export const wantsPage = ({ method, headers }: FastifyRequest): boolean =>
  method === 'GET' && (headers.accept ?? '').includes('text/html');

/** The URL of the address that the browser connected to; undefined if it came indirectly or couldn't open the URL. */
export function directUrlOf(request: FastifyRequest): string | undefined {
  const host = localAddressOf(request);
  const isProxied = forwardedAddresses(request).length > 0 || isRelayed(request);
  const isPortForwarded = isPrivate(host) && !isPrivate(addressOf(request));
  if (isProxied || isPortForwarded) return undefined;
  const url = `${urlOf({ host, port: request.socket.localPort ?? 0 })}/`;
  // A link-local IPv6 address has a zone, which URLs can't hold.
  return URL.canParse(url) ? url : undefined;
}

export function sendUnknownHostPage(request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const { host = '' } = request.headers;
  const name = escapeHtml(hostnameOf(host) ?? host);
  const url = directUrlOf(request);
  const advice = url ? `Open <a href="${url}">${url}</a> instead.` : "Open the computer's IP address instead.";
  return reply.code(403).headers(HEADERS).send(`<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>This name can't be used</title>
<style>${STYLE}</style>
<h1>This name can't be used</h1>
<p>This computer doesn't recognise the name <strong>${name}</strong>. It refuses unknown names so that websites can't
use them to reach it.</p>
<p>${advice}</p>
</html>
`);
}
