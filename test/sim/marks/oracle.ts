// Says which marks an album, book or artist may show. It knows which songs a person saw when they marked something, and
// which songs are shown together now. It imports nothing, and knows no ids, files or tags, except for NAME below.
//
// The rule: a mark stays on the music that was marked, and reaches no other. So it must be on whatever has most of the
// marked songs, and on each part of an album that has just been split by hand. These are all the allowances:
//
// FEW SONGS   Something that has half of the marked songs, or consists half of them, may have the mark or not. It could
//             be a part of the marked music, or misfiled songs. With fewer it must not. That includes a part
//             that was split off by hand, if it is a single song, or the album had more than a mark can store.
// DIVIDED     If such a part has the mark, the one with most songs needn't. Retagging some songs may mean that they were
//             misfiled or that a rename is unfinished, and splitting a merged album may be an undo.
// HANDED OVER A later choice about some of the marked songs gives each other part the mark as its own. That may be a
//             single song, so wherever one of the other songs goes may have the mark.
// SEVERAL     Something with several marks of one kind may show any of them. Of two choices that were made apart, either
//             may win. Nobody has chosen among them, but the computers must agree once they meet.
// TWO PLACES  While a song is shown in two places, as when a computer has heard half of a move, or it is by one artist
//             on another's album, either place may have its mark or not. The audio can't tell them apart.
// NAME        A mark may go by its name once half of its songs are missing: an artist's when they are deleted, because an
//             artist can release more, and an album's in a house that never had them, where any rip may be the one. An
//             artist of the marked name may also keep the mark while they have any of its songs, or if those were
//             shared with another artist. If other music is marked under that name, the mark takes its artist's new name.
// NEW AUDIO   Music that is both renamed and ripped again while the computers are apart counts as missing. It may share
//             neither audio nor tags with what the other computer knows.
// RETURN      Deleted music that comes back may have lost its marks, if it has another name now, or other music had or
//             has its name. It could be a compilation or a namesake.
//
// The last two are limits of the product, which a better design could lift:
//
// SPLIT RIP   A new rip of an album that was split by hand counts as NEW AUDIO. The split says that files with the same
//             tags in another folder are another version.
// ONE NAME    If computers that are apart use one name for different music, and a choice is made under that name, the
//             other music may lose its mark. Only one mark is stored for each name.
//
// A backup saves what is shown, so it counts as marking that again, with any songs that have joined since.

/** A song's audio, which may be in several files and rips. */
export type Song = string;
type Songs = ReadonlySet<Song>;

/** An album, book or artist, as a computer shows it. */
export interface Shown {
  readonly songs: Songs;
  /** Whether another album or artist has some of these songs too. */
  readonly sharesSongs: boolean;
  readonly isArtist: boolean;
  /** Its name, and then those under which its songs were shown before. */
  readonly names: readonly [string, ...string[]];
}

/** A person gave or removed a mark. */
export interface Choice {
  readonly on: Shown;
  /** Undefined for a removal. */
  readonly value: number | undefined;
  /** The value that it showed until then. */
  readonly before: number | undefined;
  /** Whether it was a part of an album that had just been split by hand. */
  readonly isPart: boolean;
  /** The earlier choices that had reached that computer. */
  readonly knew: ReadonlySet<Choice>;
}

/** A person split an album by hand. */
export interface Split {
  readonly whole: Songs;
  readonly parts: readonly Songs[];
}

/** The history of one kind of mark, as far as one computer can know. */
export interface Facts {
  readonly choices: readonly Choice[];
  readonly splits: readonly Split[];
  /** For artists, the songs that aren't shown. For albums, those that this house has never had. */
  readonly missing: Songs;
  /** The songs that NEW AUDIO or RETURN applies to. */
  readonly untraceable: Songs;
  /** Everything that shows a mark now. */
  readonly marked: readonly Shown[];
}

const SONGS_IN_MARK = 16;

export const areSame = (a: Songs, b: Songs): boolean => a.size === b.size && a.isSubsetOf(b);

/** @param left here and below, the marked songs that later choices haven't taken over */
const hasMost = (songs: Songs, { on }: Choice, left: Songs): boolean =>
  2 * left.intersection(songs).size > on.songs.size;

