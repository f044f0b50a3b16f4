// The playlists as the listener has arranged them: pins, folders and hidden ones, with their own first.
import { computed, effect, signal } from '@preact/signals';
import type { OTHERS_PLAYLISTS, PlacementJson, PlaylistJson } from '../../../lib/api/playlists.ts';
import { api, type BodyOf, inGroups } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, profile, profileIdOf } from '../../api/session.ts';
import { containsWords } from '../../components/search-matches.ts';

/** Hiding this id hides other people's playlists, except those that are pinned or in a folder. */
export const OTHERS: typeof OTHERS_PLAYLISTS = 'others';

const fetched = signal({ person: '', placements: new Map<string, PlacementJson>() });
const placements = computed(() => (fetched.value.person === profile.value ? fetched.value.placements : undefined));

const refresh = oneAtATime(async () => {
  const person = profile.peek();
  const all = await api('GET /api/playlists/placements', { query: { profile: person } });
  fetched.value = { person, placements: new Map(all.map((one) => [one.playlist, one])) };
});

effect(() => {
  void [profile.value, changes.ownPlacements.value, changes.playlists.value];
  if (hasAccess.value) refresh();
});

/** The listener's placement of a playlist: its pin and folder, whether it is hidden, and when it was last played. */
export const placementOf = (id: string): Partial<PlacementJson> => placements.value?.get(id) ?? {};

export const folderNames = computed(() =>
  [...new Set([...(placements.value?.values() ?? [])].flatMap(({ folder }) => folder || []))].sort(
    new Intl.Collator().compare,
  ),
);

export const idsIn = (name: string): string[] =>
  [...(placements.value?.values() ?? [])].flatMap(({ playlist, folder }) => (folder === name ? playlist : []));

export type PlacementEdit = Omit<BodyOf<'POST /api/playlists/placements'>, 'profile' | 'playlists'>;

export async function place(ids: readonly string[], edit: PlacementEdit): Promise<void> {
  for (const playlists of inGroups(ids))
    await api('POST /api/playlists/placements', { body: { profile: profile.peek(), playlists, ...edit } });
  refresh();
}

export function isHidden({ id, owner }: PlaylistJson): boolean {
  const own = placementOf(id);
  return (
    own.isHidden || (placementOf(OTHERS).isHidden === true && owner !== profile.value && !own.isPinned && !own.folder)
  );
}

/** Making a playlist counts as using it. */
const usedAtMs = ({ id, owner, createdAtMs }: PlaylistJson): number =>
  placementOf(id).playedAtMs ?? (owner === profile.value ? createdAtMs : 0);

export const isMine = ({ owner }: Pick<PlaylistJson, 'owner'>): boolean =>
  profileIdOf(owner) === profileIdOf(profile.value);

/** Moves the listener's own playlists to the front, and otherwise keeps the order. */
export const mineFirst = <T extends Pick<PlaylistJson, 'owner'>>(all: readonly T[]): T[] => [
  ...all.filter(isMine),
  ...all.filter((one) => !isMine(one)),
];

export interface Arranged {
  readonly pinned: readonly PlaylistJson[];
  readonly folders: readonly { readonly name: string; readonly playlists: readonly PlaylistJson[] }[];
  readonly loose: readonly PlaylistJson[];
  readonly hidden: readonly PlaylistJson[];
}

/** @param filter words of the name, the owner or the folder */
export function arranged(all: readonly PlaylistJson[], filter = ''): Arranged {
  const folderOf = ({ id }: PlaylistJson): string => placementOf(id).folder ?? '';
  const recent = all
    .filter((one) => containsWords(`${one.name} ${one.owner} ${folderOf(one)}`, filter))
    .sort((a, b) => usedAtMs(b) - usedAtMs(a));
  const found = mineFirst(recent);
  const visible = found.filter((one) => !isHidden(one));
  return {
    pinned: visible.filter(({ id }) => placementOf(id).isPinned),
    folders: folderNames.value
      .map((name) => ({ name, playlists: visible.filter((one) => folderOf(one) === name) }))
      .filter(({ playlists }) => playlists.length > 0),
    loose: visible.filter((one) => !placementOf(one.id).isPinned && !folderOf(one)),
    hidden: found.filter(isHidden),
  };
}

/** The library's order as one list. Hidden playlists come last. */
export function inLibraryOrder(all: readonly PlaylistJson[]): PlaylistJson[] {
  const { pinned, folders, loose, hidden } = arranged(all);
  const visible = new Set([...pinned, ...folders.flatMap(({ playlists }) => playlists), ...loose]);
  return [...mineFirst([...visible]), ...hidden];
}
