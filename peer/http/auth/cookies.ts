// Cookies that keep a browser logged in. Scripts cannot read them, and other sites cannot make a browser post with
// them.
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Millis } from '../../../lib/time.ts';
import { isHttps } from './proxy.ts';

export function readCookie({ headers }: FastifyRequest, name: string): string | undefined {
  const prefix = `${name}=`;
  return headers.cookie
    ?.split(/; */)
    .find((pair) => pair.startsWith(prefix))
    ?.slice(prefix.length);
}

/** @returns the value of a `Set-Cookie` header. A life of 0 removes the cookie. */
export const setCookieHeader = (name: string, value: string, lifeMs: Millis): string =>
  `${name}=${value}; Path=/; HttpOnly; SameSite=Lax; Max-Age=${Math.floor(lifeMs / 1000)}`;

/** Marks the cookies of a response that travels over HTTPS, so that the browser never sends them unencrypted. */
export function secureCookies(request: FastifyRequest, reply: FastifyReply): void {
  const cookies = reply.getHeader('set-cookie');
  if (cookies === undefined || !isHttps(request)) return;
  reply.removeHeader('set-cookie').header(
    'set-cookie',
    [cookies].flat().map((cookie) => `${cookie}; Secure`),
  );
}