const wasMadeApart = (one: Choice, { choices }: Facts): boolean =>
  choices.some((other) => other !== one && !other.knew.has(one) && !one.knew.has(other));

function mayHave(shown: Shown, { on }: Choice, left: Songs, { missing, choices }: Facts): boolean {
  const held = left.intersection(shown.songs).size;
  // NAME
  const [name] = on.names;
  const hasMadeWay = choices.some((other) => other.on.names[0] === name && other.on.songs.isDisjointFrom(on.songs));
  if (on.isArtist && held > 0 && (name === shown.names[0] || hasMadeWay)) return true;
  if (on.isArtist && on.sharesSongs && shown.names.includes(name)) return true;
  const hasName = shown.names.includes(name) || (on.isArtist && hasMadeWay);
  if (hasName && 2 * left.intersection(missing).size >= on.songs.size) return true;
  // TWO PLACES
  if (held > 0 && (on.sharesSongs || shown.sharesSongs)) return true;
  // HANDED OVER
  if (held > 0 && left.size < on.songs.size) return true;
  // FEW SONGS
  return held > 0 && 2 * held >= Math.min(left.size, shown.songs.size);
}

function mustHave(shown: Shown, mark: Choice, left: Songs, facts: Facts): boolean {
  const { splits, marked } = facts;
  // TWO PLACES
  if (mark.on.sharesSongs || shown.sharesSongs) return false;

  const isPartOf = ({ whole, parts }: Split): boolean =>
    areSame(whole, mark.on.songs) && parts.some((part) => areSame(part, shown.songs));
  // FEW SONGS
  const isLargeEnough = shown.songs.size > 1 && mark.on.songs.size <= SONGS_IN_MARK;
  if (isLargeEnough && shown.songs.isSubsetOf(left) && splits.some(isPartOf)) return true;
  // DIVIDED
  return (
    hasMost(shown.songs, mark, left) &&
    !marked.some((other) => other !== shown && mayHave(other, mark, mark.on.songs, facts))
  );
}

/** The marked songs that later choices have certainly left alone, and those that they may have. */
function songsLeftOf(mark: Choice, facts: Facts): { certain: Songs; possible: Songs } {
  let certain = mark.on.songs.difference(facts.untraceable);
  let possible = mark.on.songs;
  for (const other of facts.choices) {
    if (other === mark || mark.knew.has(other)) continue;
    // NAME: the songs may have been missing then.
    const hadItByName = other.before === mark.value && other.on.names.includes(mark.on.names[0]);
    if (!(mark.on.isArtist && hadItByName) && !mayHave(other.on, mark, possible, facts)) continue;

    // SEVERAL
    const hasSeen = other.knew.has(mark) && other.before === mark.value && !wasMadeApart(other, facts);
    const hasReplaced = hasSeen && mustHave(other.on, mark, certain, { ...facts, marked: [] });
    if (hasReplaced) possible = possible.difference(other.on.songs);
    // DIVIDED
    certain =
      other.knew.has(mark) && (other.isPart || other.before === undefined)
        ? certain.difference(other.on.songs)
        : new Set();
  }
  return { certain, possible };
}

// ONE NAME
function mayBeOverwritten({ songs, names }: Shown, facts: Facts): boolean {
  const isOtherMusic = ({ on }: Choice): boolean => 2 * on.songs.intersection(songs).size < songs.size;
  return facts.choices.some((one) => names.includes(one.on.names[0]) && isOtherMusic(one) && wasMadeApart(one, facts));
}

/** The values that may be shown, with undefined for no mark. */
export function allowedValues(shown: Shown, facts: Facts): ReadonlySet<number | undefined> {
  const allowed = new Set<number | undefined>([undefined]);
  for (const mark of facts.choices.filter(({ value }) => value !== undefined)) {
    const { certain, possible } = songsLeftOf(mark, facts);
    if (mayHave(shown, mark, possible, facts)) allowed.add(mark.value);
    if (mustHave(shown, mark, certain, facts) && !mayBeOverwritten(shown, facts)) allowed.delete(undefined);
  }
  return allowed;
}
