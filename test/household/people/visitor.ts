// Calls a computer's API as a person with an account, or as a stranger.
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { json } from 'node:stream/consumers';
import type { ErrorJson } from '../../../lib/api/fields.ts';
import {
  type AnyInput,
  type InputArguments,
  type JsonRoute,
  type Output,
  prepare,
  type RouteName,
} from '../../../lib/api/request.ts';
import { codeOf, type ErrorCode, PeerError } from '../../../lib/errors.ts';
import type { World } from '../action.ts';
import type { Profile } from './model.ts';

/** A login expires after 90 days. */
const LOGIN_DAYS = 80;

export class Visitor {
  readonly #url: string;
  readonly #pass: string | undefined;

  constructor(url: string, pass?: string) {
    this.#url = url;
    this.#pass = pass;
  }

  async api<Name extends JsonRoute>(name: Name, ...[input]: InputArguments<Name>): Promise<Output<Name>> {
    return (await json(await this.send(name, input))) as Output<Name>;
  }

  async send(name: RouteName, input?: AnyInput, file?: string | Buffer): Promise<IncomingMessage> {
    const { method, path, body } = prepare(name, input);
    const headers = {
      ...(body && { 'content-type': file ? 'application/octet-stream' : 'application/json' }),
      ...(this.#pass && { authorization: `Bearer ${this.#pass}` }),
    };
    const sent = request(this.#url + path, { method, headers }).end(file ?? body);
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    if (response.statusCode === 200) return response;
    const { error } = (await json(response)) as ErrorJson;
    throw new PeerError(error.code as ErrorCode, `${name}: ${error.message}`);
  }
}

export const passwordOf = ({ people: [person] }: Profile): string => `the password of ${person}`;

/** Checking a password is slow on purpose, so a person logs in once for all computers of their network. */
const logins = new WeakMap<Profile, { readonly pass: string; readonly day: number }>();

/** Someone without an account needs no login on an open network, and uses the computer's own on a private one. */
export async function visit({ house, model }: World, computer: string, profile?: Profile): Promise<Visitor> {
  const { httpUrl, core } = house.peer(computer);
  if (!profile?.account) return new Visitor(httpUrl, model.householdOf(computer).joinCode && core.token);
  let login = logins.get(profile);
  if (!login || model.day - login.day > LOGIN_DAYS) {
    const body = { name: profile.name, password: passwordOf(profile) };
    login = { pass: (await new Visitor(httpUrl).api('POST /api/login', { body })).pass, day: model.day };
    logins.set(profile, login);
  }
  return new Visitor(httpUrl, login.pass);
}

/** @returns undefined if the request is refused with one of these codes */
export const unlessRefused = <T>(response: Promise<T>, ...codes: ErrorCode[]): Promise<T | undefined> =>
  response.catch((error: unknown) => (codes.includes(codeOf(error) as ErrorCode) ? undefined : Promise.reject(error)));
