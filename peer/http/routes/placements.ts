// Routes for how a person arranges playlists. Nobody else can read that, even if the person shares their listening.
import { OTHERS_PLAYLISTS, type placementRoutes } from '../../../lib/api/playlists.ts';
import { PeerError } from '../../../lib/errors.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { APP_MIXES } from '../../../lib/music/mix-keys.ts';
import { typedName } from '../../../lib/typed-names.ts';
import { startedBy } from '../../playback/recent-sources.ts';
import { type Placed, UNPLACED } from '../../user-data/playlists/placements.ts';
import { viewerOf } from '../auth/viewers.ts';
import { openPlaylist, playlistsWithin } from '../playlist-scope.ts';
import type { Handlers } from '../route.ts';
import { written } from '../shared.ts';

const folderNamed = (text: string): string =>
  text.trim() && typedName(text, { what: 'a folder name', charactersMax: PLAYLIST_NAME_CHARACTERS_MAX });

export const placementHandlers: Handlers<typeof placementRoutes> = {
  'GET /api/playlists/placements': async (call) => {
    const { profile } = await call.core.person(call.query.profile);
    const viewer = await viewerOf(call);
    if (!viewer.isUnrestricted && viewer.profile !== profile)
      throw new PeerError('FORBIDDEN', 'you can only see your own pins and folders');
    const playlists = await playlistsWithin(call, viewer.playlists());
    return call.core.people((people) => {
      const placed = people.placements.of(profile, people.playlists);
      const played = new Map(
        startedBy(profile, people)
          .toReversed()
          .map(({ id, atMs }) => [id, atMs]),
      );
      const visible: Placed[] = [OTHERS_PLAYLISTS, ...APP_MIXES.keys(), ...playlists.map(({ id }) => id)];
      return visible
        .filter((id) => placed.has(id) || played.has(id))
        .map((playlist) => {
          const { isPinned, isHidden, folder } = placed.get(playlist) ?? UNPLACED;
          return { playlist, isPinned, isHidden, folder, playedAtMs: played.get(playlist) ?? null };
        });
    });
  },

  'POST /api/playlists/placements': async (call) => {
    const { profile: _, playlists: named, folder, ...flags } = call.body;
    const viewer = await viewerOf(call);
    // `openPlaylist` throws for a playlist that the caller may not see.
    const currentId = async (id: Placed): Promise<Placed> =>
      id === OTHERS_PLAYLISTS || APP_MIXES.has(id) ? id : (await openPlaylist(call, viewer, id)).id;
    const ids = [...new Set(await Array.fromAsync(named as readonly Placed[], currentId))];
    const edit = { ...flags, ...(folder !== undefined && { folder: folderNamed(folder) }) };
    const edits = ids.map((playlist) => ({ ...edit, playlist }));
    return written(call.core.people(({ placements, playlists }) => placements.change(call.who, edits, playlists)));
  },
};
