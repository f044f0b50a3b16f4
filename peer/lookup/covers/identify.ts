// Finds an album's release group at MusicBrainz. A wrong cover is worse than none, so any doubt means no answer.
import { withoutEdition } from '../../../storage/library/names.ts';
import { firstArtist } from '../../user-data/playlists/files/artist-names.ts';
import { matchName } from '../../user-data/playlists/files/match-name.ts';
import { plainTitle } from '../../../lib/music/title-notes.ts';
import { isSingleOrEp, plainAlbum } from '../../user-data/playlists/files/store-title.ts';
import type { AlbumQuery, Track } from './album-query.ts';
import type { Source } from './found-pictures.ts';
import { type Asking, groupOf, type Release, searchReleases, tracksOf } from './musicbrainz.ts';

/** Each album with the same name and artist costs a request. A name that more albums share, such as "Greatest Hits" by
 *  Various Artists, identifies nothing. */
const NAMESAKES_MAX = 8;
/** The editions of one album to compare. They can differ in their titles, and in where their tracks begin. */
const EDITIONS_MAX = 3;
/** The share of the songs that a release has to list. The rest allows for misspelled titles. */
const LISTED_SHARE = 0.75;
/** Fewer songs than this could just as well be from a single as from the album of the same name. */
const TELLING_SONGS = 3;
/** Pressings differ by a few seconds of silence. Live and new recordings usually differ by more. */
const TOLERANCE_MS = 5_000;

const titleKey = (title: string): string => matchName(plainTitle(withoutEdition(title)));

/** Whether a release's tracks include most of the songs, by title and, where the track has one, by length. */
function listsMost(tracks: readonly Track[], songs: readonly Track[]): boolean {
  const keys = tracks.map(({ title }) => titleKey(title));
  const listed = songs.filter((song) => {
    const key = titleKey(song.title);
    const namesakes = tracks.filter((_, i) => keys[i] === key);
    return namesakes.some(({ durationMs }) => !durationMs || Math.abs(durationMs - song.durationMs) <= TOLERANCE_MS);
  });
  return listed.length >= LISTED_SHARE * songs.length;
}

/** Prefers official CDs and downloads of the right length. Repeats of one format and length go last. */
function likeliestEditions(editions: readonly Release[], { tracks }: AlbumQuery): Release[] {
  const score = (edition: Release): number =>
    (edition.isOfficial ? 4 : 0) + (edition.tracks === tracks ? 2 : 0) + (/CD|Digital/.test(edition.format) ? 1 : 0);
  const sorted = editions.toSorted((a, b) => score(b) - score(a) || a.tracks - b.tracks);
  const varied = sorted.filter((a) => a === sorted.find((b) => a.format === b.format && a.tracks === b.tracks));
  return [...new Set([...varied.filter(({ isOfficial }) => isOfficial), ...sorted])].slice(0, EDITIONS_MAX);
}

async function fittingEdition(asking: Asking, editions: Release[], query: AlbumQuery): Promise<Release | undefined> {
  for (const [i, edition] of likeliestEditions(editions, query).entries()) {
    const tracks = await tracksOf(asking, edition);
    if (!tracks) continue;
    // Only lengths can overrule an edition that didn't fit, or tell two performances of one composer's work apart.
    const needsLengths = i > 0 || matchName(edition.credit) !== matchName(query.artist);
    // If the edition lists no tracks, the right number of them has to do.
    if (!needsLengths && tracks.length === 0 && edition.tracks === query.tracks) return edition;
    if (listsMost(needsLengths ? tracks.filter(({ durationMs }) => durationMs) : tracks, query.songs)) return edition;
  }
  return undefined;
}

/** The editions with enough tracks, for each album with these names. */
async function candidates(
  asking: Asking,
  names: Record<'artist' | 'name', string>,
  query: AlbumQuery,
): Promise<Release[][]> {
  const releases = (await searchReleases(asking, names))
    .filter(({ title }) => matchName(withoutEdition(title)) === matchName(names.name))
    .filter(({ credit, artists }) => [credit, ...artists].map(matchName).includes(matchName(names.artist)))
    // An album often has the name and all the songs of a single or an EP.
    .filter(({ tracks }) => (isSingleOrEp(query.name) ? tracks === query.tracks : tracks >= query.tracks));
  const groups = new Set(releases.map(({ group }) => group));
  return [...groups].map((id) => releases.filter(({ group }) => group === id));
}

/** Searches for the tagged names, and then for plainer ones. @returns undefined unless exactly one album fits */
async function identify(asking: Asking, query: AlbumQuery): Promise<Release | undefined> {
  // MusicBrainz usually keeps "Deluxe Edition" out of the title.
  const name = withoutEdition(query.name);
  const plain = plainAlbum(query.name);
  const artist = query.artist;
  const searches = [{ name, artist }];
  if (plain !== name) searches.push({ name: plain, artist });
  if (firstArtist(artist) !== artist) searches.push({ name: plain, artist: firstArtist(artist) });

  for (const names of searches) {
    const namesakes = await candidates(asking, names, query);
    if (namesakes.length > NAMESAKES_MAX) return undefined;
    let only: Release | undefined;
    for (const editions of namesakes) {
      const fitting = await fittingEdition(asking, editions, query);
      if (fitting && only) return undefined;
      only ??= fitting;
    }
    if (only) return query.songs.length >= TELLING_SONGS || only.tracks === query.tracks ? only : undefined;
  }
  return undefined;
}

/** The pictures to try. Unless the tags name an edition, the one that editors chose for the group comes first. */
export async function* coverSources(asking: Asking, query: AlbumQuery): AsyncGenerator<Source> {
  if (query.release) yield { entity: 'release', mbid: query.release };
  if (query.release || query.group) {
    const group = query.group || (await groupOf(asking, query.release));
    if (group) yield { entity: 'release-group', mbid: group };
    return;
  }
  const edition = query.name && query.artist && (await identify(asking, query));
  if (!edition) return;
  yield { entity: 'release-group', mbid: edition.group };
  if (edition.isOfficial) yield { entity: 'release', mbid: edition.id };
}
