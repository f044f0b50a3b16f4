// Keeps the model of which songs occur together up to date. Each person's plays are grouped into sittings, which are
// runs of songs played in one go. A new play only changes that person's recent sittings. The older ones are in an
// archive, which comes from the computer that holds the `recommendations` role, or else is built here.
import { LayeredMap } from '../../lib/collections/layered-map.ts';
import { kindOf } from '../../lib/protocol/kinds.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { declarationOf, USER_DATA_KINDS } from '../../lib/user-data/kinds.ts';
import type { Times, TimesOfSongs } from '../user-data/play.ts';
import { setOrDelete } from '../user-data/base/merge.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { recordingIdsIn } from '../user-data/base/song-relations.ts';
import type { PlaylistContents } from '../user-data/playlists/contents.ts';
import type { Playlist } from '../user-data/playlists/playlist.ts';
import type { People } from '../user-data/user-data.ts';
import { type Archive, fingerprintOf, playsFrom, sittingsOf } from './sittings.ts';
import { packLists, SongLists } from './song-lists.ts';
import { type Evidence, Cooccurrence } from './cooccurrence.ts';

/** Plays of one person that the main thread sorts itself, in about 2 ms. */
const RECENT_PLAYS_MAX = 2_000;
/** Plays and skips change neither likes nor playlists, and the sittings keep track of plays themselves. */
const FREQUENT_REGISTERS: readonly string[] = ['play', 'skip'];

function mayChangeModel(register: string): boolean {
  const kind = declarationOf(register);
  return kind !== undefined && kind.songLists !== 'keep' && !FREQUENT_REGISTERS.includes(register);
}

type PeopleHere = Pick<People, 'playlists' | 'plays' | 'privacy' | 'stars' | 'profiles' | 'recordings' | 'settled'>;

export interface CooccurrenceModelOptions {
  readonly people: PeopleHere;
  /** Asks the holder of the role for its archive. Resolves with undefined if there is none to be had. */
  readonly fetch: (person: Profile) => Promise<Archive | undefined>;
  /** Builds an archive on this computer. */
  readonly build: (times: TimesOfSongs) => Promise<Archive>;
}

interface Archived {
  readonly archive: Archive;
  readonly lists: SongLists;
}

interface Sittings {
  readonly times: TimesOfSongs;
  readonly archived: Archived;
  /** The plays that the archive lacks, and their sittings. */
  readonly later: TimesOfSongs;
  readonly recent: SongLists;
}

/** Evidence from what people chose, and the state that it was built from. */
interface Chosen {
  /** Counts the changes that may concern it. */
  changes: number;
  kept?: { readonly state: string; readonly evidence: readonly Evidence[] };
}

function evidenceOf(chosen: Chosen, state: string, build: () => readonly Evidence[]): readonly Evidence[] {
  if (chosen.kept?.state !== state) chosen.kept = { state, evidence: build() };
  return chosen.kept.evidence;
}

const indexed = (archive: Archive): Archived => ({ archive, lists: new SongLists(archive.lists) });
const NO_ARCHIVE = indexed({ before: 0, fingerprint: 0, later: 0, lists: packLists([]) });

/** Adds the sittings since an archive to it. Undefined if the archive doesn't match the history, or leaves too many new
 *  plays. */
function continued(archived: Archived, times: TimesOfSongs): Sittings | undefined {
  const { archive } = archived;
  const { later, count } = playsFrom(times, archive.before, archive.later + RECENT_PLAYS_MAX);
  if (count > archive.later + RECENT_PLAYS_MAX) return undefined;
  if (fingerprintOf(times, archive.before) !== archive.fingerprint) return undefined;
  return withLater(archived, times, later);
}

/** Like `continued`, but only looks at the songs whose plays have changed. */
function caughtUp({ archived, times: earlier, later: known }: Sittings, times: TimesOfSongs): Sittings | undefined {
  const { archive } = archived;
  const archivedOf = (all: Times = []): string => all.filter((at) => at < archive.before).join();
  const candidates = new Map(known);
  for (const song of LayeredMap.changedKeys(earlier, times)) {
    if (archivedOf(earlier.get(song)) !== archivedOf(times.get(song))) return undefined;
    setOrDelete(candidates, song, times.get(song));
  }

  const { later, count } = playsFrom(candidates, archive.before);
  return count > archive.later + RECENT_PLAYS_MAX ? undefined : withLater(archived, times, later);
}

function withLater(archived: Archived, times: TimesOfSongs, later: TimesOfSongs): Sittings {
  return { times, archived, later, recent: new SongLists(sittingsOf(later)) };
}

