// Looks up real albums among decoys. The names are real, but the decoys and the flaws of the rips are generated,
// each independently of the others, at rates that are guesses.
import t from 'tap';
import { readTable } from '../../../bench/catalog-rows.ts';
import { contentId } from '../../../lib/ids.ts';
import { splitDisc } from '../../../lib/music/names.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { albumKeyOf } from '../../../storage/library/names.ts';
import { effort } from '../../fixtures/effort.ts';
import { externalMissing, externalPath } from '../../fixtures/external-data.ts';
import { file } from '../../fixtures/parts/library.ts';
import { CoverHouse, labelledCover } from '../../fixtures/lookup/cover-house.ts';
import { mbid, type Release, release } from '../../fixtures/lookup/releases.ts';

interface RealAlbum {
  readonly key: string;
  readonly title: string;
  readonly artist: string;
  readonly titles: string[];
  readonly lengthsMs: number[];
}

const ALBUMS_PER_CATALOG = effort({ short: 25, long: 250 });
const BONUS = ['Outtake', 'Rehearsal', 'Home Recording'];
const OTHER_SONG_MS = 200_000;
const PERCENT = {
  unknownToService: 20,
  single: 40,
  tribute: 30,
  namesake: 20,
  liveNamesake: 3,
  reissue: 30,
  deluxeRip: 10,
  incompleteRip: 20,
  shouting: 15,
  countInTags: 50,
  misspelledSong: 4,
};

const chance = (...seed: string[]): number => Number.parseInt(contentId(seed.join()).slice(0, 8), 16) / 2 ** 32;
const has = (key: string, trait: keyof typeof PERCENT): boolean => 100 * chance(key, trait) < PERCENT[trait];

function albumsIn(catalog: string): RealAlbum[] {
  const albums = new Map<string, RealAlbum>();
  for (const { album, albumartist: artist, title, duration } of readTable(
    externalPath(`catalogs/${catalog}_tracks.csv`),
  )) {
    if (!album || !artist || !title) continue;
    // MusicBrainz lists the discs of an album as one release.
    const name = splitDisc(album).album;
    const key = albumKeyOf(artist, name);
    if (!albums.has(key)) albums.set(key, { key, title: name, artist, titles: [], lengthsMs: [] });
    albums.get(key)!.titles.push(title);
    albums.get(key)!.lengthsMs.push(Math.round(1_000 * Number(duration)));
  }
  return [...albums.values()].sort((a, b) => chance(a.key) - chance(b.key)).slice(0, ALBUMS_PER_CATALOG);
}

function* releasesOf({ key, title, artist, titles, lengthsMs }: RealAlbum): Generator<Release> {
  const made = (label: string, tracks: string[], fields: Partial<Release> = {}): Release =>
    release({
      title,
      artist,
      titles: tracks,
      lengthsMs,
      trackCount: tracks.length,
      cover: labelledCover(label),
      ...fields,
    });
  const liveLengthsMs = lengthsMs.map((ms, i) => ms * (0.9 + 0.3 * chance(key + i, 'live')));
  const otherSongs = titles.map((_, i) => `Another song ${i}`);
  if (has(key, 'single') && titles.length > 2) yield made('single', [titles[0]!, 'B-side'], { type: 'Single' });
  if (has(key, 'namesake')) yield made('namesake', otherSongs);
  if (has(key, 'liveNamesake')) yield made('live', [...titles, 'Encore'], { lengthsMs: liveLengthsMs });
  if (has(key, 'tribute')) {
    yield made('tribute', titles, { artist: `${artist} Tribute Band` });
    yield made('tribute', titles, { title: `${title}: A Tribute` });
  }
  if (has(key, 'unknownToService')) return;
  const groupId = mbid(key);
  if (has(key, 'reissue')) yield made(key, titles, { groupId, cover: undefined });
  yield made(key, titles, { groupId });
  if (has(key, 'deluxeRip') || has(key, 'reissue')) yield made(key, [...titles, ...BONUS], { groupId });
}

/** No rip has MusicBrainz ids. */
function ripOf({ key, title, artist, titles, lengthsMs }: RealAlbum): FileDescription[] {
  const [name, songs] = has(key, 'deluxeRip') ? [`${title} (Deluxe Edition)`, [...titles, ...BONUS]] : [title, titles];
  const album = has(key, 'shouting') ? name.toUpperCase() : name;
  const shared = {
    album,
    artist,
    albumArtist: artist,
    folder: key,
    tracks: has(key, 'countInTags') ? songs.length : 0,
  };
  const lengthOf = (i: number): number => (lengthsMs[i] ?? OTHER_SONG_MS) + Math.round(3_000 * chance(key + i, 'gap'));
  const files = songs.map((song, i) =>
    file(key + i, {
      ...shared,
      title: has(key + i, 'misspelledSong') ? `${song}h` : song,
      track: i + 1,
      durationMs: lengthOf(i),
    }),
  );
  const kept = has(key, 'incompleteRip') ? chance(key, 'kept') : 1;
  return files.filter((_, i) => i === 0 || chance(key + i, 'kept') < kept);
}

t.test(
  '90% of the covers that exist are found, and none is wrong',
  { skip: externalMissing('catalogs') },
  async (t) => {
    const albums = ['chinook', 'freemusi'].flatMap(albumsIn);
    const house = new CoverHouse();
    house.releases.push(...albums.flatMap((album) => [...releasesOf(album)]));
    house.add(albums.flatMap(ripOf));
    await house.search();

    const wrong: string[] = [];
    let found = 0;
    for (const album of albums) {
      const cover = await house.coverOf(ripOf(album));
      if (cover === album.key) found += 1;
      else if (cover) wrong.push(`${album.title}: ${cover}`);
    }
    const existing = albums.filter(({ key }) => !has(key, 'unknownToService')).length;
    t.comment(`${found} of ${existing} found, ${wrong.length} wrong, among ${house.releases.length} releases`);
    t.same([albums.length, house.errors, wrong], [2 * ALBUMS_PER_CATALOG, [], []]);
    t.ok(found >= 0.9 * existing);
  },
);
