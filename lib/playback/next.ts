// Decides which entries of a queue will play, and which one comes next. Every player, remote and view of a queue asks
// here. Hiding is checked when a song's turn comes, so it also applies to songs that were queued before.
import type { REPEATS } from '../api/playback.ts';
import { type EntryList, type Listed, shuffle } from '../music/queue-edits.ts';
import { piecesOf, type TrackOf } from './shuffle-list.ts';

export type Repeat = (typeof REPEATS)[number];

export type EntryTest<Entry> = (entry: Entry) => boolean;

export interface SkipRules<Entry> {
  /** Default: every song is. */
  readonly isAvailable?: EntryTest<Entry>;
  /** Whether the queue's owner has hidden the song or its artist. */
  readonly isHidden?: EntryTest<Entry>;
}

/** Whether an entry is part of the album, playlist or other list that was started. */
const isOfList = ({ isAdded, reason }: Listed): boolean => !isAdded && reason === undefined;

/** Returns a test of whether an entry plays when its turn comes. A hidden song only does if it was picked, which the
 *  current one was, or if its list has nothing else.
 *  @param list its index is -1 if nothing is playing yet */
export function playableIn<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  { isAvailable = () => true, isHidden = () => false }: SkipRules<Entry>,
): EntryTest<Entry> {
  let hasOthers: boolean | undefined;
  const listHasOthers = (): boolean =>
    (hasOthers ??= entries.some((entry) => isOfList(entry) && isAvailable(entry) && !isHidden(entry)));

  return (entry) => {
    if (!isAvailable(entry)) return false;
    if (entry.isPicked || entry.id === entries[index]?.id || !isHidden(entry)) return true;
    return isOfList(entry) && !listHasOthers();
  };
}

export interface Step<Entry> {
  readonly canPlay: EntryTest<Entry>;
  readonly repeat: Repeat;
  /** Whether the listener pressed Next, which also leaves a song that is on repeat. */
  readonly isAsked?: boolean | undefined;
}

/** The index of the entry that plays after the current one; undefined at the end. */
export function nextIndex<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  { canPlay, repeat, isAsked }: Step<Entry>,
): number | undefined {
  const first = repeat === 'one' && !isAsked ? index : index + 1;
  const last = repeat === 'off' ? entries.length - 1 : index + entries.length;
  for (let at = first; at <= last; at += 1) {
    const entry = entries[at % entries.length];
    // A song that was added by hand isn't part of the next round.
    const hasHadTurn = at >= entries.length && entry?.isAdded;
    if (entry && !hasHadTurn && canPlay(entry)) return at % entries.length;
  }
  return undefined;
}

/** The index of the entry that Previous goes to; undefined at the start. */
export function previousIndex<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  canPlay: EntryTest<Entry>,
): number | undefined {
  const found = entries.findLastIndex((entry, i) => i < index && canPlay(entry));
  return found < 0 ? undefined : found;
}

/** The index at which a list starts, or starts over, if the listener chose none. It is 0 if nothing can play.
 *  @param shuffleBy given for a shuffled list, which starts with any song or work */
export function firstIndex<Entry extends Listed>(
  entries: readonly Entry[],
  rules: SkipRules<Entry>,
  shuffleBy?: TrackOf<Entry>,
): number {
  const canPlay = playableIn({ entries, index: -1 }, rules);
  const pieces = shuffleBy ? shuffle(piecesOf(entries, shuffleBy)).flat() : entries;
  const first = pieces.find((entry) => !entry.isAdded && canPlay(entry)) ?? pieces.find(canPlay);
  return first ? entries.indexOf(first) : 0;
}

export interface Upcoming<Entry> {
  /** The entries after the current one. On Repeat one, they wait until the listener presses Next. */
  readonly later: readonly Entry[];
  /** The entries that Repeat plays: the current one before `later`, or the list up to the current one after it. */
  readonly repeated: readonly Entry[];
}

/** The entries that will play, for showing them. */
export function upcomingIn<Entry extends Listed>(
  { entries, index }: EntryList<Entry>,
  { canPlay, repeat, isHidden }: Step<Entry> & Pick<SkipRules<Entry>, 'isHidden'>,
): Upcoming<Entry> {
  // The current song may be a hidden one, which won't be current when its turn comes again.
  const playsAgain = playableIn({ entries, index: -1 }, { ...(isHidden && { isHidden }) });
  const round = repeat === 'all' ? entries.slice(0, index + 1).filter((one) => !one.isAdded && playsAgain(one)) : [];
  const repeated = repeat === 'one' ? entries.slice(index, index + 1) : round;
  return { later: entries.slice(index + 1).filter(canPlay), repeated: repeated.filter(canPlay) };
}

/** The songs to queue for a list, and the new index of the one that was picked. Hidden ones are left out at once,
 *  because a browser starts playing before a computer has answered, or without any. */
export function songsToQueue<Song>(
  songs: readonly Song[],
  isHidden: (song: Song) => boolean,
  at?: number,
): { readonly songs: readonly Song[]; readonly at: number | undefined } {
  const entries = songs.map((song, id) => ({ id, song, isAdded: false }));
  const kept = entries.filter(playableIn({ entries, index: at ?? -1 }, { isHidden: ({ song }) => isHidden(song) }));
  return { songs: kept.map(({ song }) => song), at: at && kept.findIndex(({ id }) => id === at) };
}
