// Routes for the trash, for restoring and verifying files, and for backups.
import type { recoveryRoutes } from '../../../lib/api/recovery.ts';
import { PeerError } from '../../../lib/errors.ts';
import { backupName } from '../../recovery/backup/automatic.ts';
import { shownName } from '../../recovery/outcome.ts';
import { toTrashJson } from '../../recovery/trash-json.ts';
import { withoutKept } from '../../recovery/undone-uploads.ts';
import { disposition } from '../audio.ts';
import { viewerOf } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { pageOf, written } from '../shared.ts';

export const recoveryHandlers: Handlers<typeof recoveryRoutes> = {
  'GET /api/trash': async ({ query, core, scope, access, request }) => {
    // Nothing records which library a deleted song was in.
    if (scope.limit) return { total: 0, withCopy: 0, songs: [] };

    await core.storage.noticeDisk();
    const { catalog, trash, members } = await core.session();
    const isComputerLogin = await access.managesComputer(request);

    const { trashed, undone } = core.hooks.uploadsInTrash;
    const uploaded = await trashed.list();
    const seesPaths = uploaded.some(({ fileOf }) => fileOf) && isComputerLogin;
    const paths = seesPaths ? await undone.deletedPaths() : undefined;
    const library = await catalog.library();
    return toTrashJson(await trash.songsIn({ withLeftOut: isComputerLogin }), {
      library,
      uploaded,
      paths,
      isOnline: members.isOnline,
      nameOf: (peer) => (peer === core.id ? core.name : shownName(members, peer)),
      emptiesFilesOf: (peer) => !core.open || peer === core.id,
      othersToEmpty: (song) => trash.othersToEmpty(song).map((peer) => shownName(members, peer)),
      search: query.q,
      page: (songs) => pageOf(songs, query),
    });
  },

  'POST /api/trash/empty': async ({ core, access, request }) => {
    const withLeftOut = await access.managesComputer(request);
    await core.hooks.uploadsInTrash.trashed.discard('all');
    return written((await core.session()).trash.empty({ withLeftOut }));
  },

  'POST /api/trash/remove': async ({ body, core, access, request }) => {
    const { trash } = await core.session();
    const { trashed } = core.hooks.uploadsInTrash;
    const scope = { withLeftOut: await access.managesComputer(request) };
    const songs = await trash.songsIn(scope);

    // A song's copies go with the last of its deleted files, behind which the song was hidden.
    const chosen = new Set(body.songs);
    const kept = await trashed.list();
    const listed = new Set(withoutKept(songs, kept).map(({ id }) => id));
    const staying = kept.filter(({ id }) => !chosen.has(id));
    const uncovered = withoutKept(songs, staying).flatMap(({ id }) => (listed.has(id) ? [] : id));

    const uploaded = await trashed.discard(body.songs);
    const { acknowledged, removed } = await trash.remove([...chosen, ...uncovered], scope);

    // A song of an undone upload may also be in the ordinary trash.
    const gone = new Set([...uploaded, ...removed].filter((id) => chosen.has(id)));
    // An upload that another computer keeps is still listed.
    for (const { id } of await trashed.known()) gone.delete(id);
    return { acknowledged, removed: gone.size };
  },

  'POST /api/trash/put-back': ({ body, core }) => core.putBack.run(body.songs),

  'GET /api/verify': ({ core }) => core.verification.latest,

  'POST /api/verify': ({ body, core }) => core.verification.verify(body.songs),

  'POST /api/verify/repair': ({ body: { songs, knownOnly }, core }) => {
    if (songs && knownOnly) throw new PeerError('BAD_USAGE', 'specify either songs or knownOnly, not both');
    return core.verification.verify(knownOnly ? 'damaged' : songs, 'repair');
  },

  'POST /api/verify/accept': ({ body: { songs, all = false }, core }) => {
    if (all === (songs !== undefined)) throw new PeerError('BAD_USAGE', 'specify either songs or all');
    return core.verification.verify(songs, 'accept');
  },

  'POST /api/verify/cancel': ({ core }) => core.verification.cancel(),

  'GET /api/restore': ({ core }) => core.restore.latest,

  'POST /api/restore': async ({ body, core }) => {
    await core.storage.noticeDisk();
    return core.restore.start(body);
  },

  'POST /api/restore/preview': ({ body, core }) => core.restore.preview(body),

  'POST /api/restore/cancel': ({ core }) => core.restore.cancel(),

  'GET /api/backup': async ({ core, reply }) =>
    reply
      .type('application/gzip')
      .header('content-disposition', `attachment; filename="${backupName(Date.now())}"`)
      .send(await core.backups.download()),

  'GET /api/backup/profile': async (call) => {
    const { core, query, reply } = call;
    const { profile, name } = await core.person(query.profile);
    const viewer = await viewerOf(call);
    if (!viewer.isUnrestricted && viewer.profile !== profile)
      throw new PeerError('FORBIDDEN', 'you can only export your own data');
    if (!(await core.people(({ profiles }) => profiles.isUsed(name))))
      throw new PeerError('NOT_FOUND', `there is no person named ${name}`);
    return reply
      .type('application/gzip')
      .header('cache-control', 'no-store')
      .header('content-disposition', disposition('attachment', backupName(Date.now(), name)))
      .send(await core.backups.download(profile));
  },

  'GET /api/backups': ({ core }) => core.backups.automatic.list(),

  'POST /api/backup/restore': async ({ body: { file, automatic }, query, core: { backups } }) => {
    if (file !== undefined && automatic === undefined) return backups.merge(Buffer.from(file, 'base64'), query);
    if (automatic !== undefined && file === undefined)
      return backups.merge(await backups.automatic.pathOf(automatic), query);
    throw new PeerError('BAD_USAGE', 'specify either file or automatic');
  },

  'POST /api/backup/upload': ({ core, query, request }) =>
    core.backups.mergeUpload({ body: request.raw, bytes: Number(request.headers['content-length']) }, query),
};
