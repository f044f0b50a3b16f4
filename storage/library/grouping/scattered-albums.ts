// Joins an album whose songs lie in several folders, because a program has filed each song under its own artist. Such
// songs are one album if its name, year and track total agree, and no track number repeats.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { plainName, splitDisc } from '../../../lib/music/names.ts';
import { isVarious, withoutEdition } from '../names.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { type Credit, VARIOUS_CREDIT } from '../table/shared-tags.ts';
import { type AlbumVote, hostOf, nameOf, partnersIn } from './duets.ts';

/** If more songs than this share an album name and a year, none are joined, because each new song causes another
 *  pass over all of them. */
export const NAMESAKE_SONGS_MAX = 1_000;

/** Plain names that so many artists give their albums that the year and the track total may agree by chance. */
const COMMON_TITLE = new RegExp(
  `^(?:${[
    '(?:\\d+|all|their|his|her)?(?:greatest|golden|biggest|super)?hits',
    '(?:very)?best(?:of)?|greatest|gold|anthology|essentials?|classics',
    '(?:(?:best|complete|definitive|essential|platinum|singles|ultimate)?collection)|singles|remixes|bsides|rarities',
    'live|inconcert|(?:mtv)?unplugged|acoustic|christmas(?:album)?|lovesongs|demos?|ep|untitled|unknown.*',
    'grandesexitos|exitos|grandessucessos|dasbeste|grosstenerfolge|lemeilleur|ilmeglio',
  ].join('|')})(?:vol(?:ume)?)?(?:\\d+|i+)?$`,
);

/** The songs that one folder has of one album artist. */
interface Fragment<T extends Row = Row> extends AlbumVote {
  readonly songs: readonly [T, ...T[]];
  readonly albumKey: number;
}

const exists = ({ songs }: Fragment): boolean => songs.some((song) => song.exists);
const songsOf = <T extends Row>(fragments: readonly Fragment<T>[]): T[] => fragments.flatMap(({ songs }) => songs);
const discOf = ({ disc }: Row): number => disc || 1;
const totalOf = (song: Row): number => song.cell(COLUMN.trackTotal);
const areAlike = <T>(items: readonly T[], valueOf: (item: T) => unknown): boolean =>
  new Set(items.map(valueOf)).size <= 1;

function fragmentsOf<T extends Row>(songs: readonly T[]): Fragment<T>[] {
  const groups = groupBy(songs, (song) => `${song.cell(COLUMN.albumKey)} ${song.cell(COLUMN.folder)}`);
  return [...groups.values()].map((some) => ({
    songs: some,
    albumKey: some[0].cell(COLUMN.albumKey),
    credit: nameOf(some.map(voteOf)),
    namesAlbumArtist: some.some((song) => song.namesAlbumArtist),
  }));
}

const voteOf = ({ albumCredit, namesAlbumArtist }: Row): AlbumVote => ({ credit: albumCredit, namesAlbumArtist });

const isComplete = ({ songs }: Fragment): boolean =>
  [...groupBy(songs, discOf).values()].every((disc) => {
    const tracks = new Set(disc.map(({ place }) => place)).size;
    return disc.every((song) => totalOf(song) <= tracks);
  });

/** Each disc has a track total of its own, so fragments are only told apart if one disc has several. */
function byTotals<T extends Row>(fragments: readonly Fragment<T>[]): (readonly Fragment<T>[])[] {
  const discs = groupBy(songsOf(fragments), discOf);
  if ([...discs.values()].every((disc) => areAlike(disc, totalOf))) return [fragments];

  const firstTotal = ({ songs }: Fragment): number =>
    totalOf(songs.toSorted((a, b) => a.place - b.place || totalOf(a) - totalOf(b))[0] as Row);
  return [...groupBy(fragments, firstTotal).values()];
}

/** Puts each duet with the first of its partners who has songs of their own. */
function byPartners<T extends Row>(fragments: readonly Fragment<T>[]): (readonly Fragment<T>[])[] {
  const soloists = new Set(fragments.map(({ credit }) => plainName(credit.text)));
  const groups = groupBy(fragments, (fragment) => {
    const partners = partnersIn(fragment);
    const own = plainName(fragment.credit.text);
    return partners.find((name) => name !== own && soloists.has(name)) ?? own;
  });
  return [...groups.values()];
}

/** The same song in another encoding repeats no number. */
function repeatsNumber(songs: readonly Row[]): boolean {
  const recordingOf = ({ titleHash, credit }: Row): string => `${titleHash} ${plainName(credit.text)}`;
  return [...groupBy(songs, ({ place }) => place).values()].some(
    (rivals) => !areAlike(rivals, (song) => song.cell(COLUMN.albumKey)) && !areAlike(rivals, recordingOf),
  );
}

