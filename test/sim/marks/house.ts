// Two computers with their music folders, and the choices that people have made on them.
import { contentId, type PeerId, type SongId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { LibrarySong } from '../../../storage/library/album-artist-genre.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { file } from '../../fixtures/parts/library.ts';
import { ScanningComputer } from '../../fixtures/parts/scanning-computer.ts';
import { allowedValues, areSame, type Choice, type Shown, type Song, type Split } from './oracle.ts';

export const ANNA = profileNamed('Anna');
export const KINDS = ['like', 'rating', 'hidden'] as const;
export type Kind = (typeof KINDS)[number];
const WHATS = ['album', 'artist'] as const;
export type What = (typeof WHATS)[number];
export type Side = 0 | 1;

export interface Tags {
  readonly artist: string;
  readonly album: string;
  readonly year: number;
  readonly release?: string;
}

export interface Track extends Tags {
  readonly song: Song;
  readonly durationMs: number;
}

export interface Folder {
  readonly name: string;
  readonly isBook: boolean;
  readonly tracks: readonly Track[];
  readonly side: Side;
  /** Each rip has other audio. */
  readonly rip: number;
  readonly createdMs: number;
}

export interface Subject extends Shown {
  readonly what: What;
  readonly id: string;
  readonly name: string;
  readonly tracks: readonly LibrarySong[];
}

interface Made extends Choice {
  readonly on: Subject;
  readonly kind: Kind;
  readonly what: What;
}

export class WrongMark extends Error {}

const pathOf = ({ name, rip }: Folder, { song }: Track): string => `/nowhere/${name} ${rip}/${song}`;

export class House {
  readonly clock = new ManualClock(1.7e12);
  readonly folders = new Map<string, Folder>();
  /** The latest state of each folder that there has been, including deleted ones. */
  readonly latest = new Map<string, Folder>();
  /** The splits by hand since the last change of files or names. */
  splits: Split[] = [];
  readonly splitOff = new Set<Song>();
  /** The songs that RETURN in oracle.ts applies to. */
  readonly returning = new Set<Song>();
  /** The songs that NEW AUDIO applies to, and those that were renamed or ripped since the computers last met. */
  readonly #newAudio = new Set<Song>();
  readonly #unseen = { renamed: new Set<Song>(), ripped: new Set<Song>() };
  isApart = false;
  #houses = 0;
  /** The songs that were deleted before this house was built, and haven't returned. */
  #neverHad = new Set<Song>();
  #computers = this.#newComputers();
  readonly #songs = new Map<SongId, Song>();
  readonly #names = new Map<Song, Set<string>>();
  /** The choices that have reached each computer. */
  #known: [Set<Made>, Set<Made>] = [new Set(), new Set()];
  readonly #choices: Made[] = [];

  computer(side: Side): ScanningComputer {
    return this.#computers[side];
  }

  /** Writes or rewrites a folder's files, and deletes those of `instead` in the same scan. */
  async put(folder: Folder, instead?: Folder): Promise<void> {
    this.splits = [];
    this.folders.set(folder.name, folder);
    this.latest.set(folder.name, folder);
    const found = new Map(folder.tracks.map((track, i) => [pathOf(folder, track), this.#describe(folder, track, i)]));
    await this.computer(folder.side).scan(
      found,
      instead?.tracks.map((track) => pathOf(instead, track)),
    );
  }

  async delete(folder: Folder): Promise<void> {
    this.splits = [];
    if (this.folders.get(folder.name) === folder) this.folders.delete(folder.name);
    await this.computer(folder.side).scan(
      new Map(),
      folder.tracks.map((track) => pathOf(folder, track)),
    );
  }

  note(change: 'renamed' | 'ripped', { tracks }: Folder): void {
    const isSplitRip = change === 'ripped' && tracks.some(({ song }) => this.splitOff.has(song));
    if (isSplitRip) for (const { song } of tracks) this.#newAudio.add(song);
    if (!this.isApart) return;

    for (const { song } of tracks) this.#unseen[change].add(song);
    for (const song of this.#unseen.renamed.intersection(this.#unseen.ripped)) this.#newAudio.add(song);
  }

  /** Lets an hour pass, in which the computers exchange everything unless they are apart. */
  async rest(): Promise<void> {
    const [one, other] = this.#computers;
    await one.settled();
    await other.settled();
    await this.clock.advance(3_600_000);
    if (this.isApart) return;

    // A computer may write in response to what it receives.
    await one.pullFrom(other);
    await other.pullFrom(one);
    await one.pullFrom(other);
    this.#known = [new Set(this.#choices), new Set(this.#choices)];
    for (const { tracks } of this.folders.values()) for (const { song } of tracks) this.#neverHad.delete(song);
    this.#unseen.renamed.clear();
    this.#unseen.ripped.clear();
  }

  /** Replaces both computers. The new ones know nothing but what they read in the files. */
  async rebuild(): Promise<void> {
    this.#computers = this.#newComputers();
    this.#neverHad = new Set(this.#songs.values());
    for (const folder of this.folders.values()) await this.put({ ...folder, createdMs: this.clock.wall() });
    await this.rest();
  }

  async subjects(side: Side, what: What): Promise<Subject[]> {
    const library = await this.computer(side).catalog.library();
    const all = (what === 'album' ? library.albums('name') : library.artists).map((subject) => {
      const albums = 'albums' in subject ? [...subject.albums.keys()] : [];
      const tracks = [subject, ...albums].flatMap(({ songs }) => [...songs]);
      const songs = new Set(tracks.map((track) => this.songOf(track)));
      return { what, id: subject.id, name: subject.name, tracks, songs };
    });
    return all.map((one) => ({
      ...one,
      isArtist: what === 'artist',
      names: this.#namesOf(one),
      sharesSongs: all.some((other) => other !== one && !other.songs.isDisjointFrom(one.songs)),
    }));
  }

  songOf({ audio }: LibrarySong): Song {
    return this.#songs.get(audio) as Song;
  }

  /** @param value undefined removes the mark. Likes and hidden marks have the value 1. */
  async mark(side: Side, kind: Kind, on: Subject, value: number | undefined): Promise<void> {
    const { stars, ratings, hidden } = this.computer(side).people;
    const { what, id, name } = on;
    const thing = { what, id, name };
    this.#choose(side, { kind, what, on, value });
    if (kind === 'like') await (value ? stars.star : stars.unstar)(ANNA, [thing]);
    else if (kind === 'hidden') await (value ? hidden.hide : hidden.unhide)(ANNA, [thing]);
    else await ratings.rate(ANNA, thing, (value ?? null) as 1 | null);

    // A person sees the result of their own action, whatever the oracle allows later.
    await this.computer(side).settled();
    if (this.valueOf(side, kind, on) !== value) throw new WrongMark(`the ${kind} mark hasn't changed`);
  }

  async backup(side: Side): Promise<Buffer> {
    for (const what of WHATS) {
      for (const on of await this.subjects(side, what)) {
        for (const kind of KINDS) {
          const value = this.valueOf(side, kind, on);
          this.#choose(side, { kind, what, on, value });
        }
      }
    }
    return this.computer(side).backup();
  }

  /** The mark on the page of an album or artist. */
  valueOf(side: Side, kind: Kind, { id }: Subject): number | undefined {
    const { stars, ratings, hidden } = this.computer(side).people;
    if (kind === 'rating') return ratings.ratingOf(ANNA.profile, id);
    const isMarked = kind === 'like' ? stars.at(ANNA.profile, id) !== undefined : hidden.has(ANNA.profile, id);
    return isMarked ? 1 : undefined;
  }

  /** @throws WrongMark */
  async check(): Promise<void> {
    for (const what of WHATS) {
      const here = await this.#checked(0, what);
      const there = await this.#checked(1, what);
      const disputed = [...here.symmetricDifference(there)];
      if (!this.isApart && disputed.length > 0) throw new WrongMark(`the computers disagree: ${disputed.join('; ')}`);
    }
  }

  #choose(side: Side, made: Omit<Made, 'knew' | 'before' | 'isPart'>): void {
    const isPart = this.splits.some(({ parts }) => parts.some((part) => areSame(part, made.on.songs)));
    const before = this.valueOf(side, made.kind, made.on);
    const choice = { ...made, before, isPart, knew: new Set(this.#known[side]) };
    this.#choices.push(choice);
    this.#known[side].add(choice);
  }

  /** @returns the marks that the computer shows */
  async #checked(side: Side, what: What): Promise<Set<string>> {
    const subjects = await this.subjects(side, what);
    const shown = new Set(subjects.flatMap(({ songs }) => [...songs]));
    const absent = new Set(this.#songs.values()).difference(shown);
    const names = subjects.map(({ name }) => name);
    for (const song of what === 'album' ? absent : [])
      if (names.some((name) => this.#names.get(song)?.has(name))) this.returning.add(song);

    const facts = {
      splits: what === 'album' ? this.splits : [],
      missing: (what === 'album' ? this.#neverHad : absent).union(this.#newAudio),
      untraceable: this.returning.union(this.#newAudio),
    };
    const marks = new Set<string>();
    for (const kind of KINDS) {
      const choices = this.#choices.filter(
        (one) => one.kind === kind && one.what === what && this.#known[side].has(one),
      );
      const marked = subjects.filter((subject) => this.valueOf(side, kind, subject));
      const listed = this.#listed(side, kind, what);
      for (const subject of subjects) {
        const value = this.valueOf(side, kind, subject);
        const allowed = allowedValues(subject, { ...facts, choices, marked });
        const mark = `the ${kind} mark of ${nameOf(subject)} is ${value ?? 'missing'}`;
        if (!allowed.has(value)) {
          const expected = Array.from(allowed, (one) => one ?? 'none').join(' or ');
          throw new WrongMark(`${value ? 'wrong' : 'lost'}: on computer ${side}, ${mark}; expected ${expected}`);
        }
        if (listed.includes(subject.id) !== (value !== undefined))
          throw new WrongMark(`the list disagrees: on computer ${side}, ${mark}`);
        if (value) marks.add(mark);
      }
    }
    return marks;
  }

  #namesOf({ name, songs }: Pick<Subject, 'name' | 'songs'>): Shown['names'] {
    const histories = Array.from(songs, (song) => this.#names.getOrInsert(song, new Set()).add(name));
    return [name, ...histories.flatMap((names) => [...names])];
  }

  #listed(side: Side, kind: Kind, what: What): string[] {
    const { stars, ratings, hidden } = this.computer(side).people;
    if (kind === 'hidden') return hidden.of(ANNA.profile, what).map(({ id }) => id);
    const marks = kind === 'like' ? stars : ratings;
    return (what === 'album' ? marks.albumsOf : marks.artistsOf)(ANNA.profile).map(({ id }) => id);
  }

  #newComputers(): [ScanningComputer, ScanningComputer] {
    const house = String(this.#houses++);
    const open = (side: string) => new ScanningComputer(contentId<PeerId>(house, side), this.clock);
    return [open('0'), open('1')];
  }

  #describe({ name, rip, isBook, createdMs }: Folder, { song, ...tags }: Track, i: number): FileDescription {
    const description = file(`${song} ${rip}`, {
      ...tags,
      title: song,
      albumArtist: tags.artist,
      track: i + 1,
      genre: isBook ? ['Audiobook'] : [],
      codec: rip % 2 === 0 ? 'mp3' : 'flac',
      folder: `${name} ${rip}`,
    });
    this.#songs.set(description.song, song);
    return { ...description, details: { ...description.details, addedMs: createdMs, changedMs: this.clock.wall() } };
  }
}

export function nameOf({ what, name, songs }: Subject): string {
  const all = [...songs].sort();
  return `${what} "${name}" (${all.length > 12 ? `${all.slice(0, 12).join(', ')} and ${all.length - 12} more` : all.join(', ')})`;
}
