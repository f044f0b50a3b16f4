// Routes for profiles.
import type { ProfileJson, profileRoutes } from '../../../lib/api/profiles.ts';
import type { Handlers } from '../route.ts';

export const profileHandlers: Handlers<typeof profileRoutes> = {
  'GET /api/profiles': ({ core }) =>
    core.people(({ profiles }): ProfileJson[] => profiles.all().map(({ profile, name }) => ({ id: profile, name }))),
};
