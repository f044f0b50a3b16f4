// Random edits, renames, likes and undos by two people on two computers, which hear from each other only now and then.
import { deepStrictEqual, equal, fail, ok } from 'node:assert/strict';
import t, { type Test } from 'tap';
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { Random } from '../../../lib/random.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { Edit } from '../../../peer/user-data/edit-plan.ts';
import { oneOf, seeded, trials } from '../../fixtures/effort.ts';
import { type EditingComputer, editingComputer } from '../../fixtures/parts/editing.ts';
import { file, type FileOptions } from '../../fixtures/parts/library.ts';

const STEPS = 30;
const PEOPLE = [profileNamed('Anna'), profileNamed('Ben')];

const filesOf = (album: string, artists: readonly string[], options: FileOptions = {}) =>
  artists.map((artist, i) =>
    file(`${album} ${i} ${options.codec}`, { title: `${album} ${i}`, album, artist, track: i + 1, ...options }),
  );

const FILES = [
  ...filesOf('Tagged', ['Ida', 'Ida', 'Ida feat. Kit', 'Bo'], { albumArtist: 'Ida' }),
  ...filesOf('Inferred', ['Ida', 'Ida']),
  ...filesOf('Single', ['Noor'], { albumArtist: 'Noor' }),
  ...filesOf('Sampler', ['Bo', 'Kit', 'Uma'], { albumArtist: 'Various Artists' }),
  ...filesOf('Mixtape', ['Bo', 'Lev', 'Uma', 'Noor']),
  ...[1, 2].flatMap((disc) => filesOf(`Box (Disc ${disc})`, ['Lev', 'Lev'])),
  ...['mp3', 'flac'].flatMap((codec) => filesOf('Twice', ['Uma', 'Uma'], { codec, albumArtist: 'Uma' })),
  ...['Ida', 'Bo', 'Kit'].map((artist, i) =>
    file(`scattered ${i}`, { album: 'Scattered', artist, track: i + 1, tracks: 3, year: 2001, folder: artist }),
  ),
];
const SONGS = FILES.map(({ song }) => song);

/** Something that stores an id, as a pin, an alarm or a download does. It is also liked, rated and hidden. */
interface Reference {
  readonly what: 'album' | 'artist';
  readonly id: string;
  readonly song: SongId;
  /** The songs that an artist had then. */
  readonly songs: readonly SongId[];
  readonly who: (typeof PEOPLE)[number];
}

const albumMatesOf = ({ track }: EditingComputer, song: SongId): SongId[] =>
  SONGS.filter((other) => track(other).album?.of === track(song).album?.of);

const isBy = ({ track }: EditingComputer, song: SongId, artist: string): boolean =>
  track(song).artists.some(({ of }) => of.id === artist);

/** For each song, the first song of its album. */
function groupsIn({ track }: EditingComputer): number[] {
  const albums = SONGS.map((song) => track(song).album?.of);
  return albums.map((album) => albums.indexOf(album));
}

const viewOf = ({ track }: EditingComputer): unknown[] =>
  SONGS.map(track).map(({ title, credit, albumCredit, album, place, year, artists }) => [
    [title, credit.text, albumCredit.text, album?.of.name, place, year],
    [album?.of.id, ...artists.map(({ of }) => of.id)],
  ]);

function checkReferences(computer: EditingComputer, references: readonly Reference[]): void {
  const { library, people, track } = computer;
  for (const { what, id, song, songs, who } of references) {
    const current = what === 'album' ? library.album(id) : library.artist(id);
    ok(current, `a former id of an ${what} leads somewhere`);
    if (what === 'album') equal(current.id, track(song).album?.of.id);
    // An undo may scatter an artist's songs, and a few of them pass no mark to another artist.
    const held = songs.filter((one) => isBy(computer, one, current.id));
    if (what === 'artist' && current.id !== id && 2 * held.length <= songs.length) continue;

    ok(people.stars.at(who.profile, current.id), `the ${what} is liked`);
    ok(people.ratings.ratingOf(who.profile, current.id), `the ${what} is rated`);
    ok(
      people.hidden.of(who.profile).some((hidden) => hidden.id === current.id),
      `the ${what} is hidden`,
    );
  }

  for (const { profile } of PEOPLE) {
    const own = references.filter(({ what, who }) => what === 'album' && who.profile === profile);
    const liked = people.stars.albumsOf(profile).map(({ id }) => id);
    deepStrictEqual(new Set(liked), new Set(own.map(({ song }) => track(song).album?.of.id)), 'no like spreads');
  }
}

