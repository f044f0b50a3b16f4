// Logs music apps in, by every method that the Subsonic protocol has. Where people have accounts, each of their apps
// has a password of its own. Elsewhere an app may give any name, with the password that the whole network shares.
import { createHmac, hash, timingSafeEqual } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { spellingsOf } from '../../../lib/crypto/app-password.ts';
import { WRONG_PASSWORD_MS } from '../../../lib/limits.ts';
import type { Core } from '../../core/core.ts';
import type { AppLogin } from '../../user-data/logins.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';
import { Refusal } from './response.ts';
import { command } from '../../../lib/system/command.ts';

const digest = (text: string): Buffer => hash('sha256', text, 'buffer');
const same = (a: string, b: string): boolean => timingSafeEqual(digest(a), digest(b));

/** All tokens have the same length, so they can be compared in constant time without hashing them first. */
function isTokenOf(token: string, { password, salt }: { readonly password: string; readonly salt: string }): boolean {
  const given = Buffer.from(token.toLowerCase());
  const right = Buffer.from(hash('md5', password + salt));
  return given.length === right.length && timingSafeEqual(given, right);
}

/** Tries the exact password first, since nearly all apps send that. */
const fitsAnySpelling = ({ fits }: Login, password: string): boolean =>
  fits(password) || spellingsOf(password).some(fits);

interface Login {
  /** Undefined for an API key, which comes without a name. */
  readonly name: string | undefined;
  readonly fits: (password: string) => boolean;
}

/** The person who uses an app. */
export interface Listener extends NamedProfile {
  /** Undefined where nobody has an account. */
  readonly app?: AppLogin;
}

type LoginPeer = Pick<Core, 'appPasswords' | 'logins' | 'open' | 'people'>;

/** @throws Refusal, after a second's delay if the password is wrong */
export async function logIn(parameters: URLSearchParams, peer: LoginPeer, call: string): Promise<Listener> {
  const passwords = await peer.appPasswords();
  const ofNetwork = passwords.length > 0;
  const login = loginFor(call, parameters, ofNetwork);
  const listener = ofNetwork
    ? await anybodyOf(login.name === undefined ? keyLogin(parameters.get('apiKey') ?? '') : login, passwords, peer)
    : await personOf(login, peer);
  if (listener) return listener;

  await sleep(WRONG_PASSWORD_MS);
  const help = ofNetwork
    ? `\`${command('status')}\` shows the password for music apps`
    : `each app needs its own, from \`${command('user app-password NAME LABEL')}\``;
  throw new Refusal(login.name === undefined ? 'badKey' : 'wrongLogin', `wrong password; ${help}`);
}

/** Finds the app of a person by its password. */
async function personOf(login: Login, peer: LoginPeer): Promise<Listener | undefined> {
  if (peer.open) return undefined;
  return peer.people((people) => {
    const app = peer.logins.apps(people, login.name).find(({ password }) => fitsAnySpelling(login, password));
    if (app === undefined) return undefined;
    // The app doesn't have to wait until the day of its last use is recorded.
    void people.accounts.used(app.account.id, app.app).catch(() => undefined);
    return { profile: app.account.profile, name: app.account.name, app };
  });
}

/** Whether an app's password still works: the house is still private, and the password hasn't been removed. */
export const isLoginValid = (peer: LoginPeer, { account, app }: AppLogin): Promise<boolean> =>
  peer.people((people) => !peer.open && peer.logins.apps(people, account.profile).some((one) => one.app === app));

/** Accepts the network's shared password, under any name. */
async function anybodyOf(login: Login, passwords: readonly string[], peer: LoginPeer): Promise<Listener | undefined> {
  if (!passwords.some((password) => fitsAnySpelling(login, password))) return undefined;
  return peer.people(({ profiles }) => {
    try {
      return profiles.named(login.name ?? '');
    } catch (error) {
      throw new Refusal('wrongLogin', (error as Error).message);
    }
  });
}

/** The one call that a station's key is good for. It is not part of the protocol. */
export const STREAM_STATION = 'streamStation';

/** Apps open a station's address without adding their login, and they show and share it. So the address holds a key
 *  that only plays this station. Like the password that it comes from, it outlasts restarts and can be revoked. */
export const stationKeyOf = (station: string, { password }: { readonly password: string }): string =>
  createHmac('sha256', password).update(`${STREAM_STATION} ${station}`).digest('hex').slice(0, 32);

/** The one call that the key in the address of an artist's picture is good for. It is not part of the protocol. */
export const GET_ARTIST_IMAGE = 'getArtistImage';

/** Like a station's key, this key stops working when the password that it comes from does. */
export const artistImageKeyOf = (password: string): string =>
  createHmac('sha256', password).update(GET_ARTIST_IMAGE).digest('hex').slice(0, 32);

/** The address names nobody, so a private network finds the app by the key alone. */
const artistImageLogin = (key: string, isOpen: boolean): Login => ({
  name: isOpen ? 'nobody' : undefined,
  fits: (password) => same(key, artistImageKeyOf(password)),
});

function loginFor(call: string, parameters: URLSearchParams, isOpen: boolean): Login {
  const key = parameters.get('key');
  if (key !== null && call === GET_ARTIST_IMAGE) return artistImageLogin(key, isOpen);
  return key !== null && call === STREAM_STATION ? stationLogin(parameters) : loginIn(parameters);
}

function stationLogin(parameters: URLSearchParams): Login {
  const [name = '', station = '', key = ''] = ['u', 'id', 'key'].map((one) => parameters.get(one) ?? '');
  return { name, fits: (password) => same(key, stationKeyOf(station, { password })) };
}

function loginIn(parameters: URLSearchParams): Login {
  const apiKey = parameters.get('apiKey');
  const [name, password, token, salt] = ['u', 'p', 't', 's'].map((key) => parameters.get(key) ?? undefined);

  if (apiKey !== null) {
    if (name !== undefined || password !== undefined || token !== undefined)
      throw new Refusal('twoLogins', 'send either an API key or a name and a password');
    return { name: undefined, fits: (right) => same(apiKey, right) };
  }

  if (name === undefined) throw new Refusal('parameterMissing', 'the parameter u (user name) is missing');
  if (password && token) throw new Refusal('twoLogins', 'send either a password or a token');

  // airsonic-refix always sends both, and leaves one of them empty.
  if (password !== undefined && !token) return { name, fits: (right) => same(plain(password), right) };

  if (token === undefined) throw new Refusal('parameterMissing', 'the parameter p or t (password or token) is missing');
  if (salt === undefined) throw new Refusal('parameterMissing', 'the parameter s (token salt) is missing');
  return { name, fits: (right) => isTokenOf(token, { password: right, salt }) };
}

/** Reads an API key such as `anna:lusab-babad`. The network's shared password identifies nobody, so the key has to
 *  include a name. */
function keyLogin(key: string): Login {
  const colon = key.lastIndexOf(':');
  if (colon < 1)
    throw new Refusal(
      'badKey',
      'an API key is a name and a password for music apps, separated by a colon, such as anna:lusab-babad',
    );
  return { name: key.slice(0, colon), fits: (right) => same(key.slice(colon + 1), right) };
}

/** Some apps send the password as hexadecimal digits, which hides it from a glance. */
const plain = (password: string): string =>
  password.startsWith('enc:') ? Buffer.from(password.slice('enc:'.length), 'hex').toString() : password;
