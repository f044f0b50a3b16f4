// Routes for what a person doesn't want to hear: hidden music, and explicit songs.
import type { HiddenJson, hiddenRoutes } from '../../../lib/api/hidden.ts';
import { PeerError } from '../../../lib/errors.ts';
import { parseId, type PeerId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import type { Core } from '../../core/core.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { allIdsOf } from '../../user-data/base/song-relations.ts';
import type { Thing } from '../../user-data/mark-records.ts';
import { allowedVersionOf } from '../../user-data/queues/explicit.ts';
import { albumsWithOnly, hiddenTracks } from '../../library/unwanted.ts';
import type { People } from '../../user-data/user-data.ts';
import { Viewer } from '../../user-data/viewer.ts';
import { readableProfile, viewerOf } from '../auth/viewers.ts';
import { openPlaylist, playlistsWithin } from '../playlist-scope.ts';
import { limitTest } from '../auth/request-scope.ts';
import type { Handlers } from '../route.ts';
import { lastKnownTags, type ScopedCall, songData, thingsOf, withNames, written } from '../shared.ts';
import { answersToOwner } from './users.ts';

/** Songs that a person never wants to hear: hidden ones under all their ids, and all of hidden artists. */
export async function songsHiddenBy(core: Core, who: Profile): Promise<ReadonlySet<string>> {
  const things = await songData(core, ({ hidden }) => hidden.songsAndArtistsOf(who));
  const { library, catalog } = await core.session();
  const ids = things.map(({ what, id: thing }) =>
    what === 'song' ? allIdsOf(thing as SongId, catalog.recordings) : library.songIdsOfArtist(thing),
  );
  return new Set((await Promise.all(ids)).flat());
}

/** The songs and albums that clients leave out of their own shuffles and suggestions. */
async function leftOutFor(core: Core, who: Profile, viewer: Viewer): Promise<Partial<HiddenJson>> {
  const library = await (await core.session()).catalog.soFar();
  const tracks = await core.people((people) => hiddenTracks(people, who, library, { viewer }));
  if (tracks.size === 0) return {};
  // Playlists and downloads may name a track by another of its encodings.
  const ids = [...tracks].flatMap((id) => [id, ...library.recordings.idsOfTrack(id)]);
  return { notShuffled: [...new Set(ids)], notSuggested: [...albumsWithOnly(tracks, library)] };
}

/** The name of something hidden. None is stored for a playlist or computer, so theirs is looked up for each viewer. */
async function currentName({ what, id, name }: Required<Thing>, core: Core): Promise<string> {
  if (what === 'computer') return core.eventLog.nameOf(id as PeerId) ?? '';
  if (what !== 'playlist') return name;
  return core.people(({ playlists }) => playlists.find(id as PlaylistId)?.shownName ?? '');
}

/** Leaves out the hidden things that are outside the limit. */
async function withinLimit<T extends Thing>(call: ScopedCall, things: readonly T[]): Promise<readonly T[]> {
  if (!call.scope.limit) return things;

  const { playlists } = (await call.core.session()).people;
  const playlistOf = ({ what, id }: Thing) => (what === 'playlist' ? playlists.find(id as PlaylistId) : undefined);
  const hidden = things.flatMap((thing) => playlistOf(thing) ?? []);
  const shown = new Set<string>((await playlistsWithin(call, hidden)).map(({ id }) => id));
  const isWithinLimit = await limitTest(call.core, call.scope);
  return things.filter(({ what, id }) =>
    what === 'playlist' ? shown.has(id) : what === 'computer' || isWithinLimit(id),
  );
}

/** @throws PeerError BAD_USAGE, NOT_FOUND */
async function checkCanHide(sources: readonly Thing[], call: ScopedCall, who: Profile): Promise<void> {
  const { core } = call;
  const viewer = await core.people((people) => Viewer.of(people, who));
  for (const { what, id } of sources) {
    if (what === 'playlist' && (await openPlaylist(call, viewer, id as PlaylistId)).rules !== null)
      throw new PeerError('BAD_USAGE', "a smart playlist can't be hidden; hide its genres or albums instead");
    if (what === 'computer' && !(await core.computers()).some((one) => one.id === id && !one.forgotten))
      throw new PeerError('NOT_FOUND', 'there is no such computer in this house; it may have been removed');
  }
}

const isLocked = (people: People, profile: Profile): boolean =>
  people.privacy.has(profile, 'explicit-locked') && answersToOwner(people, profile);

export const hiddenHandlers: Handlers<typeof hiddenRoutes> = {
  'GET /api/hidden': async (call) => {
    const { query, core } = call;
    const who = await readableProfile(call, query.profile);

    const shown: HiddenJson['hidden'][number][] = [];
    const viewer = await viewerOf(call);
    const things = await songData(core, () => viewer.hiddenBy(who));
    const tagsOf = await lastKnownTags(call);
    for (const mark of await withinLimit(call, things)) {
      const { what, id: thing, at } = mark;
      const found = what === 'song' ? await call.scope.songs.get(parseId<SongId>(thing)) : null;
      const title = what === 'song' ? (found ?? tagsOf(thing as SongId))?.title : undefined;
      shown.push({ what, id: thing, name: title ?? (await currentName(mark, core)), hiddenAtMs: at, song: found });
    }

    const explicitOff = await core.people(({ privacy }) => privacy.avoidsExplicit(who));
    const songs = [...(await songsHiddenBy(core, who))];
    return { hidden: shown, songs, ...(await leftOutFor(core, who, viewer)), ...(explicitOff && { explicitOff }) };
  },

  'POST /api/hidden': async ({ body, who, core, scope }) => {
    const things = [
      ...thingsOf('song', body.songs),
      ...thingsOf('artist', body.artists),
      ...thingsOf('album', body.albums),
      ...thingsOf('genre', body.genres),
    ];
    const sources = [...thingsOf('computer', body.computers), ...thingsOf('playlist', body.playlists)];
    if (things.length + sources.length === 0)
      throw new PeerError('BAD_USAGE', 'specify a song, artist, album, genre, computer or playlist');

    if (!body.hidden) return written(core.people(({ hidden }) => hidden.unhide(who, [...things, ...sources])));
    await checkCanHide(sources, { core, scope }, who.profile);
    const named = await withNames(scope.library, things);
    return written(core.people(({ hidden }) => hidden.hide(who, [...named, ...sources])));
  },

  'GET /api/explicit': async (call) => {
    const profile = await readableProfile(call, call.query.profile);
    return call.core.people((people) => ({
      allowed: !people.privacy.avoidsExplicit(profile),
      locked: isLocked(people, profile),
    }));
  },

  'POST /api/explicit': ({ body: { allowed }, who, core }) =>
    written(
      core.people(async (people) => {
        const { privacy } = people;
        if (allowed && isLocked(people, who.profile))
          throw new PeerError(
            'FORBIDDEN',
            `an owner has turned off explicit songs for ${who.name}; ask an owner to allow them`,
          );
        if (allowed && privacy.has(who.profile, 'explicit-locked')) await privacy.set(who, 'explicit-locked', false);
        return privacy.set(who, 'explicit-off', !allowed);
      }),
    ),

  'POST /api/explicit/check': async ({ body, who, core, scope }) => {
    if (!(await songData(core, ({ privacy }) => privacy.avoidsExplicit(who.profile)))) return [];

    const { recordings } = (await core.session()).catalog;
    const found = [];
    for (const id of new Set(body.songs)) {
      const allowed = allowedVersionOf(id, recordings);
      if (allowed !== id) found.push({ id, clean: allowed ? await scope.songs.get(allowed) : null });
    }
    return found;
  },
};