function areOneAlbum(fragments: readonly Fragment[]): boolean {
  const songs = songsOf(fragments);
  if (areAlike(fragments, ({ albumKey }) => albumKey) || repeatsNumber(songs)) return false;

  const named = fragments.filter(({ namesAlbumArtist }) => namesAlbumArtist);
  const releaseGroups = new Set(songs.flatMap(({ albumTags }) => albumTags.releaseGroup ?? []));
  return areAlike(named, ({ albumKey }) => albumKey) && releaseGroups.size <= 1;
}

/** The fragments that form one album, if any do. Deleted ones count unless they are in the way, so that deleting a
 *  song changes nothing about the others. A complete album with the same name doesn't keep the rest apart either. */
function albumAmong<T extends Row>(fragments: readonly Fragment<T>[]): (readonly Fragment<T>[])[] {
  const existing = fragments.filter(exists);
  const taken = new Set(songsOf(existing).map(({ place }) => place));
  const unreplaced = fragments.filter((each) => exists(each) || each.songs.every(({ place }) => !taken.has(place)));
  const album = [unreplaced, existing, existing.filter((each) => !isComplete(each))].find(areOneAlbum);
  return album ? [album] : [];
}

function artistOf(fragments: readonly Fragment[]): Credit {
  const named = fragments.filter(({ namesAlbumArtist }) => namesAlbumArtist);
  if (named.length > 0) return nameOf(named);
  if (fragments.some(({ credit }) => isVarious(credit.text))) return VARIOUS_CREDIT;

  // Each track has one vote, however many encodings it has.
  const tracks = groupBy(songsOf(fragments), ({ place }) => place);
  const votes = [...tracks.values()].map((songs) => ({ credit: nameOf(songs.map(voteOf)), namesAlbumArtist: false }));
  const byArtist = [...groupBy(votes, ({ credit }) => plainName(credit.text)).values()];
  const most = byArtist.find(({ length }) => 2 * length > votes.length);
  return (most ? nameOf(most) : hostOf(votes)) ?? VARIOUS_CREDIT;
}

/** The album artist that a song has without the songs of other folders. */
export const folderCreditOf = (song: Row): Credit =>
  song.cell(COLUMN.joinedAlbum) === 0 ? song.albumCredit : song.columns.credits.at(song.cell(COLUMN.folderCredit));

/** Whether its folder has more of its album, with another year or no track total, from which it must not be parted. */
const isTiedToFolder = ({ songs: [first], credit }: Fragment, folder: readonly Row[]): boolean =>
  folder.some(
    (other) =>
      other.exists &&
      other.cell(COLUMN.albumAndYear) !== first.cell(COLUMN.albumAndYear) &&
      plainName(folderCreditOf(other).text) === plainName(credit.text),
  );

/** The new album artist of each song that joins those of other folders.
 *  @param songs all with one `albumAndYear`, each with the album artist that its folder gives it
 *  @param folderOf gives the songs in a song's folder that name the same album */
export function joinedCreditsOf<T extends Row>(
  songs: readonly T[],
  folderOf: (song: T) => readonly T[],
): ReadonlyMap<T, Credit> {
  const credits = new Map<T, Credit>();
  if (songs.every((song) => song.namesAlbumArtist) || areAlike(songs, (song) => song.cell(COLUMN.albumKey)))
    return credits;

  // Different names may have the same hash.
  const titleOf = ({ songs: [first] }: Fragment): string => splitDisc(first.albumTags.name).album;
  const fragments = fragmentsOf(songs).filter(({ credit }) => credit.text !== '');
  for (const namesakes of groupBy(fragments, (each) => `${plainName(titleOf(each))} ${each.songs[0].year}`).values()) {
    // Under a common title, and among albums that contradict each other, only duets are joined to their artists.
    const isCommon = COMMON_TITLE.test(plainName(withoutEdition(titleOf(namesakes[0]))));
    const albums = isCommon ? [] : byTotals(namesakes).flatMap(albumAmong);
    const joined = new Set(albums.flat());
    albums.push(
      ...byPartners(namesakes.filter((each) => !joined.has(each)))
        .flatMap(byTotals)
        .flatMap(albumAmong),
    );

    for (const album of albums) {
      const credit = artistOf(album);
      const moving = album.filter(
        (each) => each.credit.text !== credit.text && !isTiedToFolder(each, folderOf(each.songs[0])),
      );
      for (const song of songsOf(moving)) if (!song.namesAlbumArtist) credits.set(song, credit);
    }
  }
  return credits;
}
