// The actions of people on their music and marks. An action tells its line of the story before it acts, and does
// nothing if it doesn't apply, so that any step can be left out of a story.
import { PeerError } from '../../../lib/errors.ts';
import { contentId } from '../../../lib/ids.ts';
import { integerBetween, type Random } from '../../../lib/random.ts';
import {
  correctionsOf,
  type Grouped,
  groupOf,
  isEdited,
  merged,
  partsOf,
  split,
  splitSongs,
  undone,
} from '../../../peer/library/versions.ts';
import { oneOf } from '../../fixtures/effort.ts';
import {
  ANNA,
  type Folder,
  type House,
  KINDS,
  nameOf,
  type Side,
  type Subject,
  type Tags,
  type What,
} from './house.ts';

export interface Turn {
  readonly house: House;
  readonly random: Random;
  /** The computer that the person uses. */
  readonly side: Side;
  /** The music that the step is about, and other music for steps that need two. */
  readonly music: Music;
  readonly other: Music;
  readonly tell: (line: string) => void;
}

interface Music extends Tags {
  readonly name: string;
  readonly songs: number;
  readonly isBook?: boolean;
}

export const MUSIC: readonly Music[] = [
  { name: 'ash', songs: 4, artist: 'Ida', album: 'Reeds', year: 1991 },
  { name: 'birch', songs: 5, artist: 'Ida', album: 'Tides', year: 1992 },
  { name: 'cedar', songs: 3, artist: 'Bo', album: 'Dunes', year: 1993 },
  { name: 'elm', songs: 1, artist: 'Kit', album: 'Single', year: 1994 },
  // More songs than a mark stores.
  { name: 'fir', songs: 18, artist: 'Lev', album: 'Box', year: 1995 },
  { name: 'hazel', songs: 4, artist: 'Bo', album: 'Cliffs', year: 1996 },
  { name: 'oak', songs: 1, artist: 'Uma', album: 'Saga', year: 1997, isBook: true },
  { name: 'pine', songs: 1, artist: 'Uma', album: 'Saga', year: 1998, isBook: true },
  { name: 'yew', songs: 3, artist: 'Noor', album: 'Memoir', year: 1999, isBook: true },
];

const YEAR_MS = 365 * 24 * 3_600_000;

const otherSide = (side: Side): Side => (side === 0 ? 1 : 0);
const firstSongOf = ({ name }: Music): string => `${name} 1`;
const show = (tags: Partial<Tags>): string => JSON.stringify(tags);

/** The tags that some music has in its files now, or else those that it began with. */
const tagsOf = (house: House, music: Music): Tags => house.folders.get(music.name)?.tracks[0] ?? music;

async function subjectOf({ house, side }: Turn, what: What, music: Music): Promise<Subject | undefined> {
  return (await house.subjects(side, what)).find(({ songs }) => songs.has(firstSongOf(music)));
}

/** A name that is new, that other music has, or that this or other music once had. */
function newNames({ house, random, music, other }: Turn): Partial<Tags> {
  const { artist, album } = oneOf(random, [tagsOf(house, other), other, music]);
  const fresh = `Name ${Math.floor(random() * 100)}`;
  return oneOf(random, [{ album: fresh }, { album }, { artist: fresh }, { artist }, { artist, album }]);
}

export async function add({ house, random, side, music, tell }: Turn, names: Partial<Tags> = {}): Promise<void> {
  if (house.folders.has(music.name)) return;
  const { name, songs, isBook = false, ...own } = music;
  const tags = { ...own, ...names };
  const baseMs = (isBook ? 18_000_000 : 120_000) + 7_000 * MUSIC.indexOf(music);
  const tracks = Array.from({ length: songs }, (_, i) => ({
    ...tags,
    song: `${name} ${i + 1}`,
    durationMs: baseMs + 70_000 * i,
  }));

  const isOld = random() < 0.3;
  tell(`add ${name} on computer ${side}${isOld ? ', in old files' : ''}: ${show(tags)}`);
  const hasCompany = house.folders.values().some((folder) => folder.tracks.some(({ album }) => album === tags.album));
  const old = house.latest.get(name);
  const isRenamed = old?.tracks.some(({ artist, album }) => artist !== tags.artist || album !== tags.album);
  if (old && (hasCompany || isRenamed)) for (const { song } of tracks) house.returning.add(song);
  const rip = old?.rip ?? 0;
  await house.put({ name, isBook, tracks, side, rip, createdMs: house.clock.wall() - (isOld ? YEAR_MS : 0) });
}

