// What every call of the Subsonic protocol gets, and may answer.
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Core } from '../../core/core.ts';
import type { PlayUrls } from '../../streaming/play-urls.ts';
import type { RequestScope } from '../auth/request-scope.ts';
import type { Content, Format } from './response.ts';
import type { Listener } from './login.ts';
import type { Parameters } from './parameters.ts';

export interface Call {
  readonly peer: Core;
  /** The person who logged in. */
  readonly who: Listener;
  /** The way to the library. */
  readonly scope: RequestScope;
  readonly parameters: Parameters;
  readonly format: Format;
  readonly playUrls: PlayUrls;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

/** Returns what the envelope contains, or null after it has sent bytes itself. */
export type Endpoint = (call: Call) => Content | null | Promise<Content | null>;

export type Endpoints = Readonly<Record<string, Endpoint>>;
