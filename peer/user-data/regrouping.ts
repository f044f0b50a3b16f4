// Notices when a change of the catalog changes likes or hidden songs although nobody edited them, as when a
// better file takes over a liked song. The web app reloads all its likes when it is notified, so other changes must not
// notify it. Each notification names its person, or renaming an album would reveal that somebody likes it privately.
import { createHash } from 'node:crypto';
import type { UserDataChange } from '../../lib/api/events.ts';
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { Trouble } from '../../lib/log.ts';
import type { Millis } from '../../lib/time.ts';
import type { Profile } from './base/profile.ts';
import type { SongRelations } from './base/song-relations.ts';
import type { People } from './user-data.ts';

/** A check reads everybody's likes, and a scan changes the catalog many times a second. */
const CHECK_MS: Millis = 1_000;

/** The kinds that the digests below read. */
const KINDS = ['stars', 'hidden'] as const;

export interface RegroupingOptions {
  readonly people: People;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
  readonly onChange: (changes: readonly UserDataChange[]) => void;
}

export class Regrouping {
  readonly #people: People;
  readonly #onChange: RegroupingOptions['onChange'];
  readonly #task: Task;
  /** Digests of the ids that each person was last notified of; null if their likes or hidden songs have changed
   *  since. */
  readonly #told = new Map<string, string | null>();
  #seen: { readonly recordings: SongRelations; readonly version: number } | undefined;
  /** The digests of the songs alone, which most new songs leave as they are. */
  readonly #songs = new Map<string, string>();
  #links: { readonly recordings: SongRelations; readonly version: number } | undefined;

  constructor({ people, tasks, trouble, onChange }: RegroupingOptions) {
    this.#people = people;
    this.#onChange = onChange;
    const onError = trouble('cannot check likes for changes');
    this.#task = tasks.add('regrouped likes', { delayMs: CHECK_MS, onError }, () => this.#check());
  }

  /** @param changes undefined if anything may have changed */
  userDataChanged(changes: readonly UserDataChange[] | undefined): void {
    const marked = changes?.flatMap(({ kind, profile = [] }) => (KINDS.some((one) => one === kind) ? profile : []));
    for (const profile of marked ?? this.#told.keys()) {
      this.#told.set(profile, null);
      this.#songs.delete(profile);
    }
  }

  catalogChanged(): void {
    const recordings = this.#people.recordings();
    if (recordings === this.#seen?.recordings && recordings.version === this.#seen.version) return;
    this.#seen = { recordings, version: recordings.version };
    this.#task.request();
  }

  #check(): void {
    const recordings = this.#people.recordings();
    if (this.#links?.recordings !== recordings || this.#links.version !== recordings.linksVersion) this.#songs.clear();
    this.#links = { recordings, version: recordings.linksVersion };

    const changes: UserDataChange[] = [];
    for (const { profile } of this.#people.profiles.all()) {
      const songs = this.#songs.getOrInsertComputed(profile, () => digestOf(songIds(this.#people, profile)));
      const digest = songs + digestOf(albumAndArtistIds(this.#people, profile));
      if (digest !== this.#told.getOrInsert(profile, '')) changes.push(...KINDS.map((kind) => ({ kind, profile })));
      this.#told.set(profile, digest);
    }
    if (changes.length > 0) this.#onChange(changes);
  }
}

const digestOf = (ids: readonly string[]): string =>
  ids.length === 0 ? '' : createHash('sha256').update(ids.join()).digest('hex');

/** The ids of the liked and hidden songs. Playlists and plays are not included, because the pages that show them
 *  already reload them after every change of the catalog. */
function songIds(people: People, profile: Profile): readonly string[] {
  const marked = [...people.stars.of(profile).map(({ song }) => song), ...people.hidden.songsOf(profile)];
  return marked.flatMap((song) => [song, ...people.recordings().tracksOf(song)]);
}

function albumAndArtistIds({ stars, hidden }: People, profile: Profile): readonly string[] {
  const hiddenGroups = hidden.of(profile).filter(({ what }) => what !== 'song' && what !== 'playlist');
  return [...stars.albumsOf(profile), ...stars.artistsOf(profile), ...hiddenGroups].map(({ id }) => id);
}
