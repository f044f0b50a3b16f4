// A request of the sweep, and how it is sent.
import { buffer } from 'node:stream/consumers';
import { send } from '../http.ts';

export interface SweepRequest {
  /** The route or call, and what tells this request from its others. */
  readonly name: string;
  /** Whether it may change what later requests answer. These are made last. */
  readonly isWrite: boolean;
  /** Whether only the computer's own login may make it. */
  readonly needsComputer?: boolean;
  /** @param call counts the calls of this request, so that each can create something new */
  prepare(call: number): { readonly method: string; readonly path: string; readonly body?: string | undefined };
}

/** Why a route or call isn't timed. */
export interface LeftOut {
  readonly name: string;
  readonly reason: string;
}

export interface Answer {
  readonly isRefused: boolean;
  /** Whether it was refused because changes came too fast. */
  readonly isBusy: boolean;
  readonly body: Buffer;
}

export async function ask(http: string, token: string, request: SweepRequest, call: number): Promise<Answer> {
  const { method, path, body } = request.prepare(call);
  const headers = {
    authorization: `Bearer ${token}`,
    ...(body !== undefined && { 'content-type': 'application/json' }),
  };
  const response = await send(http + path, { method, headers }, body);
  const bytes = await buffer(response);
  const isRefused = (response.statusCode ?? 0) >= 400 || bytes.subarray(0, 150).includes('"failed"');
  return { isRefused, isBusy: isRefused && bytes.includes('too many changes'), body: bytes };
}

/** Makes a variant of a request from each value, under the same name. */
export const mapValues = <T, U>(values: Readonly<Record<string, T>>, map: (value: T) => U): Record<string, U> =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, map(value)]));