async function retag({ house, tell }: Turn, music: Music, tags: Partial<Tags>, from = 0): Promise<void> {
  const folder = house.folders.get(music.name);
  if (!folder || from >= folder.tracks.length) return;
  tell(`retag ${music.name}${from > 0 ? ` from song ${from + 1}` : ''}: ${show(tags)}`);
  if (tags.artist ?? tags.album) house.note('renamed', folder);
  await house.put({ ...folder, tracks: folder.tracks.map((track, i) => (i < from ? track : { ...track, ...tags })) });
}

/** Replaces a folder's files with others that have the same tags. Either may be seen first. */
async function replace({ house, random, music, tell }: Turn, verb: string, change: (old: Folder) => Partial<Folder>) {
  const old = house.folders.get(music.name);
  if (!old) return;
  const folder = { ...old, ...change(old), createdMs: house.clock.wall() };
  const order = oneOf(random, ['adding first', 'deleting first', ...(folder.side === old.side ? ['in one scan'] : [])]);
  tell(`${verb} ${music.name} to computer ${folder.side}, ${order}`);
  if (folder.rip !== old.rip) house.note('ripped', folder);
  if (order === 'in one scan') return house.put(folder, old);

  await (order === 'adding first' ? house.put(folder) : house.delete(old));
  await house.rest();
  await (order === 'adding first' ? house.delete(old) : house.put(folder));
}

async function edit(turn: Turn, { artist, album }: Partial<Tags>, isOneSong = false): Promise<void> {
  const { house, side, music, tell } = turn;
  const subject = await subjectOf(turn, 'album', music);
  if (!subject) return;
  const tracks = isOneSong ? subject.tracks.slice(-1) : subject.tracks;
  const fields = { ...(album && { album }), ...(artist && { artist, albumArtist: artist }) };
  const name = isOneSong ? tracks.map((track) => house.songOf(track)).join() : nameOf(subject);
  tell(`on computer ${side}, edit ${name}: ${JSON.stringify(fields)}`);
  house.splits = [];
  await house.computer(side).people.corrections.correct(
    ANNA,
    tracks.map(({ id }) => id),
    fields,
  );
}

async function regroup({ house, side }: Turn, group: Grouped): Promise<void> {
  await house.computer(side).people.corrections.group(ANNA, group.field, correctionsOf(group));
}

const libraryOf = ({ house, side }: Turn) => house.computer(side).catalog.library();

async function mark(turn: Turn, what: What): Promise<void> {
  const { house, random, side, music, tell } = turn;
  const kinds = oneOf(random, [KINDS, KINDS, ...KINDS.map((kind) => [kind])]);
  const rating = oneOf(random, [1, 2, 3, 4, 5]);
  const subject = await subjectOf(turn, what, music);
  if (!subject) return;
  tell(`on computer ${side}, mark ${nameOf(subject)}: ${kinds.join(', ').replace('rating', `rating ${rating}`)}`);
  for (const kind of kinds) await house.mark(side, kind, subject, kind === 'rating' ? rating : 1);
}

async function unmark(turn: Turn, what: What): Promise<void> {
  const { house, side, music, tell } = turn;
  const subject = await subjectOf(turn, what, music);
  const kinds = KINDS.filter((kind) => subject && house.valueOf(side, kind, subject));
  if (!subject || kinds.length === 0) return;
  tell(`on computer ${side}, unmark ${nameOf(subject)}: ${kinds.join(', ')}`);
  for (const kind of kinds) await house.mark(side, kind, subject, undefined);
}

