// Turns a request's login into a `Viewer`, which decides what private data the response may contain.
import type { FastifyRequest } from 'fastify';
import { PeerError } from '../../../lib/errors.ts';
import type { Core } from '../../core/core.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { type Identity, Viewer } from '../../user-data/viewer.ts';
import { openScope, type RequestScope } from './request-scope.ts';
import type { Access } from './access.ts';

export interface Caller {
  readonly core: Core;
  readonly access: Access;
  readonly request: FastifyRequest;
}

export interface ScopedCaller extends Caller {
  readonly scope: RequestScope;
}

/** Owners see no more than members do. */
export const identityOfAccount = ({ rank, profile }: Account): Identity => ({
  kind: rank === 'guest' ? 'guest' : 'member',
  profile,
});

export function identityOfVisitor(visitor: Awaited<ReturnType<Access['visitorOf']>>): Identity {
  if (visitor.kind === 'person') return identityOfAccount(visitor.account);
  return visitor.kind === 'machine' ? { kind: 'unrestricted' } : { kind: 'guest', profile: undefined };
}

export const identityOf = async ({ access, request }: Caller): Promise<Identity> =>
  identityOfVisitor(await access.visitorOf(request));

export async function viewerOf(caller: Caller): Promise<Viewer> {
  const identity = await identityOf(caller);
  return caller.core.people((people) => new Viewer(people, identity));
}

/** A request's scope, within the limit of the person who has logged in. @param chosen the library that it names */
export async function scopeFor(caller: Caller, chosen: number | undefined): Promise<RequestScope> {
  const identity = await identityOf(caller);
  const profile = identity.kind === 'unrestricted' ? undefined : identity.profile;
  return openScope(caller.core, profile, chosen === undefined ? undefined : [chosen]);
}

export const isOwner = ({ access, core, request }: Caller): Promise<boolean> =>
  access.check(request, { audience: 'owner', open: core.open }).then(Boolean, () => false);

/** The profile with this name, if the caller may act as it. @throws PeerError FORBIDDEN */
export async function ownProfile(caller: Caller, name: string, things: string): Promise<Profile> {
  const { profile } = await caller.core.person(name);
  const viewer = await viewerOf(caller);
  if (viewer.isUnrestricted || viewer.profile === profile) return profile;
  throw new PeerError('FORBIDDEN', `you can only see your own ${things}`);
}

/** The profile with this name, if the caller may see its listening. @throws PeerError FORBIDDEN */
export async function readableProfile(caller: Caller, person: string): Promise<Profile> {
  const { profile, name } = await caller.core.person(person);
  const viewer = await viewerOf(caller);
  if (viewer.seesListeningOf(profile)) return profile;
  throw new PeerError(
    'FORBIDDEN',
    viewer.isGuest ? 'guests can only see their own listening' : `${name}'s listening is private`,
  );
}
