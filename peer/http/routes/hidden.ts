// Routes for hidden songs and artists, which a person never wants to hear.
import type { XStatic } from 'typebox/schema';
import { PeerError } from '../../../lib/errors.ts';
import type { SongId } from '../../../lib/ids.ts';
import { HTTP_BODY_BYTES_MAX } from '../../../lib/limits.ts';
import { type Profile, profileNamed } from '../../user-data/profile.ts';
import type { Route } from './index.ts';
import {
  artistIds,
  id,
  type PeoplePeer,
  profile,
  song,
  songs,
  text,
  thingsOf,
  time,
  withNames,
  written,
  WrittenSchema,
} from './fields.ts';

export const HiddenSchema = {
  type: 'object',
  required: ['hidden', 'songs'],
  properties: {
    hidden: {
      type: 'array',
      items: {
        type: 'object',
        required: ['what', 'id', 'name', 'hiddenAtMs', 'song'],
        properties: { what: { enum: ['song', 'artist'] }, id: text, name: text, hiddenAtMs: time, song },
      },
      description: 'Hidden songs and artists. The latest come first.',
    },
    songs: {
      type: 'array',
      items: id,
      description: 'Ids of all songs to leave out: hidden songs, and songs of hidden artists',
    },
  },
} as const;
export type HiddenJson = XStatic<typeof HiddenSchema>;

const QuerySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile'],
  properties: { profile },
} as const;
const BodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'hidden'],
  properties: { profile, songs, artists: artistIds, hidden: { type: 'boolean' } },
} as const;

/** Songs that a person never wants to hear: hidden ones, and all of hidden artists. */
export async function songsHiddenBy(peer: PeoplePeer, who: Profile): Promise<ReadonlySet<string>> {
  const things = await peer.people(({ hidden }) => hidden.of(who));
  const ids = things.map(({ what, id: thing }) => (what === 'song' ? [thing] : peer.library.songIdsOfArtist(thing)));
  return new Set((await Promise.all(ids)).flat());
}

export const hiddenRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/hidden',
    summary: 'List songs and artists that a profile never wants to hear',
    audience: 'listener',
    query: QuerySchema,
    answer: HiddenSchema,
    handle: async ({ query }): Promise<HiddenJson> => {
      const { profile: who } = profileNamed(query.profile as string);
      const shown: HiddenJson['hidden'] = [];
      for (const { what, id: thing, name, at } of await peer.people(({ hidden }) => hidden.of(who))) {
        const found = what === 'song' ? await peer.song(thing as SongId) : null;
        shown.push({ what, id: thing, name: found?.title ?? name, hiddenAtMs: at, song: found });
      }
      return { hidden: shown, songs: [...(await songsHiddenBy(peer, who))] };
    },
  },
  {
    method: 'POST',
    path: '/api/hidden',
    summary: 'Hide songs and artists from a profile, or show them again',
    audience: 'member',
    body: BodySchema,
    bodyBytesMax: 2 * HTTP_BODY_BYTES_MAX,
    answer: WrittenSchema,
    handle: async ({ body }) => {
      const who = profileNamed(body.profile as string);
      const things = [...thingsOf('song', body.songs), ...thingsOf('artist', body.artists)];
      if (things.length === 0) throw new PeerError('BAD_USAGE', 'name a song or an artist');
      if (!body.hidden) return written(peer.people(({ hidden }) => hidden.unhide(who, things)));
      const named = await withNames(peer, things);
      return written(peer.people(({ hidden }) => hidden.hide(who, named)));
    },
  },
];
