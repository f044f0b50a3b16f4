// Routes for a person's limit to some libraries, and for the reminder of missing ones.
import type { libraryLimitRoutes } from '../../../lib/api/library-limits.ts';
import { PeerError } from '../../../lib/errors.ts';
import { libraryIdOf } from '../../../lib/music/libraries.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import type { People } from '../../user-data/user-data.ts';
import { readableProfile } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { written } from '../shared.ts';
import { answersToOwner, forbidden, inClosed, manages, restrictableAccount } from './users.ts';

/** Returns the house's spelling of each name. A limit may keep a library that has gone. @throws PeerError NOT_FOUND */
function knownNames(typed: readonly string[], { libraryNames, privacy }: People, profile: Profile): string[] {
  const known = ['Music', 'Books', ...libraryNames.all()];
  const allowed = [...known, ...(privacy.libraryLimitOf(profile) ?? [])];
  const names = typed.map((name) => {
    const found = allowed.find((one) => libraryIdOf(one) === libraryIdOf(name));
    if (found !== undefined) return found;
    throw new PeerError('NOT_FOUND', `there is no library named ${name}; choose from: ${known.join(', ')}`);
  });
  return [...new Set(names)];
}

export const libraryLimitHandlers: Handlers<typeof libraryLimitRoutes> = {
  'GET /api/library-limit': async (call) => {
    const profile = await readableProfile(call, call.query.profile);
    return call.core.people((people) => {
      const libraries = people.privacy.libraryLimitOf(profile) ?? null;
      return { libraries, locked: libraries !== null && answersToOwner(people, profile) };
    });
  },

  'POST /api/users/libraries': async ({ body: { user, libraries }, core, access, request }) => {
    const visitor = await access.visitorOf(request);
    if (libraries) {
      return written(
        inClosed(core, (people) => {
          const account = restrictableAccount(visitor, people, user);
          return people.privacy.limitToLibraries(account, knownNames(libraries, people, account.profile));
        }),
      );
    }

    // A limit follows its person into houses where they have no account. In an open one, they lift it themselves.
    return written(
      core.people((people) => {
        if (!core.open && !manages(visitor, people)) throw forbidden(visitor, people);
        const who = people.accounts.all().find(({ id }) => id === user) ?? people.profiles.named(user);
        if (!people.profiles.isUsed(who.name)) throw new PeerError('NOT_FOUND', `there is no person named ${user}`);
        return people.privacy.limitToLibraries(who, undefined);
      }),
    );
  },

  'POST /api/missing-libraries/dismiss': ({ core }) =>
    written(core.people(({ libraryNames }) => libraryNames.dismissMissing())),
};
