// Plays, likes, playback positions and playlist changes that no computer has confirmed yet. Each has its own key in
// `localStorage`, which is written at once, so neither a second tab nor closing the page loses one.
import type { Visibility } from '../../lib/api/playlists.ts';
import type { SongJson } from '../../lib/api/songs.ts';

export interface ChangedPlaylist {
  readonly id: string;
  readonly name: string;
  readonly createdAtMs?: number;
  /** This is set if the id is a client id, because no computer had the playlist yet. */
  readonly isNew?: boolean;
}

/** Each song has its own addition, so that a song that has left the library doesn't take others with it. */
export interface Addition {
  readonly kind: 'addition';
  /** The id of the new item, by which computers recognise a repeat. */
  readonly item: string;
  readonly track: SongJson;
}

export type PlaylistEdit =
  | Addition
  | { readonly kind: 'creation'; readonly visibility?: Visibility | undefined }
  | { readonly kind: 'removal'; readonly items: readonly string[] };

export type PlaylistChange = PlaylistEdit & { readonly playlist: ChangedPlaylist; readonly at: number };

/** Playlists must also open in a browser that forbids storage. */
function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Returns the id that a computer gave a playlist that was created offline. Any other id is returned unchanged. */
export const savedId = (id: string): string => stored(`playlist-id/${id}`) ?? id;
export const saveId = (clientId: string, id: string): void => localStorage.setItem(`playlist-id/${clientId}`, id);

type Change =
  | PlaylistChange
  | { readonly kind: 'plays' | 'skips'; readonly song: string; readonly listenedMs: number; readonly at: number }
  | {
      readonly kind: 'songs' | 'albums' | 'artists';
      readonly ids: readonly string[];
      readonly starred: boolean;
      readonly isUndo?: true | undefined;
      readonly at: number;
    };

/** A change that waits in the outbox. One from before the house was rebuilt from a backup is marked as taken over, and
 *  waits until its song or playlist is restored. */
export type Report = Change & { readonly isTakenOver?: boolean };

/** A position in a book or another long recording, or a mark that it is finished or unfinished. */
export interface Place {
  readonly song: string;
  readonly positionMs: number;
  readonly isFinished?: boolean;
  readonly at: number;
}

/** The oldest first. */
const storedUnder = <T extends { readonly at: number }>(prefixes: readonly string[]): T[] =>
  Object.keys(localStorage)
    .filter((key) => prefixes.some((one) => key.startsWith(one)))
    .flatMap((key) => (JSON.parse(localStorage.getItem(key) ?? 'null') as T | null) ?? [])
    .sort((a, b) => a.at - b.at);

export class Outbox {
  readonly #prefix: string;
  /** Additions are kept apart, because releases 0.4 and 0.5 take everything under `#prefix` for a play or a like. */
  readonly #additionPrefix: string;
  /** Release 0.6 would drop creations, removals, and additions to a playlist that doesn't exist yet. */
  readonly #playlistPrefix: string;
  /** Release 0.8 would take a place for a play. */
  readonly #placePrefix: string;

  /** @param store the name of the person's `DownloadStore` */
  constructor(store: string) {
    this.#prefix = `unsent/${store}/`;
    this.#additionPrefix = `unsent-additions/${store}/`;
    this.#playlistPrefix = `unsent-playlists/${store}/`;
    this.#placePrefix = `unsent-places/${store}/`;
  }

  /** @throws if the browser's storage is full */
  add(report: Report): void {
    localStorage.setItem(this.#keyOf(report), JSON.stringify(report));
  }

  remove(report: Report): void {
    localStorage.removeItem(this.#keyOf(report));
  }

  has(report: Report): boolean {
    return localStorage.getItem(this.#keyOf(report)) !== null;
  }

  /** The oldest first. */
  all(): Report[] {
    return storedUnder([this.#prefix, this.#additionPrefix, this.#playlistPrefix]);
  }

  /** Replaces the recording's earlier position. @throws if the browser's storage is full */
  addPlace(place: Place): void {
    localStorage.setItem(this.#keyOfPlace(place), JSON.stringify(place));
  }

  /** Removes a place, unless a later one has replaced it. */
  removePlace(place: Place): void {
    // Release 0.9 stored one mark for each recording.
    for (const key of [this.#keyOfPlace(place), `${this.#placePrefix}${place.song}/mark`])
      if (stored(key) === JSON.stringify(place)) localStorage.removeItem(key);
  }

  places(): Place[] {
    return storedUnder([this.#placePrefix]);
  }

  playlistChanges(): PlaylistChange[] {
    return this.all().filter((report) => 'playlist' in report);
  }

  /** Checks whether a playlist was created offline, and no computer has confirmed it. */
  isUnsaved(id: string): boolean {
    return stored(this.#playlistPrefix + id) !== null && savedId(id) === id;
  }

  /** Marks every report as taken over, after moving in those of `other`. */
  takeOver(other: Outbox, playlists: readonly ChangedPlaylist[]): void {
    const created = new Map(playlists.map(({ id, createdAtMs }) => [id, createdAtMs]));
    const likes = new Map<string, Report>();
    for (const original of [...this.all(), ...other.all()]) {
      const report = { ...original, isTakenOver: true };
      if ('playlist' in report)
        report.playlist = { createdAtMs: created.get(savedId(report.playlist.id)), ...report.playlist };
      if (!('ids' in report)) this.add(report);
      // Songs come back one by one, so each gets its own report, with only its latest like or unlike.
      for (const id of 'ids' in report ? [...report.ids].reverse() : []) {
        const earlier = likes.get(id);
        const like = { ...report, ids: [id] };
        if (earlier) this.remove(earlier);
        this.add(like);
        likes.set(id, like);
      }
      other.remove(original);
    }

    for (const place of other.places()) {
      this.addPlace(place);
      other.removePlace(place);
    }
  }

  /** Each mark has its own key. Playing the first moments again doesn't undo Mark as finished, and without that mark
   *  before it, Mark as unfinished would remove the place. */
  #keyOfPlace({ song, isFinished, at }: Place): string {
    return `${this.#placePrefix}${song}/${isFinished === undefined ? 'position' : `mark/${at}`}`;
  }

  #keyOf(report: Report): string {
    if (report.kind === 'creation') return this.#playlistPrefix + report.playlist.id;
    if (report.kind === 'removal') return `${this.#playlistPrefix}${report.at}/${report.items[0]}`;
    if (report.kind === 'addition')
      return (report.playlist.isNew ? this.#playlistPrefix : this.#additionPrefix) + report.item;
    return `${this.#prefix}${report.at}/${report.kind}/${'song' in report ? report.song : report.ids[0]}`;
  }
}
