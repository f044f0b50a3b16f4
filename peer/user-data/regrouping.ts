// Notices when a change of the catalog changes likes or hidden songs although nobody edited them, as when a
// better file takes over a liked song. The web app reloads all its likes when it is notified, so other changes must not
// notify it.
import { createHash } from 'node:crypto';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { Trouble } from '../../lib/log.ts';
import type { Millis } from '../../lib/time.ts';
import type { SongRelations } from './base/song-relations.ts';
import type { People } from './user-data.ts';

/** A check reads everybody's likes, and a scan changes the catalog many times a second. */
const CHECK_MS: Millis = 1_000;

/** The kinds that the digests below read. */
export const REGROUPED_KINDS = ['stars', 'hidden'] as const;

export interface RegroupingOptions {
  readonly people: People;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
  readonly onChange: () => void;
}

export class Regrouping {
  readonly #people: People;
  readonly #onChange: () => void;
  readonly #task: Task;
  /** Digest of the ids that the web app was last notified of; undefined if likes or hidden songs have changed since. */
  #told: string | undefined;
  #seen: { readonly recordings: SongRelations; readonly version: number } | undefined;
  /** The digest of the songs alone, which most new songs leave as it is. */
  #songs: { readonly recordings: SongRelations; readonly linksVersion: number; readonly digest: string } | undefined;

  constructor({ people, tasks, trouble, onChange }: RegroupingOptions) {
    this.#people = people;
    this.#onChange = onChange;
    const onError = trouble('cannot check likes for changes');
    this.#task = tasks.add('regrouped likes', { delayMs: CHECK_MS, onError }, () => this.#check());
  }

  userDataChanged(): void {
    this.#told = this.#songs = undefined;
  }

  catalogChanged(): void {
    const recordings = this.#people.recordings();
    if (recordings === this.#seen?.recordings && recordings.version === this.#seen.version) return;
    this.#seen = { recordings, version: recordings.version };
    this.#task.request();
  }

  #check(): void {
    const recordings = this.#people.recordings();
    const { linksVersion } = recordings;
    if (this.#songs?.recordings !== recordings || this.#songs.linksVersion !== linksVersion)
      this.#songs = { recordings, linksVersion, digest: digestOf(songIds(this.#people)) };
    const digest = this.#songs.digest + digestOf(albumAndArtistIds(this.#people));
    const hasChanged = digest !== '' && digest !== this.#told;
    this.#told = digest;
    if (hasChanged) this.#onChange();
  }
}

const digestOf = (ids: readonly string[]): string =>
  ids.length === 0 ? '' : createHash('sha256').update(ids.join()).digest('hex');

/** The ids of the liked and hidden songs. Playlists and plays are not included, because the pages that show them
 *  already reload them after every change of the catalog. */
function songIds(people: People): readonly string[] {
  const { profiles, stars, hidden } = people;
  const marked = profiles
    .all()
    .flatMap(({ profile }) => [...stars.of(profile).map(({ song }) => song), ...hidden.songsOf(profile)]);
  return marked.flatMap((song) => [song, ...people.recordings().tracksOf(song)]);
}

function albumAndArtistIds({ profiles, stars, hidden }: People): readonly string[] {
  const albumsAndArtists = profiles
    .all()
    .flatMap(({ profile }) => [
      ...stars.albumsOf(profile),
      ...stars.artistsOf(profile),
      ...hidden.of(profile).filter(({ what }) => what !== 'song' && what !== 'playlist'),
    ]);
  return albumsAndArtists.map(({ id }) => id);
}
