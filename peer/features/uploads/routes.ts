// Routes for adding music, and for deleting files.
import type { uploadRoutes } from '../../../lib/api/uploads.ts';
import { type Caller, isOwner, viewerOf } from '../../http/auth/viewers.ts';
import { limitTest } from '../../http/auth/request-scope.ts';
import type { Handlers } from '../../http/route.ts';
import type { UploadRef } from './requests.ts';
import type { MusicUploads } from './uploads.ts';

/** On a private network, only the person who started an upload may see or change it. */
async function uploadOf(call: Caller & { readonly params: { readonly id: string } }): Promise<UploadRef> {
  const viewer = await viewerOf(call);
  return { id: call.params.id, caller: viewer.isUnrestricted ? null : (viewer.profile ?? '') };
}

export const uploadHandlers = (uploads: MusicUploads): Handlers<typeof uploadRoutes> => ({
  'GET /api/inbox': () => uploads.setting(),

  'POST /api/inbox': ({ body }) => uploads.change(body.path, body.quotaBytes),

  'GET /api/uploads': async ({ core, scope }) => {
    const { inboxes, recent } = await uploads.list();
    const isAllowed = await limitTest(core, scope);
    const shown = recent.map((upload) => ({
      ...upload,
      albums: upload.albums.filter(({ id }) => isAllowed(id ?? '')),
    }));
    return { inboxes, recent: shown };
  },

  'POST /api/uploads': async ({ who, body, core }) => {
    const upload = await uploads.create(who.name, body.files, body.inbox);
    // Only a listed person can be renamed, and so keep their uploads under a new name.
    await core.people(({ profiles }) => profiles.introduce(who));
    return upload;
  },

  'POST /api/uploads/:id/files/:index': async (call) => {
    const { params, query, request } = call;
    const at = { index: params.index, offset: query.offset };
    try {
      const body = request.raw.iterator({ destroyOnReturn: false });
      return { receivedBytes: await uploads.append(await uploadOf(call), at, body) };
    } finally {
      // A browser only reads an error after it has sent the whole body.
      request.raw.resume();
    }
  },

  'POST /api/uploads/:id/finish': async (call) => uploads.act(await uploadOf(call), 'finish'),

  'GET /api/uploads/:id': async (call) => uploads.act(await uploadOf(call), 'show'),

  'POST /api/uploads/:id/cancel': async (call) => {
    await uploads.act(await uploadOf(call), 'cancel');
    return { ok: true };
  },

  'POST /api/uploads/:id/undo': async (call) => {
    const { core, params, body } = call;
    // In an open house, anyone can use any name.
    const proof = core.open
      ? { profile: null, undoKey: body.undoKey ?? null }
      : { profile: (await viewerOf(call)).profile ?? null, undoKey: null };
    return uploads.undo(params.id, { ...proof, isOwner: await isOwner(call) });
  },

  'POST /api/files/delete': ({ body }) => uploads.deleteFiles(body.computer, body.files),
});