const unlessNothingToUndo = <T>(undo: Promise<T>): Promise<T | undefined> =>
  undo.catch((error) => (error instanceof PeerError && error.code === 'NOT_FOUND' ? undefined : Promise.reject(error)));

async function run(t: Test, random: Random, log: string[]): Promise<void> {
  const computers = [editingComputer(t, FILES), editingComputer(t, FILES, 'b'.repeat(32) as PeerId)] as const;
  const [here, there] = computers;
  const first = { groups: groupsIn(here), view: viewOf(here) };
  const references: Reference[] = [];
  const edits: { who: Reference['who']; at: number }[] = [];

  function checkAlbums(computer: EditingComputer): void {
    if (String(groupsIn(computer)) !== String(first.groups)) fail(`albums changed:\n${computer.albums().join('\n')}`);
  }

  async function meet(): Promise<void> {
    await here.after(here.receive(there.store.all()));
    await there.after(there.receive(here.store.all()));
    deepStrictEqual(viewOf(here), viewOf(there));
    checkAlbums(here);
    for (const computer of computers) checkReferences(computer, references);
  }

  for (let step = 0; step < STEPS; step++) {
    const computer = oneOf(random, computers);
    const { corrections, stars, ratings, hidden } = computer.people;
    const who = oneOf(random, PEOPLE);
    const song = oneOf(random, SONGS);
    const album = albumMatesOf(computer, song);
    const track = computer.track(song);
    const artist = oneOf(random, [`Artist ${step}`, `Artist ${step}`, 'Ida', `${track.credit.names[0]} feat. Rue`]);

    const edit = async (songs: readonly SongId[], fields: Edit) => {
      log.push(`${songs.length} songs: ${JSON.stringify(fields)}`);
      edits.push({ who, at: (await corrections.correct(who, songs, fields)).editedAtMs });
    };
    const refer = async (what: Reference['what'], { id, name }: { id: string; name: string }) => {
      await stars.star(who, [{ what, id, name }]);
      await ratings.rate(who, { what, id, name }, 4);
      await hidden.hide(who, [{ what, id, name }]);
      references.push({ what, id, song, songs: SONGS.filter((one) => isBy(computer, one, id)), who });
    };
    const actions: Record<string, () => unknown> = {
      songArtist: () => edit([song], { artist }),
      allArtists: () => edit(album, { artist }),
      albumArtist: () => edit(album, { albumArtist: artist }),
      albumName: () => edit(album, { album: `Album ${step}` }),
      both: () => edit(album, { album: `Album ${step}`, artist }),
      details: () =>
        edit([song], oneOf(random, [{ title: `Title ${step}` }, { year: 1950 + step }, { disc: 3 + step }])),
      likeAlbum: () => refer('album', track.album!.of),
      likeArtist: () => refer('artist', track.artists[0]!.of),
      undoAlbum: () => unlessNothingToUndo(corrections.undo(who, album)),
      // Undoing the album's name for one song does change it for a part.
      undoSong: () => computer.library.correctionOf(song)?.album ?? unlessNothingToUndo(corrections.undo(who, [song])),
      revert: () => {
        const earlier = oneOf(random, edits);
        return earlier && unlessNothingToUndo(corrections.revert(earlier.who, earlier.at));
      },
      meet,
    };

    const [name, action] = oneOf(random, Object.entries(actions));
    log.push(`${name} by ${who.name} on computer ${computers.indexOf(computer)}, for song ${SONGS.indexOf(song)}`);
    await computer.after(action());
    checkAlbums(computer);
  }

  await meet();
  // Each round removes one person's edits, which may uncover the other's.
  while (here.people.corrections.byTrack().size > 0)
    for (const who of PEOPLE) await here.after(unlessNothingToUndo(here.people.corrections.undo(who, SONGS)));
  await meet();
  deepStrictEqual(viewOf(there), first.view);
}

t.test('albums keep their songs, references follow, and undoing everything gives the first state', async (t) => {
  const random = seeded(t);
  for (let trial = 0; trial < trials(100); trial++) {
    const log: string[] = [];
    const error = await run(t, random, log).catch((cause: unknown) => cause);
    if (!t.error(error, `trial ${trial}`)) return t.comment(log.join('\n'));
  }
});
