// The types of route handlers. They follow from the declarations in lib/api.
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Api } from '../../lib/api/index.ts';
import type { RouteName } from '../../lib/api/request.ts';
import type { InputPart, ResponseOf, Validated } from '../../lib/api/route.ts';
import type { LazyList } from '../../lib/collections/lazy-list.ts';
import type { Core } from '../core/core.ts';
import type { Access } from './auth/access.ts';
import type { JoinAttempts } from './auth/join-attempts.ts';
import type { PersonLogins } from './auth/login.ts';
import type { OpenResponses } from './auth/open-responses.ts';
import type { Outsiders } from './auth/outsiders.ts';
import type { PlayUrls } from '../streaming/play-urls.ts';
import type { EventStreams } from './events.ts';
import type { LogStreams } from './log-streams.ts';
import type { RequestScope } from './auth/request-scope.ts';
import type { NamedProfile } from '../user-data/base/profile.ts';

/** State shared by all requests to one server. */
export interface RouteContext {
  readonly core: Core;
  readonly access: Access;
  readonly outsiders: Outsiders;
  readonly persons: PersonLogins;
  readonly joinAttempts: JoinAttempts;
  readonly running: OpenResponses;
  readonly playUrls: PlayUrls;
  readonly events: EventStreams;
  readonly logStreams: LogStreams;
  readonly version: string;
}

/** One request to a route, with its input validated. */
export interface RouteCall<R> extends RouteContext {
  readonly params: Validated<R, 'params'>;
  readonly query: Validated<R, 'query'>;
  readonly body: Validated<R, 'body'>;
  /** The person that `body.profile` names. The caller may act as them. */
  readonly who: Validated<R, 'body'> extends { readonly profile: string } ? NamedProfile : NamedProfile | undefined;
  /** The way to the library, for routes that declare a scope which limits them. */
  readonly scope: R extends { readonly scope: 'chosen' | 'limit' } ? RequestScope : undefined;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

/** One part of a route's validated input, for helpers of its handler. */
export type InputOf<Name extends RouteName, Part extends InputPart> = Validated<Api[Name], Part>;

type OrLazy<Value> = Value extends readonly (infer Item)[] ? Value | LazyList<Item> : Value;

/** A response, in which the lists at the top may be lazy. */
type Streamable<Response> = Response extends readonly unknown[]
  ? OrLazy<Response>
  : Response extends object
    ? { readonly [Field in keyof Response]: OrLazy<Response[Field]> }
    : Response;

export type Handlers<Table> = {
  readonly [Name in keyof Table]: (
    call: RouteCall<Table[Name]>,
  ) => Streamable<ResponseOf<Table[Name]>> | Promise<Streamable<ResponseOf<Table[Name]>>>;
};
