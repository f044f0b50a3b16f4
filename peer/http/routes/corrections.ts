// Routes for corrections, the tags and covers that people edit for the whole house, and for splitting and merging the
// versions of a song or album.
import type { correctionRoutes } from '../../../lib/api/corrections.ts';
import { PeerError } from '../../../lib/errors.ts';
import { CHOSEN_COVER_BYTES_MAX, VERSION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { limitTest } from '../auth/request-scope.ts';
import type { Handlers } from '../route.ts';
import { pageOf, type ScopedCall, songData, withSongs, written } from '../shared.ts';
import type { WrittenJson } from '../../../lib/api/fields.ts';
import { typedName } from '../../../lib/typed-names.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { Core } from '../../core/core.ts';
import {
  choicesOf,
  correctionsOf,
  type Grouped,
  groupOf,
  isEdited,
  merged,
  partsOf,
  split,
  splitSongs,
  undone,
} from '../../library/versions.ts';
import type { NamedProfile } from '../../user-data/base/profile.ts';

/** Side lengths to try for a chosen cover. The first is enough for a screen. A smaller one follows if the picture still
 *  takes too many bytes, since every machine keeps it. */
const COVER_PIXELS = [1_000, 700, 500];

/** @throws PeerError NOT_FOUND if any of these songs or albums is outside the limit */
async function checkLimit({ core, scope }: ScopedCall, ids: readonly string[]): Promise<void> {
  if (!ids.every(await limitTest(core, scope))) throw new PeerError('NOT_FOUND', 'there is no such song or album');
}

/** Saves the split or merge that `plan` describes. It changes whole albums, so all their songs must be in the limit. */
async function regroup(
  call: ScopedCall & { readonly who: NamedProfile; readonly params: { readonly id: string } },
  plan: (library: Library) => Grouped,
): Promise<WrittenJson> {
  const { core, who, params } = call;
  await checkLimit(call, [params.id]);
  const group = plan(await (await core.session()).catalog.library());
  await checkLimit(
    call,
    group.songs.map(({ id }) => id),
  );

  const values = correctionsOf(group);
  return written(core.people(({ corrections }) => corrections.group(who, group.field, values)));
}

export const correctionHandlers: Handlers<typeof correctionRoutes> = {
  'GET /api/versions/:id': async ({ params, core, scope }) => {
    await checkLimit({ core, scope }, [params.id]);
    const library = await (await core.session()).catalog.library();
    const whole = groupOf(library, params.id);
    const parts = partsOf(whole).map((songs) => ({ songId: songs[0].id, songs: songs.length }));
    const choices = choicesOf(library, whole).map(([best]) => ({ songId: best.id }));
    return {
      isEdited: isEdited(library, whole),
      parts: await withSongs({ core, scope }, parts),
      songs: await withSongs({ core, scope }, choices),
    };
  },

  'POST /api/versions/:id/split': (call) => {
    const { params, body } = call;
    const name = typedName(body.name, { what: 'the name of a version', charactersMax: VERSION_CHARACTERS_MAX });
    const { part, songs } = body;
    return regroup(call, (library) => {
      const whole = groupOf(library, params.id);
      if (part && !songs) return split(whole, { part, name });
      if (songs && !part) return splitSongs(library, whole, { songs, name });
      throw new PeerError('BAD_USAGE', 'specify either a part or songs to split off');
    });
  },

  'POST /api/versions/:id/merge': async (call) => {
    const { other } = call.body;
    await checkLimit(call, [other]);
    return regroup(call, (library) => merged(library, { id: call.params.id, other }));
  },

  'POST /api/versions/:id/undo': (call) =>
    regroup(call, (library) => undone(library, groupOf(library, call.params.id))),

  'GET /api/corrections': async ({ query, core, scope }) => {
    const isAllowed = await limitTest(core, scope);
    const inEffect = await songData(core, ({ corrections }) => corrections.inEffect());
    const all = [...inEffect].filter(([song]) => isAllowed(song));
    const nameOf = await core.people(({ profiles }) => profiles.currentName);
    const page = pageOf(all, query).map(([songId, fields]) => ({
      songId,
      fields: [...fields].map(([field, { value, by, at }]) => ({ field, value, by: nameOf(by), correctedAtMs: at })),
    }));
    return { total: all.length, corrections: await withSongs({ core, scope }, page) };
  },

  'GET /api/corrections/:id/spoken-genre': async ({ params, core, scope }) => {
    await checkLimit({ core, scope }, [params.id]);
    const genre = await songData(core, ({ corrections }) => corrections.spokenGenreOf(params.id));
    return genre === undefined ? {} : { genre };
  },

  'POST /api/corrections': async ({ body: { profile: _, songs: ids, cover, ...fields }, who, core, scope }) => {
    if ([fields.title, fields.album].some((name) => name && name.trim() === ''))
      throw new PeerError('BAD_USAGE', "a title or an album's name needs more than spaces", { reason: 'invalidName' });
    await checkLimit({ core, scope }, ids);
    const picture = cover === undefined ? undefined : await coverFrom(core, cover);
    return core.people(({ corrections }) => corrections.correct(who, ids, { ...fields, picture }));
  },

  'POST /api/corrections/undo': async ({ body, who, core, scope }) => {
    await checkLimit({ core, scope }, body.songs);
    return core.people(({ corrections }) => corrections.undo(who, body.songs));
  },

  'POST /api/corrections/revert': ({ body, who, core }) =>
    core.people(({ corrections }) => corrections.revert(who, body.editedAtMs)),
};

/** Checks that a cover decodes, and shrinks it to what the web app needs if this computer can.
 *  @throws PeerError BAD_FILE, TOO_LARGE */
export async function coverFrom(core: Core, base64: string): Promise<Uint8Array> {
  const { pictureDecoder } = (await core.session()).sharing;
  const picture = Buffer.from(base64, 'base64');
  let small: Uint8Array = picture;
  for (const pixels of COVER_PIXELS) {
    small = (await pictureDecoder.shrink(picture, pixels, { verify: true })) ?? picture;
    if (small.byteLength <= CHOSEN_COVER_BYTES_MAX) break;
  }
  return small;
}
