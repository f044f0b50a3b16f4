// The parts of a description that many songs share. Optional fields are left out when the tags have nothing, which
// keeps the values of a large library small.
import { ownDiscTitle } from '../../../lib/music/disc-title.ts';
import type { Contributor, Series } from '../../../lib/music/extended-tags.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import type { CorrectedFile } from '../correction.ts';
import type { FormerId } from '../former-ids/ids-before-edits.ts';
import { creditedArtists, isVarious, latinSpelling, VARIOUS_ARTISTS } from '../names.ts';
import type { ManualGrouping } from '../manual-grouping.ts';

export interface Credit {
  /** The artists as one text, as lists show them. */
  readonly text: string;
  readonly names: readonly string[];
  /** The sort name of each of `names`. */
  readonly sorts?: readonly string[] | undefined;
  /** The MusicBrainz id of each of `names`. */
  readonly ids?: readonly string[] | undefined;
  /** Artist ids that these songs had before their tags changed, without the `ar-`. */
  readonly former?: readonly string[] | undefined;
  /** For each of `names`, the ids that it had before edits. */
  readonly renamed?: readonly (readonly string[])[] | undefined;
}

export interface AlbumTags extends ManualGrouping {
  /** As tagged, including any "(Disc 2)". */
  readonly name: string;
  /** As tagged; empty if the song names none. */
  readonly artist: string;
  readonly sort?: string | undefined;
  /** Album ids that these songs had before their tags changed, without the `al-`. */
  readonly former?: readonly string[] | undefined;
  /** MusicBrainz ids. */
  readonly release?: string | undefined;
  readonly releaseGroup?: string | undefined;
  readonly isCompilation?: true | undefined;
  readonly discTitle?: string | undefined;
  readonly version?: string | undefined;
  readonly releaseDate?: string | undefined;
  readonly originalReleaseDate?: string | undefined;
  readonly releaseTypes?: readonly string[] | undefined;
  readonly recordLabels?: readonly string[] | undefined;
  readonly moods?: readonly string[] | undefined;
  readonly explicit?: string | undefined;
  readonly conductors?: readonly string[] | undefined;
  readonly narrators?: readonly string[] | undefined;
  readonly series?: Series | undefined;
  readonly impliedSeries?: Series | undefined;
}

export interface Format {
  readonly codec: string;
  readonly suffix: string;
  readonly samplesPerSecond: number;
  readonly channels: number;
  readonly bitsPerSample: number;
}

export const NO_FORMAT: Format = { codec: '', suffix: '', samplesPerSecond: 0, channels: 0, bitsPerSample: 0 };

export const formatOf = ({ codec, suffix, details }: FileDescription): Format => ({
  codec,
  suffix,
  samplesPerSecond: details.samplesPerSecond,
  channels: details.channels,
  bitsPerSample: details.bitsPerSample,
});

export const NO_CREDIT: Credit = { text: '', names: [] };
export const VARIOUS_CREDIT: Credit = { text: VARIOUS_ARTISTS, names: [VARIOUS_ARTISTS] };

const ifAny = <T extends { readonly length: number }>(value: T): T | undefined =>
  value.length > 0 ? value : undefined;

/** Lists that parallel the names are only of use when they have one element for each name. */
function credit(text: string, all: readonly string[], sorts: readonly string[], ids: readonly string[]): Credit {
  const names = all.filter((name) => name !== '');
  const forEach = (values: readonly string[]): readonly string[] | undefined =>
    values.length === names.length && values.some((value) => value !== '') ? values : undefined;
  return { text, names, sorts: forEach(sorts), ids: forEach(ids) };
}

function withRenames(artists: Credit, role: FormerId['role'], all: readonly FormerId[] = []): Credit {
  const former = all.filter((each) => each.role === role);
  if (former.length === 0) return artists;
  const idsAt = (i: number): string[] => former.flatMap(({ id, position }) => (position === i ? id : [])).sort();
  return { ...artists, renamed: artists.names.map((_, i) => idsAt(i)) };
}

