// Moves what this browser saved as Guest to the name that its listener has entered.
import { effect } from '@preact/signals';
import type { ItemJson } from '../../../lib/api/playlists.ts';
import { comparable } from '../../../lib/typed-names.ts';
import { base64Of } from '../../api/base64.ts';
import { api, askComputer, isNotFound, ApiError, urlOf } from '../../api/client.ts';
import { fetchWithFailover } from '../../api/machines.ts';
import { type GuestAction, guestActivity, movingTo, NOBODY, saveGuestActivity } from '../../api/guest-activity.ts';
import { session } from '../../api/session.ts';
import { showToast } from '../../components/toast.tsx';
import { addable, addSongs } from '../../state/playlists/playlist-songs.ts';
import { people as words } from '../../locales/later-texts.ts';

const PAGE = 500;

/** A playlist can't change its owner, so it is copied. The original goes to Recently deleted. */
async function movePlaylist(id: string, profile: string): Promise<void> {
  const params = { id };
  const { name, rules, comment, cover, songs } = await askComputer('GET /api/playlists/:id', {
    params,
    query: { limit: 1 },
  });
  const items: ItemJson[] = [];
  for (let offset = 0; rules === undefined && offset < songs; offset += PAGE)
    items.push(...(await askComputer('GET /api/playlists/:id', { params, query: { offset, limit: PAGE } })).items);
  const copy = await api('POST /api/playlists', { body: { profile, name, rules, comment } });
  await addSongs(copy.id, addable(items), { by: profile });
  if (cover !== undefined) {
    const picture = await (await fetchWithFailover(urlOf('GET /api/covers/:id', { params: { id: cover } }))).blob();
    await api('POST /api/playlists/:id/cover', { params: { id: copy.id }, body: { cover: await base64Of(picture) } });
  }
  await api('POST /api/playlists/:id/delete', { params, body: { profile } });
}

/** Repeats an action under the new name, and undoes it for Guest. */
async function move(action: GuestAction, profile: string): Promise<void> {
  switch (action.route) {
    case 'POST /api/stars':
      if (!action.body.starred) return;
      await api(action.route, { body: { ...action.body, profile } });
      return void (await api(action.route, { body: { ...action.body, starred: false } }));
    case 'POST /api/hidden':
      if (!action.body.hidden) return;
      await api(action.route, { body: { ...action.body, profile } });
      return void (await api(action.route, { body: { ...action.body, hidden: false } }));
    case 'POST /api/ratings':
      if (action.body.rating === null) return;
      await api(action.route, { body: { ...action.body, profile } });
      return void (await api(action.route, { body: { ...action.body, rating: null } }));
    case 'POST /api/plays':
      return void (await api(action.route, { body: { ...action.body, profile } }));
    case 'POST /api/playlists':
      return movePlaylist(action.id, profile);
  }
}

/** Leaves out what a later action replaced, so that a like that was undone doesn't touch the person's own likes. */
function withoutReplaced(actions: readonly GuestAction[]): GuestAction[] {
  const seen = new Set<string>();
  const isLatest = (key: string): boolean => !seen.has(key) && Boolean(seen.add(key));
  const latestOf = (action: GuestAction): GuestAction[] => {
    if (action.route === 'POST /api/ratings') return isLatest(action.body.song) ? [action] : [];
    if (action.route !== 'POST /api/stars' && action.route !== 'POST /api/hidden') return [action];
    const lists = Object.entries(action.body).flatMap(([kind, ids]): [string, string[]][] =>
      Array.isArray(ids) ? [[kind, ids.filter((id) => isLatest(`${action.route} ${id}`))]] : [],
    );
    const left = Object.fromEntries(lists.map(([kind, ids]) => [kind, ids.length > 0 ? ids : undefined]));
    return Object.values(left).some(Boolean) ? [{ ...action, body: { ...action.body, ...left } } as GuestAction] : [];
  };
  return [...actions].reverse().flatMap(latestOf).reverse();
}

/** Refusals that trying again won't fix, such as a playlist name that the person already uses. */
const isFinal = (error: unknown): error is ApiError =>
  error instanceof ApiError && error.status < 500 && error.code !== 'BUSY';

export async function moveGuestActivity(owner: string): Promise<void> {
  const actions = withoutReplaced(guestActivity().actions);
  const plays = actions.filter(({ route }) => route === 'POST /api/plays').length;
  let isComplete = true;
  for (const [i, action] of actions.entries()) {
    await move(action, owner).catch((error: unknown) => {
      if (!isFinal(error)) throw error;
      isComplete &&= isNotFound(error);
    });
    saveGuestActivity({ actions: actions.slice(i + 1), owner });
  }
  saveGuestActivity({ actions: [] });
  // Single plays can't be removed, so Guest's history is only cleared if nobody else has added to it. That
  // needs the computer's login.
  const guest = { profile: NOBODY };
  if (plays > 0 && session.value?.owner && (await api('GET /api/history', { query: guest })).plays === plays)
    await api('POST /api/history/forget', { body: guest });
  showToast(isComplete ? words.moved(owner) : words.partlyMoved(owner));
}

effect(() => {
  const owner = movingTo.value;
  if (owner === undefined || !session.value?.open) return;
  movingTo.value = undefined;
  if (comparable(owner) === comparable(NOBODY)) saveGuestActivity({ actions: [] });
  else moveGuestActivity(owner).catch(() => showToast(words.moveFailed));
});
