// Routes for corrections, the tags and covers that people edit for the whole house, and for splitting and merging the
// versions of a song or album.
import type { correctionRoutes } from '../../../lib/api/corrections.ts';
import { PeerError } from '../../../lib/errors.ts';
import { CHOSEN_COVER_BYTES_MAX, VERSION_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Handlers } from '../route.ts';
import { pageOf, songData, withSongs, written } from '../shared.ts';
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

/** Saves the split or merge that `plan` describes. */
async function regroup(core: Core, who: NamedProfile, plan: (library: Library) => Grouped): Promise<WrittenJson> {
  const group = plan(await (await core.session()).catalog.library());
  const values = correctionsOf(group);
  return written(core.people(({ corrections }) => corrections.group(who, group.field, values)));
}

export const correctionHandlers: Handlers<typeof correctionRoutes> = {
  'GET /api/versions/:id': async ({ params, core, scope }) => {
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

  'POST /api/versions/:id/split': ({ params, body, who, core }) => {
    const name = typedName(body.name, { what: 'the name of a version', charactersMax: VERSION_CHARACTERS_MAX });
    const { part, songs } = body;
    return regroup(core, who, (library) => {
      const whole = groupOf(library, params.id);
      if (part && !songs) return split(whole, { part, name });
      if (songs && !part) return splitSongs(library, whole, { songs, name });
      throw new PeerError('BAD_USAGE', 'specify either a part or songs to split off');
    });
  },

  'POST /api/versions/:id/merge': ({ params: { id }, body: { other }, who, core }) =>
    regroup(core, who, (library) => merged(library, { id, other })),

  'POST /api/versions/:id/undo': ({ params, who, core }) =>
    regroup(core, who, (library) => undone(library, groupOf(library, params.id))),

  'GET /api/corrections': async ({ query, core, scope }) => {
    const all = await songData(core, async ({ corrections }) => [...(await corrections.inEffect())]);
    const nameOf = await core.people(({ profiles }) => profiles.currentName);
    const page = pageOf(all, query).map(([songId, fields]) => ({
      songId,
      fields: [...fields].map(([field, { value, by, at }]) => ({ field, value, by: nameOf(by), correctedAtMs: at })),
    }));
    return { total: all.length, corrections: await withSongs({ core, scope }, page) };
  },

  'GET /api/corrections/:id/spoken-genre': async ({ params, core }) => {
    const genre = await songData(core, ({ corrections }) => corrections.spokenGenreOf(params.id));
    return genre === undefined ? {} : { genre };
  },

  'POST /api/corrections': async ({ body: { profile: _, songs: ids, cover, ...fields }, who, core }) => {
    const picture = cover === undefined ? undefined : await coverFrom(core, cover);
    return core.people(({ corrections }) => corrections.correct(who, ids, { ...fields, picture }));
  },

  'POST /api/corrections/undo': ({ body, who, core }) =>
    core.people(({ corrections }) => corrections.undo(who, body.songs)),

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
