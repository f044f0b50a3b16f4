// People of a closed network, and what this browser may do with them.
import type { UserJson } from '../../lib/api/users.ts';
import { useQuery } from '../api/use-query.ts';
import { profileIdOf, session } from '../api/session.ts';

export interface Users {
  /** Undefined before the first answer. */
  readonly all: readonly UserJson[] | undefined;
  readonly me: UserJson | undefined;
  /** Whether this browser may add and remove people: as an owner, or with the computer's login if there is no owner. */
  readonly isManager: boolean;
  readonly error: Error | undefined;
}

export function useUsers(): Users {
  const { open = true, owner = false, user } = session.value ?? {};
  const { value: all, error } = useQuery('GET /api/users', open ? null : {}, [
    'accounts',
    'profiles',
    'privacy',
    'network',
  ]).value;
  const hasOwner = all?.some(({ rank }) => rank === 'owner') ?? true;
  return {
    all,
    me: all?.find(({ name }) => user && profileIdOf(name) === profileIdOf(user.name)),
    isManager: user ? user.rank === 'owner' : owner && !hasOwner,
    error,
  };
}
