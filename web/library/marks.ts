// Songs, albums and artists that this person loves, or never wants to hear again.
import { computed, effect, signal } from '@preact/signals';
import type { SongJson } from '../../lib/api/songs.ts';
import { api, type BodyOf, inGroups } from '../api/client.ts';
import { changes } from '../api/live.ts';
import { oneAtATime } from '../api/one-at-a-time.ts';
import { isIn, profile } from '../api/session.ts';
import { tell, tellTrouble } from '../components/toast.tsx';
import { marks as words } from './words.ts';

const STARS_PAGE = 500;

const loved = signal<ReadonlySet<string>>(new Set());
const hidden = signal<ReadonlySet<string>>(new Set());

/** Changes when songs are hidden, or shown again. */
export const hiddenCount = computed(() => hidden.value.size);

/** Whether this person loves a song, an album or an artist. */
export const isLoved = (id: string): boolean => loved.value.has(id);

/** Whether this person never wants to hear a song. */
export const isHidden = (id: string): boolean => hidden.value.has(id);

/** Songs that are left out whenever something is played that was not chosen one by one. */
export const withoutHidden = (songs: readonly SongJson[]): SongJson[] =>
  songs.filter(({ id }) => !hidden.peek().has(id));

async function lovedBy(name: string): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  for (let offset = 0; ; offset += STARS_PAGE) {
    const { total, stars, albums, artists } = await api('GET /api/stars', { query: {
      profile: name,
      limit: STARS_PAGE,
      offset,
    } });
    for (const { songId } of stars) ids.add(songId);
    for (const { id } of [...albums, ...artists]) ids.add(id);
    if (offset + STARS_PAGE >= total) return ids;
  }
}

const read = oneAtATime(async () => {
  const name = profile.peek();
  const { songs } = await api('GET /api/hidden', { query: { profile: name } });
  hidden.value = new Set(songs);
  loved.value = await lovedBy(name);
});

effect(() => {
  void [changes.userData.value, profile.value];
  if (isIn.value) read();
});

/** Kinds of things that can be loved, as the house names them. */
export type Lovable = keyof Pick<BodyOf<'POST /api/stars'>, 'albums' | 'artists' | 'songs'>;

/** Loves some things, or takes that back. The page shows it at once. */
export async function love(kind: Lovable, ids: readonly string[], isWanted: boolean): Promise<void> {
  const before = loved.value;
  const now = new Set(before);
  for (const id of ids)
    if (isWanted) now.add(id);
    else now.delete(id);
  loved.value = now;
  try {
    for (const some of inGroups(ids))
      await api('POST /api/stars', { body: { profile: profile.value, [kind]: some, starred: isWanted } });
  } catch (error) {
    loved.value = before;
    tellTrouble(error);
  }
}

export const toggleLove = (kind: Lovable, id: string): Promise<void> => love(kind, [id], !isLoved(id));

async function saveHidden(songs: readonly SongJson[], areHidden: boolean): Promise<void> {
  for (const some of inGroups(songs.map(({ id }) => id)))
    await api('POST /api/hidden', { body: { profile: profile.value, songs: some, hidden: areHidden } });
}

/** Never plays some songs to this person again. */
export async function hide(songs: readonly SongJson[]): Promise<void> {
  await saveHidden(songs, true);
  tell(words.hidden(songs.length), () => saveHidden(songs, false));
}

export async function unhide(songs: readonly SongJson[]): Promise<void> {
  await saveHidden(songs, false);
  tell(words.heardAgain(songs.length), () => saveHidden(songs, true));
}
