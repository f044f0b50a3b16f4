// Calls the API of another Subsonic server, such as Navidrome. The login travels in the request body, which keeps it out
// of access logs and error messages.
import { createHash, randomBytes } from 'node:crypto';
import { codeOf, messageOf, PeerError } from '../../../lib/errors.ts';
import { JsonLimits } from '../../../lib/text/json-limits.ts';
import {
  IMPORT_SERVER_RESPONSE_BYTES_MAX,
  IMPORT_SERVER_RESPONSE_MS,
  IMPORT_SERVER_RESPONSE_VALUES_MAX,
} from '../../../lib/limits.ts';
import { formatBytes } from '../../output/text.ts';

export interface ServerLogin {
  /** From `serverAddress`. */
  readonly address: URL;
  readonly user: string;
  readonly password: string;
}

/** An object in a response, whose fields may be of any type. */
export type Fields = Readonly<Record<string, unknown>>;
type Parameters = Readonly<Record<string, string>>;

export const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value ? (value as Fields) : {});

/** Subsonic's error codes for a missing parameter, an old server, and two kinds of unsupported login. */
const NO_TOKENS: readonly unknown[] = [10, 30, 41, 42];
const WRONG_LOGIN = 40;

/** Also accepts the address of the server's web app, as copied from a browser. @throws PeerError BAD_USAGE */
export function serverAddress(typed: string): URL {
  const url = URL.canParse(typed) ? new URL(typed) : undefined;
  // The address is not repeated in these errors, because it may contain a password.
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:')
    throw new PeerError('BAD_USAGE', 'the server address is invalid; it should look like http://nas.local:4533');
  if (url.username || url.password)
    throw new PeerError('BAD_USAGE', 'remove the login from the server address, and use --user instead');
  return new URL(`${url.origin}${url.pathname.replace(/(?:\/(?:app|rest))?\/*$/, '')}/`);
}

async function bodyOf(response: Response, host: string): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response.body ?? []) {
    bytes += chunk.byteLength;
    if (bytes > IMPORT_SERVER_RESPONSE_BYTES_MAX)
      throw new PeerError(
        'TOO_LARGE',
        `${host} sent more than ${formatBytes(IMPORT_SERVER_RESPONSE_BYTES_MAX)} at once`,
      );
    chunks.push(chunk);
  }
  return new TextDecoder().decode(Buffer.concat(chunks));
}

/** Following a redirect would send the login to an address that the user didn't choose. */
function redirected(from: URL, location: string): PeerError {
  const to = URL.canParse(location, from.href) ? new URL(location, from) : from;
  const address = to.origin + to.pathname.replace(/\/rest\/.*/, '');
  return new PeerError('BAD_USAGE', `${from.host} redirects to ${address}; if that is your server, use that address`);
}

async function post(address: URL, method: string, parameters: Parameters): Promise<Fields> {
  const url = new URL(`rest/${method}.view`, address);
  const signal = AbortSignal.timeout(IMPORT_SERVER_RESPONSE_MS);
  let response: Response;
  let text: string;
  try {
    const body = new URLSearchParams({ ...parameters, c: 'spotify-peer', f: 'json' });
    response = await fetch(url, { method: 'POST', body, redirect: 'manual', signal });
    text = await bodyOf(response, url.host);
  } catch (error) {
    if (error instanceof PeerError) throw error;
    if (signal.aborted) throw new PeerError('TIMED_OUT', `${url.host} took too long to respond; try again later`);
    const cause = (error as Error).cause ?? error;
    const message = `cannot reach ${url.host} (${codeOf(cause) ?? messageOf(cause)}); check the address and that the server is running`;
    throw new PeerError('CONNECTION_REFUSED', message, { cause });
  }

  const location = response.headers.get('location');
  if (location !== null && response.status >= 300 && response.status < 400) throw redirected(url, location);

  // Some servers report Subsonic errors with an HTTP error status, so the body decides.
  const result = fieldsOf(fieldsOf(parsed(text))['subsonic-response']);
  if (typeof result['status'] === 'string') return result;
  const message = `${address.href} did not respond like a Subsonic server (HTTP status ${response.status}); check the address`;
  throw new PeerError('UNSUPPORTED', message);
}

function parsed(text: string): unknown {
  const limits = { charactersMax: IMPORT_SERVER_RESPONSE_BYTES_MAX, valuesMax: IMPORT_SERVER_RESPONSE_VALUES_MAX };
  try {
    new JsonLimits(limits).check(text);
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const errorCodeOf = (response: Fields): unknown => fieldsOf(response['error'])['code'];

/** The server's own message is left out, because it could repeat the password. */
function checked(response: Fields, method: string, { address, user }: ServerLogin): Fields {
  if (response['status'] === 'ok') return response;
  const code = Number(errorCodeOf(response));
  if (code === WRONG_LOGIN)
    throw new PeerError('FORBIDDEN', `${address.host} rejected the login of ${user}; check the username and password`);
  throw new PeerError('BAD_MESSAGE', `${address.host} refused ${method} with Subsonic error ${code}; check its log`);
}

/** Calls a method of the API. @throws PeerError BAD_MESSAGE if the server refuses the call; other codes otherwise */
export type Call = (method: string, parameters?: Parameters) => Promise<Fields>;

/** Uses a salted token, and sends the password itself only to a server that says it cannot check tokens. */
export async function logIn(login: ServerLogin): Promise<Call> {
  const { address, user, password } = login;
  const salt = randomBytes(8).toString('hex');
  const token = createHash('md5').update(password).update(salt).digest('hex');

  let proof: Parameters = { u: user, v: '1.13.0', s: salt, t: token };
  let response = await post(address, 'ping', proof);
  if (NO_TOKENS.includes(errorCodeOf(response))) {
    proof = { u: user, v: '1.8.0', p: `enc:${Buffer.from(password).toString('hex')}` };
    response = await post(address, 'ping', proof);
  }
  checked(response, 'ping', login);

  return async (method, parameters) => checked(await post(address, method, { ...parameters, ...proof }), method, login);
}
