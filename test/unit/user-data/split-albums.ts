// Likes, ratings and hidden marks on an album that was split afterwards.
import t, { type Test } from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { albumIdOf } from '../../../storage/library/names.ts';
import { concert, FIRST_NIGHT, SECOND_NIGHT } from '../../fixtures/parts/concerts.ts';
import { libraryWith } from '../../fixtures/parts/library.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const ANNA = profileNamed('Anna');
const OLD_ID = albumIdOf('Ida Marsh', 'Live');
const MARKED_AT = 1e12;
const album = (id: string) => ({ what: 'album', id, name: 'Live' }) as const;

/** The same files while their tags make them one album. */
const joined = (files: FileDescription[]): FileDescription[] =>
  files.map((one, i) => ({
    ...one,
    tags: { ...one.tags, track: i + 1, year: 1996 },
    details: { ...FIRST_NIGHT[0]!.details, addedMs: one.details.addedMs },
  }));

/** Anna likes, rates and hides the only album. The library then lists these two in its place. */
async function afterSplit(
  t: Test,
  one: FileDescription[],
  other: FileDescription[],
  { self, before = joined([...one, ...other]) }: { self?: PeerId; before?: FileDescription[] } = {},
) {
  let library = libraryWith(before);
  let wall = MARKED_AT;
  const computer = peopleInMemory({
    ...(self && { self }),
    knowsSong: () => true,
    onError: (error) => t.error(error),
    wall: () => wall,
    formerAlbums: (id) => library.formerIds(id),
    albumOrArtist: (id) => library.album(id),
    library: () => library,
  });
  const { stars, ratings, hidden } = computer.people;
  await stars.star(ANNA, [album(OLD_ID)]);
  await ratings.rate(ANNA, album(OLD_ID), 4);
  await hidden.hide(ANNA, [album(OLD_ID)]);

  library = libraryWith([...one, ...other]);
  wall += 60_000;
  const ids = [one, other].map((files) => library.song(files[0]!.song)!.album!.of.id as string) as [string, string];
  t.not(ids[0], ids[1]);

  /** Whether each half is liked. The list of likes must say the same. */
  const liked = async (): Promise<boolean[]> => {
    await computer.people.settled();
    const likedIds = ids.filter((id) => stars.at(ANNA.profile, id) !== undefined);
    t.strictSame(new Set(stars.albumsOf(ANNA.profile).map(({ id }) => id)), new Set(likedIds));
    return ids.map((id) => likedIds.includes(id));
  };
  return { ...computer, stars, ratings, hidden, ids, liked, library };
}

const conducted = (year: number, name: string) =>
  concert('', [0, 0, 0, 0], { year, folder: name, contributors: [{ role: 'conductor', name, subRole: '' }] });
const addedAt = (addedMs: number, files: FileDescription[]) =>
  files.map((one) => ({ ...one, details: { ...one.details, addedMs } }));

for (const [name, one, other] of [
  ['concerts', FIRST_NIGHT, SECOND_NIGHT],
  ['conductors', conducted(1972, 'Ada Voss'), conducted(2009, 'Ben Holt')],
] as const)
  t.test(`each of two ${name} has the marks, and loses them separately`, async (t) => {
    const { stars, ratings, hidden, ids, liked, people } = await afterSplit(t, one, other);
    t.strictSame(await liked(), [true, true]);
    t.equal(ratings.albumsOf(ANNA.profile).length, 2);
    t.equal(hidden.of(ANNA.profile).length, 2);

    await stars.unstar(ANNA, [album(ids[0])]);
    t.strictSame(await liked(), [false, true]);
    t.equal(stars.at(ANNA.profile, ids[1]), MARKED_AT, 'with its date');
    await stars.unstar(ANNA, [album(ids[1])]);
    await stars.star(ANNA, [album(ids[0])]);
    t.strictSame(await liked(), [true, false]);

    const rated = () => ids.map((id) => ratings.ratingOf(ANNA.profile, id));
    await ratings.rate(ANNA, album(ids[1]), 2);
    await hidden.unhide(ANNA, [album(ids[1])]);
    await people.settled();
    t.strictSame(rated(), [4, 2]);
    t.match(hidden.of(ANNA.profile), { length: 1, 0: { id: ids[0] } });

    await ratings.rate(ANNA, album(ids[0]), null);
    await people.settled();
    t.strictSame(rated(), [undefined, 2]);
  });

t.test('one request can unlike both halves', async (t) => {
  const { stars, ids, liked } = await afterSplit(t, FIRST_NIGHT, SECOND_NIGHT);
  await stars.unstar(ANNA, ids.map(album));
  t.strictSame(await liked(), [false, false]);
});

t.test('an action on the old id is for the half that it opens', async (t) => {
  const { stars, ids, liked, library } = await afterSplit(t, FIRST_NIGHT, SECOND_NIGHT);
  const isOpened = ids.map((id) => id === library.album(OLD_ID)?.id);
  await stars.unstar(ANNA, [album(OLD_ID)]);
  t.strictSame(await liked(), isOpened.toReversed());
  await stars.unstar(ANNA, ids.map(album));
  await stars.star(ANNA, [album(OLD_ID)]);
  t.strictSame(await liked(), isOpened);
});

t.test("a phone's late unlike of one half counts after the other was unliked", async (t) => {
  const { stars, ids, liked } = await afterSplit(t, FIRST_NIGHT, SECOND_NIGHT);
  await stars.unstar(ANNA, [album(ids[0])]);
  await stars.unstar(ANNA, [album(ids[1])], MARKED_AT + 1_000);
  t.strictSame(await liked(), [false, false]);
});

t.test('two computers that each unlike a half while apart leave neither liked', async (t) => {
  const here = await afterSplit(t, FIRST_NIGHT, SECOND_NIGHT);
  const there = await afterSplit(t, FIRST_NIGHT, SECOND_NIGHT, { self: 'b'.repeat(32) as PeerId });
  await here.stars.unstar(ANNA, [album(here.ids[0])]);
  await there.stars.unstar(ANNA, [album(here.ids[1])]);

  const keys = there.written.flat().map(({ key }) => key);
  here.receive(keys.flatMap((key) => there.store.winners(key)));
  t.strictSame(await here.liked(), [false, false]);
});

for (const [name, other] of [
  ['has other tracks', addedAt(2_000, concert('2001-01-01', [9, 9, 9, 9], { year: 2001 }))],
  ['arrives in older files', addedAt(0, SECOND_NIGHT)],
  ['was added later', addedAt(MARKED_AT + 5_000, SECOND_NIGHT)],
] as const)
  t.test(`a like doesn't spread to a namesake that ${name}`, async (t) => {
    const before = addedAt(1_000, FIRST_NIGHT);
    const { stars, ids, liked } = await afterSplit(t, before, other, { before });
    t.strictSame(await liked(), [true, false]);
    await stars.star(ANNA, [album(ids[1])]);
    await stars.unstar(ANNA, [album(ids[1])]);
    t.strictSame(await liked(), [true, false]);
  });