export const ACTIONS = {
  markAlbum: (turn) => mark(turn, 'album'),
  markArtist: (turn) => mark(turn, 'artist'),
  unmarkAlbum: (turn) => unmark(turn, 'album'),
  unmarkArtist: (turn) => unmark(turn, 'artist'),

  add: (turn) => add(turn),
  addNamesake(turn) {
    const { artist, album } = tagsOf(turn.house, turn.music);
    return add({ ...turn, music: turn.other }, { artist, album });
  },
  async delete({ house, music, tell }) {
    const folder = house.folders.get(music.name);
    if (!folder) return;
    tell(`delete ${music.name}`);
    await house.delete(folder);
  },

  rename: (turn) => retag(turn, turn.music, newNames(turn)),
  retagSome: (turn) => retag(turn, turn.music, newNames(turn), 1 + Math.floor(turn.random() * (turn.music.songs - 1))),
  retagDetails(turn) {
    const { random, music } = turn;
    const release = contentId<string>('release', music.name);
    return retag(turn, music, oneOf(random, [{ year: music.year + 20 }, { release }]));
  },
  async swapNames(turn) {
    const { house, random, music, other } = turn;
    const fields = oneOf(random, [['album'], ['artist'], ['artist', 'album']] as const);
    const namesOf = (one: Music) => Object.fromEntries(fields.map((field) => [field, tagsOf(house, one)[field]]));
    const names = namesOf(music);
    await retag(turn, music, namesOf(other));
    await retag(turn, other, names);
  },
  reRip: (turn) => replace(turn, 're-rip', ({ rip }) => ({ rip: rip + 1, side: turn.side })),
  move: (turn) => replace(turn, 'move', ({ side }) => ({ side: otherSide(side) })),

  edit: (turn) => edit(turn, newNames(turn)),
  editSong(turn) {
    const { artist, album } = tagsOf(turn.house, turn.other);
    return edit(turn, { artist, album }, true);
  },
  async undo(turn) {
    const { house, side, music, tell } = turn;
    const subjects = await house.subjects(side, 'album');
    const tracks = subjects.flatMap((one) => one.tracks).filter((track) => house.songOf(track).startsWith(music.name));
    try {
      await house.computer(side).people.corrections.undo(
        ANNA,
        tracks.map(({ id }) => id),
      );
      house.splits = [];
      tell(`on computer ${side}, undo the edits of ${music.name}`);
    } catch (error) {
      if (!(error instanceof PeerError && error.code === 'NOT_FOUND')) throw error;
    }
  },

  async merge(turn) {
    const one = await subjectOf(turn, 'album', turn.music);
    const other = await subjectOf(turn, 'album', turn.other);
    if (!one || !other || one.id === other.id) return;
    turn.tell(`on computer ${turn.side}, merge ${nameOf(other)} into ${nameOf(one)}`);
    turn.house.splits = [];
    await regroup(turn, merged(await libraryOf(turn), { id: one.id, other: other.id }));
  },
  async split(turn) {
    const { house, random, side, music, tell } = turn;
    const subject = await subjectOf(turn, 'album', music);
    if (!subject || subject.songs.size < 2) return;
    const library = await libraryOf(turn);
    const whole = groupOf(library, subject.id);
    const name = `Version ${Math.floor(random() * 1e6)}`;

    // A person splits off a folder if there are several, and else chooses songs.
    const folders = partsOf(whole);
    const tracks = subject.tracks.toSorted((a, b) => house.songOf(a).localeCompare(house.songOf(b)));
    const part =
      folders.length > 1 ? oneOf(random, folders) : tracks.slice(integerBetween(random, 1, tracks.length - 1));
    const ids = part.map(({ id }) => id);
    const songs = new Set(part.map((track) => house.songOf(track)));

    tell(`on computer ${side}, split ${[...songs].join(', ')} off ${nameOf(subject)}`);
    for (const song of songs) house.splitOff.add(song);
    if (!isEdited(library, whole))
      house.splits.push({ whole: subject.songs, parts: [songs, subject.songs.difference(songs)] });
    await regroup(
      turn,
      folders.length > 1 ? split(whole, { part: ids[0]!, name }) : splitSongs(library, whole, { songs: ids, name }),
    );
  },
  async ungroup(turn) {
    const library = await libraryOf(turn);
    const subject = await subjectOf(turn, 'album', turn.music);
    const whole = subject && groupOf(library, subject.id);
    if (!subject || !whole || !isEdited(library, whole)) return;
    turn.tell(`on computer ${turn.side}, undo the split or merge of ${nameOf(subject)}`);
    turn.house.splits = [];
    await regroup(turn, undone(library, whole));
  },

  async partition({ house, tell }) {
    house.isApart = !house.isApart;
    tell(house.isApart ? 'the computers are apart' : 'the computers meet');
  },
  async restore(turn) {
    const { house, random, side, music, tell } = turn;
    if (house.isApart) return;
    tell(`back up on computer ${side}`);
    const backup = await house.backup(side);
    if (random() < 0.3) await retag(turn, music, newNames(turn));

    tell('restore the backup in a new house');
    await house.rebuild();
    await house.computer(side).restore(backup);
  },
} satisfies Record<string, (turn: Turn) => Promise<void>>;
