// The daily mixes that a person has chosen for their music apps, which see them as read-only playlists. A mix's id is
// its key, so it is the same on every day and computer, and always means the mix of the person who asks.
import type { PlaylistId } from '../../../lib/ids.ts';
import { APP_MIXES } from '../../../lib/music/mix-keys.ts';
import type { LatestMix } from '../../recommendations/suggestions.ts';
import type { Call } from './endpoint.ts';
import { toSubsonicPlaylistId } from './ids.ts';
import { viewerOf } from './viewer.ts';

export interface ChosenMix extends LatestMix {
  readonly id: PlaylistId;
}

/** A mix without songs is listed too, because apps delete their downloads of a playlist that has gone. */
export async function chosenMixes(call: Call, among = [...APP_MIXES]): Promise<ChosenMix[]> {
  const { peer, who, scope } = call;
  const placed = await peer.people(({ placements, playlists }) => placements.of(who.profile, playlists));
  const { suggestions } = await peer.session();
  return Array.fromAsync(
    among.filter(([id]) => placed.get(id)?.isPinned),
    async ([id, kind]) => ({
      id,
      ...(await suggestions.latestMix(who.profile, kind, { scope, viewer: await viewerOf(call) })),
    }),
  );
}

/** @returns undefined unless the id is that of a mix which the caller has chosen */
export async function chosenMix(call: Call, shown: string): Promise<ChosenMix | undefined> {
  const named = [...APP_MIXES].filter(([id]) => toSubsonicPlaylistId(id) === shown);
  return named.length === 0 ? undefined : (await chosenMixes(call, named))[0];
}

/** Takes a mix out of the caller's apps. It stays in the web app, where it can be chosen again. */
export async function removeMix({ peer, who }: Call, { id }: ChosenMix): Promise<void> {
  await peer.people(({ placements, playlists }) =>
    placements.change(who, [{ playlist: id, isPinned: false }], playlists),
  );
}
