// HTTP requests to a renderer. Anything on the LAN can claim to be one, so a request only goes to the device's own
// address, follows no redirect, and is limited in size and time.
import { request } from 'node:http';
import { PeerError } from '../../../lib/errors.ts';
import { RENDERER_RESPONSE_BYTES_MAX, RENDERER_TIMEOUT_MS } from '../../../lib/limits.ts';
import { readUnicode } from '../../../lib/text/unicode.ts';

/** The device that a request goes to. */
export interface Target {
  /** The device's name in error messages. */
  readonly name: string;
  readonly localHost: string;
  readonly signal?: AbortSignal;
}

export interface HttpResponse {
  readonly status: number;
  readonly text: string;
}

interface Post {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly timeoutMs: number;
}

/** Resolves a URL that a device sent. Returns undefined unless it is a plain HTTP URL at the device's own address. */
export function urlAt(host: string, { url, base }: { url: string; base?: string }): string | undefined {
  if (url === '' || !URL.canParse(url, base)) return undefined;
  const { protocol, hostname, username, password, href } = new URL(url, base);
  return protocol === 'http:' && hostname === host && username === '' && password === '' ? href : undefined;
}

export const badResponse = ({ name }: Target, reason: string): PeerError =>
  new PeerError('BAD_MESSAGE', `${name} sent an invalid response (${reason}). Try restarting it.`);

/** Sends a GET or a POST to a URL that `urlAt` returned. */
export function send(target: Target, url: string, post?: Post): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = request(url, {
      method: post === undefined ? 'GET' : 'POST',
      headers: post && { ...post.headers, 'Content-Length': Buffer.byteLength(post.body) },
      // Small devices drop idle connections without notice, so every request gets a new one.
      agent: false,
      localAddress: target.localHost,
      signal: target.signal,
    });
    const fail = (error: PeerError): void => {
      clearTimeout(timer);
      reject(error);
      outgoing.destroy();
    };
    const advice = "Check that it's switched on and connected.";
    const timer = setTimeout(
      () => fail(new PeerError('TIMED_OUT', `${target.name} isn't responding. ${advice}`)),
      post?.timeoutMs ?? RENDERER_TIMEOUT_MS,
    );
    const onError = (cause: NodeJS.ErrnoException): void =>
      fail(
        cause.code?.startsWith('HPE_')
          ? badResponse(target, 'broken HTTP')
          : new PeerError('NO_PEER', `Couldn't reach ${target.name}. ${advice}`, { cause }),
      );

    outgoing.on('error', onError);
    outgoing.on('response', (response) => {
      const parts: Buffer[] = [];
      let size = 0;
      response.on('error', onError);
      response.on('data', (part: Buffer) => {
        size += part.length;
        if (size > RENDERER_RESPONSE_BYTES_MAX) fail(badResponse(target, 'too large'));
        else parts.push(part);
      });
      response.on('end', () => {
        clearTimeout(timer);
        resolve({ status: response.statusCode ?? 0, text: readUnicode(Buffer.concat(parts)) });
      });
    });
    outgoing.end(post?.body);
  });
}
