// Routes for imports from other programs.
import type { importRoutes } from '../../../lib/api/imports.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { viewerOf } from '../../http/auth/viewers.ts';
import type { Handlers, RouteCall } from '../../http/route.ts';
import type { Import } from './import.ts';
import type { Imports } from './imports.ts';

type Call = Pick<RouteCall<(typeof importRoutes)['GET /api/imports/:id']>, 'access' | 'core' | 'params' | 'request'>;

/** On a private network, only the person that an import is for may see or change it.
 *  @throws PeerError NOT_FOUND, FORBIDDEN */
async function importOf(imports: Imports, { params, access, request }: Call): Promise<Import> {
  const found = imports.get(params.id);
  await access.checkProfile(request, found.who);
  return found;
}

/** Returns a test of whether a profile's imports are both requested and visible to the caller. Without `name`,
 *  everyone's are requested. */
async function scopeOf(call: Omit<Call, 'params'>, name: string | undefined): Promise<(profile: Profile) => boolean> {
  const viewer = await viewerOf(call);
  const wanted = name === undefined ? undefined : (await call.core.person(name)).profile;
  return (profile) => profile === (wanted ?? profile) && viewer.seesDataOf(profile, 'imports');
}

export const importHandlers = (imports: Imports): Handlers<typeof importRoutes> => ({
  'POST /api/imports': async ({ who }) => (await imports.create(who)).toJson(),

  'POST /api/imports/:id/files': async (call) => {
    const { query, request } = call;
    const target = await importOf(imports, call);
    await imports.upload(target, {
      name: query.name,
      body: request.raw,
      bytes: Number(request.headers['content-length']),
    });
    return target.toJson();
  },

  'POST /api/imports/:id/folders': async (call) => {
    const target = await importOf(imports, call);
    await imports.addFolders(target);
    return target.toJson();
  },

  'POST /api/imports/:id/preview': async (call) => (await importOf(imports, call)).start({ isPreview: true }),

  'POST /api/imports/:id/apply': async (call) =>
    (await importOf(imports, call)).start({ isPreview: false, follows: call.query.follow }),

  'GET /api/imports/:id': async (call) => (await importOf(imports, call)).toJson(),

  'GET /api/imports': async (call) => {
    const isInScope = await scopeOf(call, call.query.profile);
    return call.core.people(({ imports: pastImports, profiles }) =>
      pastImports
        .all()
        .filter(({ profile }) => isInScope(profile))
        .map(({ id, profile, atMs, files, fileCount, formats, added }) => ({
          id,
          profile: profiles.nameOf(profile),
          importedAtMs: atMs,
          // Release 0.6 left out the file names when it opened a house.
          files: files.length > 0 ? files : formats,
          fileCount,
          formats,
          added,
        })),
    );
  },

  'POST /api/imports/:id/undo': async (call) => imports.undo(call.params.id, await scopeOf(call, call.query.profile)),
});
