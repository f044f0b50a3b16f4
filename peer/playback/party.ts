// The party of the house: everybody adds songs and votes, and nobody is its host. Any machine can do all of this, so a
// party goes on whoever leaves. The requested songs are followed by filler: songs that nobody requested, which keep the
// music going.
//
// Whoever takes part under a name that the house doesn't know is a guest, in open and private houses alike. A guest has
// a limit on waiting songs, and gets no profile, so that the name is free again when the party is over.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';
import type { PartyPass } from '../../lib/crypto/login-token.ts';
import { PeerError } from '../../lib/errors.ts';
import type { DeviceId, SongId } from '../../lib/ids.ts';
import { isAudiobookGenre } from '../../lib/playback/resumable.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import type { Millis } from '../../lib/time.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Suggestions } from '../recommendations/suggestions.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { allowedVersionsOf } from '../user-data/queues/explicit.ts';
import { scopeOf } from '../library/scope.ts';
import { refusedRecordings, Unwanted } from '../library/unwanted.ts';
import type { PartyGuest, PartyLink } from '../user-data/party-records.ts';
import { isParty, PARTY_QUEUE, type WaitingSong } from '../user-data/party.ts';
import { type NamedProfile, PARTY, type Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';
import type { HouseQueue, Remote } from './remote.ts';
import { comparable, folded, UNNAMED_PROFILE, visibleForm } from '../../lib/typed-names.ts';

export interface PartyOptions {
  /** Runs `work` on the user data, once that reflects everything written so far. */
  readonly people: <T>(work: (people: People) => T | Promise<T>) => Promise<T>;
  readonly library: () => Promise<Library>;
  readonly remote: Pick<Remote, 'change' | 'devices' | 'queues'>;
  readonly suggestions: Pick<Suggestions, 'radio'>;
}

/** A party at which nobody has listened for so long is over. */
const IDLE_MS_MAX: Millis = 3_600_000;
/** Filler is added when fewer songs than this are waiting. */
const WAITING_MIN = 2;
const ADDED_AT_ONCE = 3;
/** The number of recent songs that the filler is based on. */
const RADIO_SEEDS = 5;
/** 0 stays close to those songs, and 1 strays far from them. */
const RADIO_DISTANCE = 0.35;

/** A song that stops this close to its end counts as finished. */
const END_MS: Millis = 1_000;
/** The number of songs that a guest may have waiting, unless an owner changes it. */
const GUEST_SONGS_MAX = 5;
const GUESTS_MAX = 200;

export interface PartyState {
  /** Undefined while there is no party. */
  readonly queue: HouseQueue | undefined;
  readonly waiting: readonly WaitingSong[];
  /** The people at the party: its guests, and anyone who added songs, voted or has a device in it. */
  readonly there: readonly Profile[];
  readonly guests: readonly PartyGuest[];
  readonly link: PartyLink | undefined;
  /** Undefined if an older version started the party. */
  readonly startedBy: { readonly name: string; readonly isOnline: boolean } | undefined;
}

export interface PartyStart {
  /** The first song starts playing, and the others become filler. */
  readonly songs: readonly SongId[];
  readonly positionMs?: Millis | undefined;
  readonly devices: readonly DeviceId[];
}

const NO_PARTY: PartyState = {
  queue: undefined,
  waiting: [],
  there: [],
  guests: [],
  link: undefined,
  startedBy: undefined,
};

export class Party {
  readonly #options: PartyOptions;
  readonly #starts = new SerialQueue();

  constructor(options: PartyOptions) {
    this.#options = options;
  }

  async now(): Promise<PartyState> {
    const { people, remote } = this.#options;
    const queue = (await remote.queues()).find(isParty);
    if (queue === undefined || isOver(queue)) return NO_PARTY;

    const online = (await remote.devices()).filter(({ person }) => person !== '');
    const devices = online.filter(({ id }) => queue.devices.includes(id));
    return people(({ party, profiles }) => {
      const isOnline = (name: string): boolean =>
        online.some(({ person }) => profiles.idOf(person) === profiles.idOf(name));

      const waiting = party.waiting().map((song) => ({ ...song, by: profiles.currentName(song.by) }));
      const guests = party.guests().filter(({ isOut }) => !isOut);
      const names = [
        ...guests.map(({ name }) => name),
        ...waiting.map(({ by }) => by),
        ...devices.map(({ person }) => person),
      ].filter((name) => name !== '');
      const voters = waiting.flatMap(({ votes }) => votes);
      const there = [...new Set([...names.map(profiles.idOf), ...voters])];

      const link = party.link();
      const startedBy = link?.startedBy
        ? { name: profiles.currentName(link.startedBy), isOnline: isOnline(link.startedBy) }
        : undefined;
      return { queue, waiting, there, guests, link, startedBy };
    });
  }

  /** Starts a party. If one is already running, nothing changes, so a start is harmless to repeat. */
  begin(who: NamedProfile, start: PartyStart): Promise<Acknowledgement> {
    return this.#starts.run(() => this.#begin(who, start));
  }

  async #begin(who: NamedProfile, { songs, positionMs, devices }: PartyStart): Promise<Acknowledgement> {
    const [first, ...others] = await this.#allowedVersions(songs, [who.profile]);
    if (first === undefined) throw new PeerError('BAD_USAGE', 'add a song to start a party');

    const { people } = this.#options;
    const { queue } = await this.now();
    if (queue !== undefined) return people(({ party }) => party.fill(who.name, []));

    await this.#clear(who.name);
    await this.#change({ songs: [], playing: false });
    await this.#change({ songs: [first], index: 0, positionMs, playing: true, devices });
    const [, ...later] = await this.#idsAtParty([first, ...others], []);
    return people(({ party }) => party.fill(who.name, later));
  }

  /** Requests songs. A song that is already waiting gets a vote, and becomes a request if it was filler.
   *  @throws PeerError BAD_USAGE, EXISTS, FORBIDDEN */
  async add(who: NamedProfile, songs: readonly SongId[]): Promise<Acknowledgement> {
    const { queue, waiting, there } = await this.#requireParty();
    const library = await this.#options.library();
    if (songs.some((song) => library.song(song)?.genres.some(({ text }) => isAudiobookGenre(text))))
      throw new PeerError('BAD_USAGE', "audiobooks and podcasts can't be requested at a party", {
        reason: 'bookAtParty',
      });

    const guest = await this.#options.people((people) => guestFor(people, who));
    const own = waiting.filter(({ by }) => comparable(by) === who.profile).length;
    if (guest && own + songs.length > guest.songsMax)
      throw new PeerError(
        'FORBIDDEN',
        `you can have ${guest.songsMax} songs in the queue at a time; give the others a turn`,
        { reason: 'partySongLimit', values: { max: guest.songsMax } },
      );

    const playing = queue.queue.songs[queue.place.index];
    const present = [...(playing === undefined ? [] : [playing]), ...waiting.map(({ song }) => song)];
    const allowed = await this.#allowedVersions(songs, [...there, who.profile]);
    const wanted = (await this.#idsAtParty(allowed, present)).filter((song) => song !== playing);
    if (wanted.length === 0)
      throw new PeerError('EXISTS', 'this song is already playing', { reason: 'alreadyPlaying' });

    const accepted = await this.#withoutHidden(wanted, [...there, who.profile]);
    if (accepted.length === 0)
      throw new PeerError('FORBIDDEN', 'someone at the party has hidden this song', { reason: 'hiddenAtParty' });

    const alreadyWaiting = accepted.filter((song) => waiting.some((one) => one.song === song));
    const acknowledgement = await this.#options.people(async ({ party }) => {
      for (const song of alreadyWaiting) await party.vote(who, song, true);
      return party.request(who.name, accepted);
    });

    // A party that had run out of songs resumes with the first new one.
    const hasEnded = waiting.length === 0 && !queue.place.playing && (await this.#isAtEnd(queue));
    if (hasEnded) await this.#change({ index: queue.queue.songs.length, playing: true });
    return acknowledgement;
  }

  /** One id for each recording among `songs`: the one it already has at the party, or else one that every version
   *  knows. So the same recording from another album or in another format doesn't wait twice. */
  async #idsAtParty(songs: readonly SongId[], present: readonly SongId[]): Promise<readonly SongId[]> {
    const { recordings } = await this.#options.library();
    const ids = new Map<SongId, SongId>();
    for (const song of songs) {
      const recording = recordings.idOf(song);
      if (ids.has(recording)) continue;
      const known = present.includes(song) ? song : present.find((one) => recordings.idOf(one) === recording);
      ids.set(recording, known ?? recordings.idToStore(song));
    }
    return [...ids.values()];
  }

  /** True if the last song was heard to its end, and not paused before. */
  async #isAtEnd({ place, queue }: HouseQueue): Promise<boolean> {
    const length = (await this.#options.library()).song(queue.songs[place.index] as SongId)?.durationMs ?? 0;
    return place.positionMs === 0 || place.positionMs > length - END_MS;
  }

  /** Removes the last party's waiting songs, and invalidates its guests' passes.
   *  @param startedBy name of the person who is starting the next party, if any */
  async #clear(startedBy = ''): Promise<void> {
    await this.#options.people(async ({ party }) => {
      await party.take(party.waiting().map(({ song }) => song));
      await party.reset(startedBy);
    });
  }

  #change(update: QueueUpdate): Promise<Acknowledgement> {
    return this.#options.remote.change({ who: PARTY, device: PARTY_QUEUE.device }, update);
  }

  /** @throws PeerError NOT_FOUND if the song isn't waiting */
  async vote(who: NamedProfile, song: SongId, isFor: boolean): Promise<Acknowledgement> {
    const waiting = (await this.#requireParty()).waiting.map((one) => one.song);
    const [id] = await this.#idsAtParty([song], waiting);
    if (id === undefined || !waiting.includes(id))
      throw new PeerError('NOT_FOUND', 'this song is no longer in the queue');
    return this.#options.people(async (people) => {
      await guestFor(people, who);
      return people.party.vote(who, id, isFor);
    });
  }

  async takeOut(songs: readonly SongId[]): Promise<Acknowledgement> {
    const waiting = (await this.#requireParty()).waiting.map(({ song }) => song);
    const ids = await this.#idsAtParty(songs, waiting);
    return this.#options.people(({ party }) => party.take(ids));
  }

  /** Admits a guest, who has the link but no account.
   *  @param key undefined in an open house, which asks for none
   *  @throws PeerError BAD_USAGE, FORBIDDEN, EXISTS, TOO_LARGE */
  async enter(typed: string, key: string | undefined): Promise<PartyPass> {
    const { queue, link } = await this.now();
    if (queue === undefined || link === undefined || (key !== undefined && key !== link.key)) throw expiredLink();

    return this.#options.people(async (people) => {
      const { name } = await admit(people, typed, link);
      return { party: link.party, name };
    });
  }

  /** True if this pass is for the current party, and its guest hasn't been removed. */
  async isGuest({ party: id, name }: PartyPass): Promise<boolean> {
    const { link, guests } = await this.now();
    return link?.party === id && guests.some((guest) => guest.name === name);
  }

  /** Changes what a guest may do. Removing a guest replaces the link, so that they can't join again.
   *  @throws PeerError NOT_FOUND */
  async changeGuest(name: string, change: Partial<Pick<PartyGuest, 'isOut' | 'songsMax'>>): Promise<Acknowledgement> {
    const guest = (await this.now()).guests.find((one) => one.name === name);
    if (guest === undefined) throw new PeerError('NOT_FOUND', `there is no guest named ${name}`);
    return this.#options.people(async ({ party }) => {
      if (change.isOut) await party.newLink();
      return party.putGuest({ ...guest, ...change });
    });
  }

  async end(): Promise<Acknowledgement> {
    await this.#requireParty();
    await this.#clear();
    return this.#change({ songs: [], playing: false });
  }

  /** Adds similar songs as filler before the queue runs out. */
  async goOn(): Promise<void> {
    const { queue, waiting, there, startedBy } = await this.now();
    if (queue === undefined || waiting.length >= WAITING_MIN) return;

    // Otherwise a limited person could get other music by starting a party.
    const { limit } = await this.#options.people((people) =>
      scopeOf(people, startedBy && people.profiles.idOf(startedBy.name)),
    );
    const heard = queue.queue.songs;
    const found = await this.#options.suggestions.radio({
      from: heard.slice(-RADIO_SEEDS),
      heard,
      liked: [],
      skipped: [],
      far: RADIO_DISTANCE,
      limit: 2 * ADDED_AT_ONCE,
      musicOnly: true,
      libraries: limit,
    });
    const ids = await this.#idsAtParty(
      found.map(({ song }) => song.id as SongId),
      waiting.map(({ song }) => song),
    );

    const library = await this.#options.library();
    await this.#options.people(async (people) => {
      // The radio stays in the libraries of the party's songs. One guest's limit would leave everyone without music.
      const request = { libraries: {} };
      const unwanted = await Promise.all(there.map((profile) => Unwanted.of(people, profile, library, request)));
      const songs = ids.filter((song) => !unwanted.some((one) => one.has(song)));
      return people.party.fill('', songs.slice(0, ADDED_AT_ONCE));
    });
  }

  /** @throws PeerError BAD_USAGE while there is no party */
  async #requireParty(): Promise<PartyState & { readonly queue: HouseQueue }> {
    const now = await this.now();
    if (now.queue === undefined) throw new PeerError('BAD_USAGE', 'there is no party; start one first');
    return { ...now, queue: now.queue };
  }

  /** Takes the clean versions if somebody there has explicit songs turned off. @throws PeerError FORBIDDEN */
  async #allowedVersions(songs: readonly SongId[], there: readonly Profile[]): Promise<readonly SongId[]> {
    if (songs.some(isStationId)) throw new PeerError('BAD_USAGE', "a station never ends, so it can't play at a party");
    if (songs.length === 0 || !(await this.#options.people(({ privacy }) => there.some(privacy.avoidsExplicit))))
      return songs;
    const allowed = allowedVersionsOf(songs, (await this.#options.library()).recordings);
    if (allowed.length === 0)
      throw new PeerError('FORBIDDEN', 'explicit songs are turned off for someone at the party');
    return allowed;
  }

  /** Leaves out the songs and artists that somebody there has hidden or turned off. */
  async #withoutHidden(songs: readonly SongId[], there: readonly Profile[]): Promise<readonly SongId[]> {
    const library = await this.#options.library();
    return this.#options.people((people) => {
      const unwanted = new Set(there.flatMap((profile) => [...refusedRecordings(people, profile, library)]));
      return songs.filter((song) => !unwanted.has(library.recordings.idOf(song)));
    });
  }
}

