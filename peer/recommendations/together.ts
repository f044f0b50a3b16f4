// Songs that people hear together: played in one go, put into one playlist, or loved about the same time.
import type { SongId } from '../../lib/ids.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { People } from '../user-data/user-data.ts';
import type { Profile } from '../user-data/profile.ts';
import type { TimesOfSongs } from '../user-data/play.ts';

/** Ways of hearing songs together, with the weight of each, and how near two songs have to stand there. */
const WAYS = {
  played: { weight: 1, reach: 8 },
  playlists: { weight: 2, reach: 50 },
  loved: { weight: 0.5, reach: 10 },
} as const;
type Way = keyof typeof WAYS;

/** A pause after which a person listens anew. Few songs last longer. */
const PAUSE_MS: Millis = 45 * 60_000;
/** With so much evidence, chance is half ruled out. */
const HALF_SURE = 4;

export interface Group {
  readonly way: Way;
  readonly person: Profile;
  readonly songs: readonly SongId[];
}

/** Ties between two songs. */
export interface Shared {
  /** Sittings, playlists and people's loved songs that have both. */
  readonly groups: readonly Group[];
  /** From 0 to 1. Songs that everything is played with get little. */
  readonly affinity: number;
}

type PeopleHere = Pick<People, 'playlists' | 'plays' | 'stars' | 'profiles'>;
type Groups = Map<SongId, Group[]>;

/** Sittings of a person, as they were after so many plays. */
interface Sittings {
  readonly plays: string;
  readonly groups: Groups;
}

export class Together {
  readonly #sittings = new Map<Profile, Sittings>();
  /** Playlists and loved songs. */
  #chosen: Groups = new Map();

  /** Takes in what people did since the last time. One play changes the sittings of one person. */
  update(people: PeopleHere): void {
    const histories = people.plays.shared();
    for (const person of this.#sittings.keys()) if (!histories.has(person)) this.#sittings.delete(person);
    for (const [person, times] of histories) {
      const plays = stateOf(times);
      if (this.#sittings.get(person)?.plays === plays) continue;
      const groups: Groups = new Map();
      for (const songs of sittingsOf(times)) add(groups, { way: 'played', person, songs });
      this.#sittings.set(person, { plays, groups });
    }
    this.#chosen = chosenBy(people);
  }

  #groupsOf(song: SongId): readonly Group[] {
    const played = [...this.#sittings.values()].map(({ groups }) => groups.get(song) ?? []);
    return [...played, this.#chosen.get(song) ?? []].flat();
  }

  /** Songs that people hear together with this one. */
  with(song: SongId): ReadonlyMap<SongId, Shared> {
    const meetings = new Map<SongId, Group[]>();
    const own = this.#groupsOf(song);
    for (const group of own) {
      const at = group.songs.indexOf(song);
      const { reach } = WAYS[group.way];
      for (const other of group.songs.slice(Math.max(0, at - reach), at + reach + 1)) {
        if (other === song) continue;
        const met = meetings.get(other);
        if (met) met.push(group);
        else meetings.set(other, [group]);
      }
    }
    return new Map(Array.from(meetings, ([other, groups]) => [other, this.#shared(own, groups, other)]));
  }

  #shared(own: readonly Group[], groups: readonly Group[], other: SongId): Shared {
    const weight = weightOf(groups);
    const popularity = Math.sqrt(weightOf(own) * weightOf(this.#groupsOf(other)));
    return { groups, affinity: (weight / popularity) * (weight / (weight + HALF_SURE)) };
  }
}

const weightOf = (groups: readonly Group[]): number => groups.reduce((sum, { way }) => sum + WAYS[way].weight, 0);

function add(groups: Groups, group: Group): void {
  if (group.songs.length < 2) return;
  for (const song of group.songs) {
    const known = groups.get(song);
    if (known) known.push(group);
    else groups.set(song, [group]);
  }
}

function chosenBy({ plays, playlists, profiles, stars }: PeopleHere): Groups {
  const groups: Groups = new Map();
  for (const { profile } of profiles.all()) {
    if (!plays.historyOf(profile).counts) continue;
    add(groups, { way: 'loved', person: profile, songs: stars.of(profile).map(({ song }) => song) });
  }
  for (const { id, profile, rules } of playlists.all()) {
    if (rules !== null) continue;
    const songs = [...new Set(playlists.items(id).map(({ song }) => song))];
    add(groups, { way: 'playlists', person: profile, songs });
  }
  return groups;
}

/** Differs after any play. */
function stateOf(times: TimesOfSongs): string {
  let plays = 0;
  let last = 0;
  for (const all of times.values()) {
    plays += all.length;
    last = Math.max(last, all.at(-1) ?? 0);
  }
  return `${plays} ${last}`;
}

/** Songs that a person played in one go, each once. */
function sittingsOf(times: TimesOfSongs): SongId[][] {
  const plays: { readonly song: SongId; readonly at: WallClock }[] = [];
  for (const [song, all] of times) for (const at of all) plays.push({ song, at });
  plays.sort((a, b) => a.at - b.at);
  const sittings: Set<SongId>[] = [];
  let last = -Infinity;
  for (const { song, at } of plays) {
    if (at - last > PAUSE_MS) sittings.push(new Set());
    sittings.at(-1)?.add(song);
    last = at;
  }
  return sittings.map((songs) => [...songs]);
}