export class CooccurrenceModel {
  readonly #options: CooccurrenceModelOptions;
  readonly #sittings = new Map<Profile, Sittings>();
  readonly #building = new WeakMap<TimesOfSongs, Promise<Archive>>();
  readonly #likes: Chosen = { changes: 0 };
  readonly #playlists: Chosen = { changes: 0 };

  constructor(options: CooccurrenceModelOptions) {
    this.#options = options;
  }

  /** Call this when replicated data has changed. */
  refresh(changed: readonly Operation[]): void {
    const registers = [...new Set(changed.map(({ key }) => kindOf(key)))].filter(mayChangeModel);
    if (registers.length > 0) this.#likes.changes += 1;
    if (registers.some((register) => declarationOf(register) !== USER_DATA_KINDS.stars)) this.#playlists.changes += 1;
  }

  /** The model of everything that people did before this call. */
  async current(): Promise<Cooccurrence> {
    const { people } = this.#options;
    // Read first, because `settled` doesn't wait for changes that arrive later.
    const changes = { likes: this.#likes.changes, playlists: this.#playlists.changes };
    await people.settled();
    await people.plays.catchUp();
    const updated = new Map<Profile, Sittings>();
    for (const [person, times] of people.plays.shared()) updated.set(person, await this.#update(person, times, true));
    const contents = await people.playlists.contentsSoFar(sharedPlaylists(people));

    // Somebody may have made their listening private while an archive was being built.
    const sharing = people.plays.shared();
    for (const person of this.#sittings.keys()) if (!sharing.has(person)) this.#sittings.delete(person);
    const played = [...updated].flatMap(([person, { archived, recent }]) =>
      sharing.has(person) ? [archived.lists, recent].map((lists) => ({ way: 'played' as const, person, lists })) : [],
    );
    const { linksVersion } = people.recordings();
    const likeState = `${changes.likes} ${this.#likes.changes} ${linksVersion}`;
    const playlistState = `${changes.playlists} ${this.#playlists.changes} ${linksVersion} ${contents.lateVersion}`;
    return new Cooccurrence([
      ...played,
      ...evidenceOf(this.#likes, likeState, () => likedBy(people)),
      ...evidenceOf(this.#playlists, playlistState, () => listedBy(people, contents)),
    ]);
  }

  /** The archive for another computer. Undefined for a person who doesn't share their listening. */
  async archiveOf(person: Profile): Promise<Archive | undefined> {
    const { people } = this.#options;
    await people.settled();
    const times = people.plays.shared().get(person);
    return times && (await this.#update(person, times, false)).archived.archive;
  }

  async #update(person: Profile, times: TimesOfSongs, mayFetch: boolean): Promise<Sittings> {
    const known = this.#sittings.get(person);
    if (known?.times === times) return known;
    let sittings = (known && caughtUp(known, times)) ?? continued(NO_ARCHIVE, times);
    if (!sittings && mayFetch) {
      const fetched = await this.#options.fetch(person);
      sittings = fetched && continued(indexed(fetched), times);
    }
    sittings ??= await this.#build(times);
    this.#sittings.set(person, sittings);
    return sittings;
  }

  async #build(times: TimesOfSongs): Promise<Sittings> {
    const building = this.#building.getOrInsertComputed(times, () => this.#options.build(times));
    const archive = await building.finally(() => this.#building.delete(times));
    return withLater(indexed(archive), times, playsFrom(times, archive.before).later);
  }
}

const sharedPlaylists = ({ playlists }: PeopleHere): Playlist[] =>
  playlists.all().filter(({ rules, visibility }) => rules === null && visibility !== 'private');

/** The likes of those who share their listening. */
function likedBy({ plays, privacy, profiles, stars }: PeopleHere): Evidence[] {
  const evidence: Evidence[] = [];
  for (const { profile } of profiles.all()) {
    if (!plays.historyOf(profile).counts || privacy.isListeningPrivate(profile)) continue;
    const loved = stars.of(profile).map(({ song }) => song);
    evidence.push({ way: 'loved', person: profile, lists: new SongLists(packLists([loved])) });
  }
  return evidence;
}

/** The playlists that are neither private nor smart. */
function listedBy(people: PeopleHere, contents: PlaylistContents): Evidence[] {
  const { playlists } = people;
  const evidence: Evidence[] = [];
  const shared = sharedPlaylists(people);
  const recordingOf = recordingIdsIn(people.recordings());
  for (const person of new Set(shared.map(({ profile }) => profile))) {
    const lists = shared
      .filter(({ profile }) => profile === person)
      .map(({ id }) => [...new Set(playlists.storedSongs(id).map((song) => recordingOf(contents.songOf(song))))]);
    evidence.push({ way: 'playlists', person, lists: new SongLists(packLists(lists)) });
  }
  return evidence;
}