const expiredLink = (): PeerError =>
  new PeerError('FORBIDDEN', 'this link is no longer valid; ask someone at the party for a new one', {
    reason: 'partyLinkExpired',
  });

/** Adds a guest to the party. @throws PeerError BAD_USAGE, EXISTS, TOO_LARGE */
async function admit({ party, profiles }: People, typed: string, link: PartyLink): Promise<PartyGuest> {
  const who = profiles.named(typed);
  const guests = party.guests();
  profiles.checkDistinct(who.profile);
  const present = [link.startedBy, UNNAMED_PROFILE, PARTY.name, ...guests.map(({ name }) => name)];
  const isTaken = present.some((name) => visibleForm(name) === visibleForm(who.profile));
  if (isTaken || profiles.isUsed(typed))
    throw new PeerError('EXISTS', `the name ${folded(typed)} is already taken; choose another`);
  if (guests.length >= GUESTS_MAX)
    throw new PeerError('TOO_LARGE', `a party can have at most ${GUESTS_MAX} guests`, { reason: 'partyFull' });

  const guest = { name: who.name, party: link.party, songsMax: GUEST_SONGS_MAX, isOut: false };
  await party.putGuest(guest);
  return guest;
}

/** Finds the guest who is requesting or voting. An open house needs no pass, so a newcomer is admitted here.
 *  @returns undefined for the people of the house
 *  @throws PeerError EXISTS, FORBIDDEN, TOO_LARGE */
async function guestFor(people: People, who: NamedProfile): Promise<PartyGuest | undefined> {
  const { party, profiles } = people;
  const guest = party.guest(who.profile);
  if (guest?.isOut) throw expiredLink();
  if (guest) return guest;

  const link = party.link();
  if (link === undefined || profiles.isUsed(who.name)) return undefined;
  const isOfHouse = [link.startedBy, UNNAMED_PROFILE].some((name) => comparable(name) === who.profile);
  return isOfHouse ? undefined : admit(people, who.name, link);
}

/** A party is over when it has been ended, which empties its queue, or has been paused for too long. */
const isOver = ({ queue, place, now }: HouseQueue): boolean =>
  queue.songs.length === 0 || (!place.playing && now - (queue.sounding?.placeAt ?? queue.at) > IDLE_MS_MAX);
