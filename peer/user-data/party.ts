// The party: songs that people added, and their votes. A network has one party, which nobody owns. Its
// queue is played like any other one (queues/), and this file knows what comes next in it.
//
// `party-song/<song>`           -> [name of who added it, added-at wall ms, waits, Lamport time of its last turn,
//                                  is filler, …]
// `party-vote/<song>/<profile>` -> [voted-at wall ms, …]
// `party-link/now`              -> [id of the party, key that lets guests in, name of who started it, …]
// `party-guest/<profile>`       -> [name, id of the party, songs that may wait at once, is out, …]
//
// After a partition, everything that both sides added is there, and all votes count. Requests play before filler.
// Within each group, songs with more votes come first, and ties go to the song that was added first.
import { checker } from '../../lib/check.ts';
import { decodeTuple, encode } from '../../lib/codec.ts';
import { contentId, type DeviceId, isId, randomHalfId, type SongId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { PROFILE_CHARACTERS_MAX, QUEUE_WINDOW_SONGS_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setOrDelete, setWithin, type Stamped } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import { type NamedProfile, parseProfilePart, PARTY, type Profile, profileNamed, profilePart } from './base/profile.ts';
import { entriesOfSongs, type Queue, type QueueChange, type QueueOwner } from './queues/queue.ts';

const PARTY_DEVICE = contentId<DeviceId>('party');
/** Names the party's queue. */
export const PARTY_QUEUE: QueueOwner = { profile: PARTY.profile, device: PARTY_DEVICE };
export const isParty = ({ profile, device }: QueueOwner): boolean =>
  profile === PARTY.profile && device === PARTY_DEVICE;

/** Songs of the party's queue that stay after their turn, for "back". */
const BEGUN_KEPT = 20;

/** The party's queue keeps the songs that have begun. */
export function withBegun(
  change: QueueChange,
  queues: { of(profile: Profile): ReadonlyMap<DeviceId, Queue> },
): QueueChange {
  const { who, device, queue } = change;
  if (!isParty({ profile: who.profile, device })) return change;
  const begun = queues.of(who.profile).get(device)?.songs ?? [];
  const song = queue.entries[queue.index]?.song;
  if (song === undefined || begun[queue.index] === song) {
    return { ...change, queue: { ...queue, entries: entriesOfSongs(song === undefined ? [] : begun) } };
  }
  const kept = begun.slice(-BEGUN_KEPT);
  return { ...change, queue: { ...queue, entries: entriesOfSongs([...kept, song]), index: kept.length } };
}

/** The party's queue as devices play it: what waits comes next. */
export function withWaiting(queue: Queue, waiting: readonly WaitingSong[]): Queue {
  const { songs, index } = queue;
  if (songs.length === 0) return queue;
  const next = waiting.map(({ song }) => song).filter((song) => song !== songs[index]);
  const all = [...songs, ...next].slice(0, QUEUE_WINDOW_SONGS_MAX);
  return { ...queue, songs: all, entries: entriesOfSongs(all) };
}

interface PartySong {
  /** Name of the person who added it; empty if the house did. */
  readonly by: string;
  readonly addedAt: WallClock;
  /** False once it had its turn, or was taken out. */
  readonly waits: boolean;
  /** Votes of before that time are used up. */
  readonly turn: Lamport;
  /** True for songs that nobody requested: the rest of the starting queue, and those that were added automatically. */
  readonly isFiller: boolean;
}

export interface WaitingSong extends Pick<PartySong, 'addedAt' | 'by' | 'isFiller'> {
  readonly song: SongId;
  readonly votes: readonly Profile[];
}

/** Link that lets guests in who have no account. */
export interface PartyLink {
  /** Id of the party. Passes of its guests end with it. */
  readonly party: string;
  /** Text that the link holds. Another one lets nobody new in by the old link. */
  readonly key: string;
  /** Name of the person who started the party; empty if an older version wrote the link. */
  readonly startedBy: string;
}

export interface PartyGuest {
  readonly name: string;
  readonly party: string;
  /** Songs of this guest that may wait at once. */
  readonly songsMax: number;
  /** True if somebody has put this guest out. */
  readonly isOut: boolean;
}

interface Shown {
  readonly songs: Map<SongId, Stamped<PartySong>>;
  readonly votes: Map<SongId, Map<Profile, Lamport>>;
  readonly guests: Map<Profile, PartyGuest>;
  link: PartyLink | undefined;
}

const check = checker('BAD_OPERATION');

const songKey = (song: SongId): string => `party-song/${song}`;
const voteKey = (song: SongId, profile: Profile): string => `party-vote/${song}/${profilePart(profile)}`;

const encodeSong = ({ by, addedAt, waits, turn, isFiller }: PartySong): Value =>
  encode([by, addedAt, waits, turn, isFiller]);

/** @throws PeerError BAD_OPERATION */
function decodeSong(value: Value): PartySong {
  const [by, addedAt, waits, turn, isFiller] = decodeTuple(value, 4);
  if (typeof waits !== 'boolean') check.fail('waits');
  return {
    by: by === '' ? '' : check.text(by, PROFILE_CHARACTERS_MAX),
    addedAt: check.count(addedAt),
    waits: waits as boolean,
    turn: check.count(turn),
    // Older versions don't write this field, but they do leave the name empty for songs that they add automatically.
    isFiller: isFiller === true || by === '',
  };
}

const LINK_KEY = 'party-link/now';
const KEY_CHARACTERS_MAX = 64;

/** @throws PeerError BAD_OPERATION */
function decodeLink(value: Value): PartyLink {
  const [id, key, startedBy = ''] = decodeTuple(value, 2);
  return {
    party: check.text(id, KEY_CHARACTERS_MAX),
    key: check.text(key, KEY_CHARACTERS_MAX),
    startedBy: check.text(startedBy, PROFILE_CHARACTERS_MAX),
  };
}

const encodeGuest = ({ name, party: id, songsMax, isOut }: PartyGuest): Value => encode([name, id, songsMax, isOut]);

/** @throws PeerError BAD_OPERATION */
function decodeGuest(value: Value): PartyGuest {
  const [name, id, songsMax, isOut] = decodeTuple(value, 4);
  return {
    name: check.text(name, PROFILE_CHARACTERS_MAX),
    party: check.text(id, KEY_CHARACTERS_MAX),
    songsMax: check.count(songsMax),
    isOut: isOut === true,
  };
}

function parseKey(key: string): { readonly song: SongId; readonly profile: Profile | undefined } | undefined {
  const [, song, part, more] = key.split('/');
  if (!isId(song) || more !== undefined) return undefined;
  return { song: song as SongId, profile: part === undefined ? undefined : parseProfilePart(part) };
}

/** Songs that wait, in the order in which they will play. */
function waiting({ songs, votes }: Shown): readonly WaitingSong[] {
  const all = [...songs].flatMap(([song, { record, lamport }]) => {
    if (!record.waits) return [];
    const counted = [...(votes.get(song) ?? [])].filter(([, at]) => at > record.turn).map(([profile]) => profile);
    const { by, addedAt, isFiller } = record;
    return [{ song, by, addedAt, isFiller, votes: counted.sort(), lamport }];
  });
  const sorted = all.sort(
    (a, b) =>
      Number(a.isFiller) - Number(b.isFiller) ||
      b.votes.length - a.votes.length ||
      a.lamport - b.lamport ||
      (a.song < b.song ? -1 : 1),
  );
  return sorted.map(({ lamport: _, ...song }) => song);
}

export const party = defineKind({
  registers: {
    'party-song': defineRegister<Shown, { readonly song: SongId }>({
      parts: parseKey,
      move: unchanged,
      put: ({ songs }, { song }, winners) => setOrDelete(songs, song, newest(winners, decodeSong)),
    }),
    'party-vote': defineRegister<Shown, { readonly song: SongId; readonly profile: Profile }>({
      parts: (key) => {
        const { song, profile } = parseKey(key) ?? {};
        return song && profile && { song, profile };
      },
      move: unchanged,
      put: ({ votes }, { song, profile }, winners) =>
        setWithin(votes, song, profile, newest(winners, (value) => decodeTuple(value, 1))?.lamport),
    }),
    'party-link': defineRegister<Shown, object>({
      parts: (key) => (key === LINK_KEY ? {} : undefined),
      move: unchanged,
      put: (shown, _parts, winners) => void (shown.link = newest(winners, decodeLink)?.record),
    }),
    'party-guest': defineRegister<Shown, { readonly profile: Profile }>({
      parts: (key) => {
        const [, part, more] = key.split('/');
        const profile = more === undefined ? parseProfilePart(part) : undefined;
        return profile && { profile };
      },
      move: unchanged,
      put: ({ guests }, { profile }, winners) => setOrDelete(guests, profile, newest(winners, decodeGuest)?.record),
    }),
  },
  empty: (): Shown => ({ songs: new Map(), votes: new Map(), guests: new Map(), link: undefined }),
  actions: (writer, data) => {
    /** @param change returns a song's new record, or undefined to leave the song as it is */
    const update = (
      songs: readonly SongId[],
      change: (before: PartySong | undefined) => PartySong | undefined,
    ): Promise<Acknowledgement> =>
      writer.inTurn('party', () =>
        writer.write(
          songs.flatMap((song) => {
            const record = change(data().songs.get(song)?.record);
            return record === undefined ? [] : [{ key: songKey(song), value: encodeSong(record) }];
          }),
        ),
      );
    const queued = (before: PartySong | undefined, by: string, isFiller: boolean): PartySong => ({
      by,
      addedAt: writer.wall(),
      waits: true,
      turn: before?.turn ?? 0,
      isFiller,
    });
    const writeLink = ({ party: id, startedBy }: Omit<PartyLink, 'key'>): Promise<Acknowledgement> =>
      writer.write([{ key: LINK_KEY, value: encode([id, randomHalfId(), startedBy]) }]);
    return {
      /** Songs that wait, in the order in which they will play. */
      waiting: () => waiting(data()),

      /** Queues songs as requests. Filler becomes a request, and existing requests keep their place. */
      request: (by: string, songs: readonly SongId[]): Promise<Acknowledgement> =>
        update(songs, (before) => (before?.waits && !before.isFiller ? undefined : queued(before, by, false))),

      /** Queues songs as filler. Songs that are already waiting keep their place. */
      fill: (by: string, songs: readonly SongId[]): Promise<Acknowledgement> =>
        update(songs, (before) => (before?.waits ? undefined : queued(before, by, true))),

      /** Songs that play now, or that somebody took out, wait no more. */
      take: (songs: readonly SongId[]): Promise<Acknowledgement> =>
        update(songs, (before) => (before?.waits ? { ...before, waits: false, turn: writer.lamport() } : undefined)),

      link: (): PartyLink | undefined => data().link,

      /** Gives the party a new identity, so that the guests of the previous one are no longer admitted. */
      reset: (startedBy: string): Promise<Acknowledgement> =>
        writer.inTurn('party', () => writeLink({ party: randomHalfId(), startedBy })),

      /** Replaces the link. Guests who have already joined can stay. */
      newLink: (): Promise<Acknowledgement> =>
        writer.inTurn('party', () => writeLink(data().link ?? { party: randomHalfId(), startedBy: '' })),

      /** Guests of this party, also those who are out. */
      guests: (): readonly PartyGuest[] =>
        [...data().guests.values()].filter(({ party: id }) => id === data().link?.party),

      putGuest: (guest: PartyGuest): Promise<Acknowledgement> =>
        writer.inTurn('party', () => {
          const key = `party-guest/${profilePart(profileNamed(guest.name).profile)}`;
          return writer.write([{ key, value: encodeGuest(guest) }]);
        }),

      vote: (who: NamedProfile, song: SongId, isFor: boolean): Promise<Acknowledgement> =>
        writer.inTurn('party', () => {
          const value = isFor ? encode([writer.wall()]) : null;
          return writer.write([...writer.introduce(who), { key: voteKey(song, who.profile), value }]);
        }),
    };
  },
});
