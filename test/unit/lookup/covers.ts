// The cover search: its matches, its requests and its retries.
import t, { type Test } from 'tap';
import { contentId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { toAlbumJson } from '../../../peer/library/album-json.ts';
import { albumQuery } from '../../../peer/lookup/covers/album-query.ts';
import { albumFiles, file } from '../../fixtures/parts/library.ts';
import { CoverHouse, labelledCover } from '../../fixtures/lookup/cover-house.ts';
import { mbid, type Release, release } from '../../fixtures/lookup/releases.ts';

const DAY_MS = 86_400_000;
const TITLES = ['Reeds', 'Heron', 'Mist', 'Low Water', 'Dusk'];
const REEDS = albumFiles(TITLES);
const SAME_LENGTHS = { lengthsMs: REEDS.map(({ durationMs }) => durationMs) };
const OTHER_LENGTHS = { lengthsMs: TITLES.map(() => 200_000) };
const OWN_COVER = { id: 'c'.repeat(32), place: 'tags' } as const;
const ERROR_PAGE = Buffer.from('<html>Please log in</html>');

const reeds = (label: string, { titles = TITLES, ...fields }: Partial<Release> = {}): Release =>
  release({
    title: 'Reeds',
    artist: 'Ida Marsh',
    titles,
    trackCount: titles.length,
    cover: labelledCover(label),
    ...fields,
  });

function houseWith(files: readonly FileDescription[], releases: readonly Release[] = [reeds('right')]): CoverHouse {
  const house = new CoverHouse();
  house.add(files);
  house.releases.push(...releases);
  return house;
}

async function checkCovers(t: Test, cases: Record<string, [FileDescription[], Release[], string?]>): Promise<void> {
  for (const [name, [files, releases, expected]] of Object.entries(cases)) {
    const house = houseWith(files, releases);
    await house.search();
    t.same([await house.coverOf(files), house.errors], [expected, []], name);
  }
}

t.test('an album gets a cover only if exactly one album fits', async (t) => {
  const id = mbid('release');
  const groupId = mbid('group');
  const inTags = id.replaceAll('-', '');
  const single = reeds('single', { titles: ['Reeds', 'B-side'] });
  const namesake = reeds('namesake', { titles: [...'abcde'] });
  const longer = [...TITLES, 'Demo'];
  const odd = 'Reeds" OR \\';
  await checkCovers(t, {
    'among a single and a namesake': [REEDS, [single, namesake, reeds('right')], 'right'],
    'with missing songs': [REEDS.slice(0, 3), [reeds('right')], 'right'],
    'a deluxe edition': [
      albumFiles(longer, { album: 'Reeds (Deluxe Edition)' }),
      [reeds('plain', { groupId }), reeds('deluxe', { groupId, titles: longer })],
      'plain',
    ],
    'from another edition': [REEDS, [reeds('', { groupId, cover: undefined }), reeds('other', { groupId })], 'other'],
    'by the id in its tags': [albumFiles(TITLES, { release: inTags }), [reeds('name'), reeds('id', { id })], 'id'],
    'with quotes in its name': [albumFiles(TITLES, { album: odd }), [reeds('right', { title: odd })], 'right'],
    'with "&" for "and"': [
      albumFiles(TITLES, { album: 'Mud & Reeds' }),
      [reeds('right', { title: 'Mud and Reeds' })],
      'right',
    ],
    'named by a symbol': [
      albumFiles(TITLES, { album: '÷' }),
      [reeds('plus', { title: '+' }), reeds('right', { title: '÷' })],
      'right',
    ],
    'only a namesake': [REEDS, [namesake]],
    'only other recordings': [REEDS, [reeds('live', OTHER_LENGTHS)]],
    'only a tribute': [REEDS, [reeds('tribute', { artist: 'The Ida Marsh Experience' })]],
    'only a longer name': [REEDS, [reeds('live', { title: 'Reeds (Live)' })]],
    'two albums with these songs': [REEDS, [reeds('studio'), reeds('live')]],
    'one song, which the single has too': [REEDS.slice(0, 1), [single]],
    "one song's id": [[...REEDS, file('Guest', { track: 6, release: inTags })], [reeds('id', { id })]],
  });
});

t.test("up to three editions identify an album, which gets its group's picture", async (t) => {
  const groupId = mbid('group');
  const edition = (fields: Partial<Release>): Release => reeds('edition', { groupId, ...OTHER_LENGTHS, ...fields });
  const three = (fields: Partial<Release>): Release[] => [1, 2, 3].map(() => edition(fields));
  const right = reeds('right', { groupId, date: '1973', ...SAME_LENGTHS });
  const analogue = ['Vinyl', 'Cassette', 'Reel-to-reel'].map((format) => edition({ format }));
  await checkCovers(t, {
    'the third CD': [REEDS, [edition({}), edition({}), right], 'right'],
    'not the fourth': [REEDS, [...three({}), right]],
    'a CD after other formats': [REEDS, [...analogue, right], 'right'],
    'a CD after bootlegs': [REEDS, [...three({ status: 'Bootleg' }), right], 'right'],
    'an LP after many CDs': [REEDS, [...three({}), { ...right, format: 'Vinyl' }], 'right'],
    'not the picture of the first that fits': [REEDS, [edition(SAME_LENGTHS), right], 'right'],
    'not other recordings, of which one edition has no lengths': [REEDS, [edition({}), reeds('live', { groupId })]],
  });
});

t.test('any credited artist identifies an album, if the lengths agree', async (t) => {
  const artist = [
    { name: 'Lund', joinphrase: '; ', artist: { id: mbid('Lund'), name: 'Bo Lund' } },
    { name: 'Fen Orchestra', joinphrase: ', ' },
    { name: 'Ida Marsh' },
  ];
  const others = [reeds('other', { artist, ...OTHER_LENGTHS }), reeds('unknown lengths', { artist })];
  for (const name of ['Lund', 'Bo Lund', 'Fen Orchestra', 'Ida Marsh', 'Ida Marsh & Fen Orchestra']) {
    const files = albumFiles(TITLES, { artist: name, albumArtist: name });
    await checkCovers(t, {
      [name]: [files, [...others, reeds('right', { artist, ...SAME_LENGTHS })], 'right'],
      [`other performances with ${name}`]: [files, others],
    });
  }
});

t.test("a shop's suffix is ignored, but a single or an EP never gets the album's cover", async (t) => {
  for (const album of ['Reeds - EP', 'Reeds [Explicit]', 'Reeds [Disc 1]'])
    await checkCovers(t, { [album]: [albumFiles(TITLES, { album }), [reeds('right')], 'right'] });
  const single = reeds('single', { titles: ['Reeds'] });
  await checkCovers(t, {
    'a single': [albumFiles(['Reeds'], { album: 'Reeds - Single' }), [reeds('album'), single], 'single'],
    'a remix': [albumFiles(['Reeds (feat. Bo) [Remix]'], { album: 'Reeds - Single' }), [single]],
    'an unknown EP': [albumFiles(TITLES.slice(0, 4), { album: 'Reeds - EP' }), [reeds('album')]],
  });
});

t.test("a tagged release without a picture gets its group's", async (t) => {
  const id = mbid('release');
  const groupId = mbid('group');
  const files = albumFiles(TITLES, { release: id.replaceAll('-', '') });
  await checkCovers(t, {
    'without a picture': [files, [reeds('', { id, groupId, cover: undefined }), reeds('group', { groupId })], 'group'],
    'with a picture': [files, [reeds('group', { groupId }), reeds('own', { id, groupId })], 'own'],
    deleted: [files, []],
  });
});

t.test("if the group's picture fails, an official edition's is taken", async (t) => {
  for (const status of ['Official', 'Bootleg']) {
    const house = houseWith(REEDS, [reeds('edition', { status })]);
    house.fault = (path) => (path.startsWith('/release-group/') ? Promise.reject(new Error('500')) : undefined);
    await house.search();
    t.same([await house.coverOf(REEDS), house.errors.length], status === 'Official' ? ['edition', 0] : [undefined, 1]);
  }
});

t.test('a miss of release 0.6 is tried once more', async (t) => {
  const files = albumFiles(['Reeds'], { changedMs: 1 });
  const house = houseWith(files, [reeds('right', { titles: ['Reeds'] })]);
  const key = contentId<string>('cover miss', JSON.stringify(albumQuery(files, 'Ida Marsh')));
  await house.misses.keep(key, Buffer.from(String(house.clock.wall())));
  await house.search();
  t.equal(await house.coverOf(files), 'right');
});

t.test('nothing is sent for guessed names, for albums with a cover, or by another computer', async (t) => {
  const other = houseWith(REEDS);
  other.client.isBackgroundComputer = false;
  for (const house of [
    houseWith(albumFiles(TITLES, { guessed: ['album'] })),
    houseWith(albumFiles(TITLES, { guessed: ['artist'] })),
    houseWith(albumFiles(TITLES, { albumArtist: 'Tax returns', guessed: ['albumArtist'] })),
    houseWith(albumFiles(TITLES, { cover: OWN_COVER })),
    other,
  ]) {
    await house.search();
    t.same([house.requests, house.errors], [[], []]);
  }
});

t.test('names from release 0.1, or from a merge with an untagged album, count as guesses', async (t) => {
  t.equal(albumQuery(REEDS, 'Ida Marsh').name, '');
  const songs = [file('Heron', { addedMs: 1 }), file('Mist', { addedMs: 1, guessed: ['album'] })];
  const merged = songs.map((song) => ({ ...song, edition: 'merged' }));
  t.same([albumQuery(songs, 'Ida Marsh').name, albumQuery(merged, 'Ida Marsh').name], ['Reeds', '']);
});

t.test("a file's cover replaces a found one", async (t) => {
  const house = houseWith(REEDS);
  const { version } = house.library;
  await house.search();
  const [album] = house.library.changesSince(version)!.albums;
  t.equal(toAlbumJson(album!, house.library, undefined).coverSource, 'coverArtArchive');
  house.add([file('Bonus', { track: 6, cover: OWN_COVER })]);
  const { cover, coverSource } = toAlbumJson(album!, house.library, undefined);
  t.same([cover, coverSource], [OWN_COVER.id, undefined]);
});

t.test('a rejected cover stays away, also after the album is renamed', async (t) => {
  const house = houseWith(REEDS);
  await house.search();
  const { id, cover } = house.library.albums('name')[0]!;
  await house.people.lookup.rejectCover(id);
  t.equal(await house.pictures.read(cover), null);
  house.requests.length = 0;
  await house.search();
  house.add(albumFiles(TITLES, { audio: '{}', album: 'Reeds (Remastered)', formerAlbums: [id.slice('al-'.length)] }));
  await house.search();
  t.same([await house.coverOf(REEDS), house.requests], [undefined, []]);
});

t.test('a miss is remembered for a month, also after a restart', async (t) => {
  const house = houseWith(REEDS, []);
  await (await house.search()).task.stop();
  house.releases.push(reeds('new'));
  await house.search();
  await house.clock.advance(29 * DAY_MS);
  t.equal(house.requests.length, 1);
  await house.clock.advance(2 * DAY_MS);
  t.equal(await house.coverOf(REEDS), 'new');
});

t.test('an album is looked up again when more of its songs arrive', async (t) => {
  const house = houseWith(REEDS.slice(0, 1));
  const search = await house.search();
  house.add(REEDS);
  search.changed();
  await house.clock.advance(5_000);
  t.equal(await house.coverOf(REEDS), 'right');
});

t.test('an error page is no miss, and holds up no other album', async (t) => {
  const id = mbid('release');
  const willows = albumFiles(TITLES, { album: 'Willows' });
  for (const failing of ['Reeds', `${id}?inc`, `${id}/front`]) {
    const house = houseWith(
      [...REEDS, ...willows],
      [reeds('right', { id, groupId: id }), reeds('willows', { title: 'Willows' })],
    );
    house.fault = (path) => (path.includes(failing) ? ERROR_PAGE : undefined);
    await house.search();
    await house.clock.advance(3_600_000);
    t.same([await house.coverOf(REEDS), await house.coverOf(willows)], [undefined, 'willows']);
    t.ok(house.errors.length < 15, 'the pauses grow');
    house.fault = () => undefined;
    await house.clock.advance(3_600_000);
    t.equal(await house.coverOf(REEDS), 'right');
  }
});

t.test('a lost picture is fetched again once, and readers wait for it only briefly', async (t) => {
  const house = houseWith(REEDS);
  await house.search();
  const { cover } = house.library.albums('name')[0]!;
  house.cache.clear();
  house.requests.length = 0;
  t.ok(await house.pictures.needsInternet(cover));
  let answer = (_: Buffer): void => {};
  house.fault = () => new Promise((resolve) => (answer = resolve));
  const readers = Promise.all([house.coverOf(REEDS), house.coverOf(REEDS)]);
  await house.clock.advance(0);
  await house.clock.advance(3_000);
  t.same(await readers, [undefined, undefined]);
  answer(labelledCover('late'));
  await house.clock.advance(0);
  t.same([await house.coverOf(REEDS), house.requests.length], ['late', 1]);
  t.notOk(await house.pictures.needsInternet(cover));
});