export function creditOf(description: CorrectedFile): Credit {
  const { artistSorts, sort, musicBrainz, formerArtists } = description.details;
  const sorts = ifAny(artistSorts) ?? [sort.artist];
  const tagged = credit(description.tags.artist, creditedArtists(description), sorts, musicBrainz.artists);
  const artists = withRenames(tagged, 'artist', description.formerIds);
  return formerArtists.length > 0 ? { ...artists, former: formerArtists } : artists;
}

/** The album artist that the tags name, if any. */
export function albumCreditOf({ tags: { albumArtist }, details, formerIds }: CorrectedFile): Credit {
  if (albumArtist === '') return NO_CREDIT;
  const sorts = ifAny(details.albumArtistSorts) ?? [details.sort.albumArtist];
  const text = isVarious(albumArtist) ? VARIOUS_ARTISTS : albumArtist;
  const names = text === VARIOUS_ARTISTS ? [text] : (ifAny(details.albumArtists) ?? [text]);
  return withRenames(credit(text, names, sorts, details.musicBrainz.albumArtists), 'albumArtist', formerIds);
}

const namesWithRole = (contributors: readonly Contributor[], wanted: string): string[] | undefined =>
  ifAny(contributors.filter(({ role }) => role === wanted).map(({ name }) => name));

export const albumTagsOf = ({ tags, details, recording, edition }: FileDescription & ManualGrouping): AlbumTags => ({
  name: tags.album,
  artist: tags.albumArtist,
  sort: ifAny(details.sort.album),
  former: ifAny(details.formerAlbums),
  release: ifAny(details.musicBrainz.release),
  releaseGroup: ifAny(details.musicBrainz.releaseGroup),
  isCompilation: details.compilation || undefined,
  discTitle: ifAny(details.discTitle),
  version: ifAny(details.albumVersion),
  releaseDate: ifAny(details.releaseDate),
  originalReleaseDate: ifAny(details.originalReleaseDate),
  releaseTypes: ifAny(details.releaseTypes),
  recordLabels: ifAny(details.recordLabels),
  moods: ifAny(details.moods),
  explicit: ifAny(details.explicit),
  conductors: namesWithRole(details.contributors, 'conductor'),
  narrators: namesWithRole(details.contributors, 'narrator'),
  series: details.series,
  impliedSeries: details.impliedSeries,
  recording,
  edition,
});

/** Texts that find an album, besides its name and artist. */
export const albumKeywordsOf = ({ discTitle, series, impliedSeries, narrators = [] }: AlbumTags): string[] =>
  [ownDiscTitle(discTitle), (series ?? impliedSeries)?.name ?? '', ...narrators].filter((text) => text !== '');

const SEARCHED_ROLES: ReadonlySet<string> = new Set(['conductor', 'narrator', 'performer']);

/** Texts that also find a song, after the songs that have the words in their title, artist or album.
 *  @param others further descriptions of the same audio */
export function keywordsOf({ tags, details }: FileDescription, others: readonly FileDescription[]): string {
  const shown = [tags.title, tags.artist, tags.album, tags.albumArtist];
  const texts: string[] = [];
  for (const { tags: other } of others) texts.push(other.title, other.artist, other.album, other.albumArtist);

  for (const field of ['title', 'artist', 'album', 'albumArtist'] as const)
    texts.push(latinSpelling(tags[field], details.sort[field]));
  texts.push(latinSpelling(tags.artist, details.artistSorts.join(' ')), details.albumVersion);

  texts.push(...details.composers, ...details.works, ownDiscTitle(details.discTitle));
  texts.push((details.series ?? details.impliedSeries)?.name ?? '');
  for (const { role, name } of details.contributors) if (SEARCHED_ROLES.has(role)) texts.push(name);
  texts.push(...tags.genre, tags.year > 0 ? String(tags.year) : '');

  return [...new Set(texts)].filter((text) => text !== '' && !shown.includes(text)).join('\n');
}
