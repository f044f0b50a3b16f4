// Keeps explicit songs from playing if the listener has turned them off. The page has to check this itself, because the
// player starts a song before the peer has answered.
import { signal } from '@preact/signals';
import type { SongJson } from '../../../lib/api/songs.ts';
import { allowedVersions } from '../../../lib/playback/allowed-versions.ts';
import { api } from '../../api/client.ts';
import { isConnected } from '../../api/connection.ts';
import { isStored } from '../../api/offline.ts';
import { profile } from '../../api/session.ts';
import { showError, showToast } from '../../components/toast.tsx';
import { marks as words } from '../../locales/texts.ts';
import { NoResponseError } from '../../api/machines.ts';

/** Arrives with the hidden songs. Undefined until the peer has answered for this profile. */
export const isExplicitOff = signal<boolean | undefined>(undefined);

/** A stored song doesn't wait longer than this for the clean versions of other songs. */
const PATIENCE_MS = 500;

export const isTurnedOff = ({ explicit }: SongJson): boolean =>
  explicit === 'explicit' && isExplicitOff.peek() === true;

/** Passes on the songs that play for this person. If explicit ones may be turned off, it asks the peer first.
 *  @param at the index of a song that was chosen. `use` gets its new index, and isn't called if it can't play. */
export function withAllowed(
  songs: readonly SongJson[],
  at: number | undefined,
  use: (songs: readonly SongJson[], at: number | undefined) => void,
): void {
  if (!(isExplicitOff.peek() ?? songs.some(({ explicit }) => explicit === 'explicit'))) return use(songs, at);
  // Until the setting is known, explicit songs count as turned off.
  const byTags = songs.map((song) => (song.explicit === 'explicit' ? null : song));
  const check = (ids: string[]) =>
    api('POST /api/explicit/check', { body: { profile: profile.peek(), songs: ids } }).catch((error: Error) => {
      // Downloads have to play with no computer at all.
      if (error instanceof NoResponseError && isExplicitOff.peek())
        return songs.filter(isTurnedOff).map(({ id }) => ({ id, clean: null }));
      throw error;
    });
  const answers = [isConnected.peek() ? allowedVersions(songs, check) : Promise.resolve(byTags)];
  if (isExplicitOff.peek() && isStored(byTags[at ?? 0]?.id ?? ''))
    answers.push(new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, byTags)));
  Promise.race(answers).then((versions) => {
    const allowed = versions.filter((song) => song !== null);
    if (at === undefined ? allowed[0] : versions[at]) use(allowed, at && versions.slice(0, at).filter(Boolean).length);
    else showToast(words.explicitOff);
  }, showError);
}
