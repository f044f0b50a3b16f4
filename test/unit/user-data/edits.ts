// What an edit changes besides its own field, what follows a rename, and what an undo brings back.
import t, { type Test } from 'tap';
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { correctionsOf, groupOf, merged, split } from '../../../peer/library/versions.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { correctionBackup } from '../../../peer/user-data/correction-backup.ts';
import { CORRECTION_KEY, encodeCorrection } from '../../../peer/user-data/correction-records.ts';
import type { Edit } from '../../../peer/user-data/edit-plan.ts';
import { albumIdOf, artistIdOf } from '../../../storage/library/names.ts';
import { editingComputer } from '../../fixtures/parts/editing.ts';
import { file, type FileOptions } from '../../fixtures/parts/library.ts';

const anna = profileNamed('Anna');
const ben = profileNamed('Ben');

const album = (artists: readonly string[], options: FileOptions = {}): FileDescription[] =>
  artists.map((artist, i) => file(`${options.album} ${options.folder} ${i}`, { artist, track: i + 1, ...options }));

const WITH_GUESTS = [
  ...album(['Ida Mash', 'Ida Mash', 'Ida Mash', 'Bo Tamm'], { albumArtist: 'Ida Mash' }),
  file('duet', { artist: 'Ida Mash & Kit', artists: ['Ida Mash', 'Kit'], albumArtist: 'Ida Mash', track: 5 }),
];

function house(t: Test, files: readonly FileDescription[]) {
  const computer = editingComputer(t, files);
  const { corrections } = computer.people;
  const all = files.map(({ song }) => song);
  const edit = (songs: readonly SongId[], fields: Edit, who = anna) =>
    computer.after(corrections.correct(who, songs, fields));
  const undo = (songs: readonly SongId[], who = anna) => computer.after(corrections.undo(who, songs));
  return { ...computer, corrections, all, edit, undo };
}

t.test("a new album artist replaces the old one in the songs' credits, and guests keep theirs", async (t) => {
  const { all, edit, albums, track } = house(t, WITH_GUESTS);
  await edit(all, { albumArtist: 'Ida Marsh' });
  t.strictSame(albums(), ['Ida Marsh - Reeds: Ida Marsh, Ida Marsh, Ida Marsh, Bo Tamm, Ida Marsh & Kit']);
  t.strictSame(track(all[4]!).credit.names, ['Ida Marsh', 'Kit']);
});

t.test("the songs' credits follow an album artist that takes several requests", async (t) => {
  const { all, edit, undo, albums, people } = house(t, WITH_GUESTS);
  await people.stars.star(anna, [{ what: 'artist', id: artistIdOf('Ida Mash'), name: 'Ida Mash' }]);
  const original = albums();
  for (const name of ['Ida Marsh', 'Ida March']) {
    for (const songs of [all.slice(0, 2), all.slice(2, 4), all.slice(4)]) await edit(songs, { albumArtist: name });
    t.strictSame(albums(), [`${name} - Reeds: ${name}, ${name}, ${name}, Bo Tamm, ${name} & Kit`]);
    t.match(people.stars.artistsOf(anna.profile), { length: 1, 0: { name } });
  }
  for (const songs of [all.slice(0, 2), all.slice(2, 4), all.slice(4)]) await undo(songs);
  t.strictSame(albums(), original);
});

for (const albumArtist of ['Hst', ''])
  t.test(
    `episodes ${albumArtist ? 'with' : 'without'} an album artist tag follow it over several requests`,
    async (t) => {
      const { all, edit, albums } = house(t, album(Array(8).fill('Hst'), { albumArtist, genre: ['Podcast'] }));
      for (let i = 0; i < all.length; i += 2) await edit(all.slice(i, i + 2), { albumArtist: 'Host' });
      t.strictSame(albums(), [`Host - Reeds: ${Array(8).fill('Host').join(', ')}`]);
    },
  );

t.test('songs keep their artists when they become a compilation, leave one, or join another album', async (t) => {
  const strays = album(['Bo', 'Bo'], { albumArtist: 'Bo', folder: 'strays', disc: 2 });
  const { all, edit, albums } = house(t, [...strays, ...album(['Ida', 'Ida'], { albumArtist: 'Ida', disc: 1 })]);
  await edit(all.slice(0, 2), { albumArtist: 'Ida' });
  t.strictSame(albums(), ['Ida - Reeds: Ida, Ida, Bo, Bo']);
  await edit(all, { albumArtist: 'Various Artists' });
  t.strictSame(albums(), ['Various Artists - Reeds: Ida, Ida, Bo, Bo']);
  await edit(all, { albumArtist: 'DJ Kit' });
  t.strictSame(albums(), ['DJ Kit - Reeds: Ida, Ida, Bo, Bo']);
});

for (const albumArtist of ['Ida', ''])
  t.test(
    `an album ${albumArtist ? 'with' : 'without'} an album artist tag follows once all songs are edited`,
    async (t) => {
      const { all, edit, undo, albums, track } = house(t, album(['Ida', 'Ida'], { albumArtist }));
      await edit([all[0]!], { artist: 'Ida feat. Kit' });
      t.strictSame(albums(), ['Ida - Reeds: Ida feat. Kit, Ida']);
      t.strictSame(track(all[0]!).credit.names, ['Ida', 'Kit']);
      await edit([all[0]!], { artist: 'Eda' });
      t.strictSame(albums(), ['Ida - Reeds: Eda, Ida']);
      await edit([all[1]!], { artist: 'Eda' });
      t.strictSame(albums(), ['Eda - Reeds: Eda, Eda']);
      await undo([all[0]!]);
      t.strictSame(albums(), ['Ida - Reeds: Ida, Eda']);
    },
  );

t.test('a song that gets another artist and album joins that album', async (t) => {
  const other = file('other', { artist: 'Bo', albumArtist: 'Bo', album: 'Dunes', track: 9 });
  const { all, edit, undo, albums } = house(t, [...album(['Ida', 'Ida', 'Ida'], { albumArtist: 'Ida' }), other]);
  const artist = { artist: 'Bo' };
  const name = { album: 'Dunes' };
  for (const steps of [[{ ...artist, ...name }], [artist, name], [name, artist]]) {
    for (const fields of steps) await edit([all[0]!], fields);
    t.strictSame(albums(), ['Bo - Dunes: Bo, Bo', 'Ida - Reeds: Ida, Ida']);
    await undo([all[0]!]);
    t.strictSame(albums(), ['Ida - Reeds: Ida, Ida, Ida', 'Bo - Dunes: Bo']);
  }
});

t.test("an untagged album stays whole when one song gets an artist, and a compilation's tag stays", async (t) => {
  const untagged = house(t, album(['', '', '']));
  await untagged.edit([untagged.all[0]!], { artist: 'Ida' });
  t.strictSame(untagged.albums(), ['Ida - Reeds: Ida, , ']);

  const various = house(t, album(['Ida', 'Bo', 'Kit'], { albumArtist: 'Various Artists' }));
  await various.edit(various.all, { artist: 'Ida' });
  t.strictSame(various.albums(), ['Various Artists - Reeds: Ida, Ida, Ida']);
});

t.test('discs can be edited, and survive a new name for the album', async (t) => {
  const discs = [1, 2].flatMap((disc) => album(['Ida', 'Ida'], { album: `Lve (Disc ${disc})` }));
  const { all, edit, albums, track } = house(t, discs);
  await edit(all, { album: 'Live' });
  t.strictSame(albums(), ['Ida - Live: Ida, Ida, Ida, Ida']);
  await edit(all.slice(2), { disc: 3 });
  t.strictSame(
    all.map((song) => track(song).disc),
    [1, 1, 3, 3],
  );
});

t.test('an edit that 0.9 stored shows what it showed, keeps the like, and can be repaired', async (t) => {
  const { all, says, after, edit, albums, people } = house(t, WITH_GUESTS);
  await people.stars.star(anna, [{ what: 'artist', id: artistIdOf('Ida Mash'), name: 'Ida Mash' }]);
  const value = encodeCorrection({ value: 'Ida Marsh', by: ben.profile, at: 1, rest: [] });
  for (const song of all)
    await after(says('b'.repeat(32) as PeerId, CORRECTION_KEY.of({ song, field: 'artist' }), value));
  t.strictSame(albums(), [
    'Ida Marsh - Reeds: Ida Marsh, Ida Marsh, Ida Marsh',
    'Ida Mash - Reeds: Ida Marsh, Ida Marsh',
  ]);

  await edit([all[0]!], { artist: 'Ida Marsh feat. Kit' });
  await edit(all.slice(3), { albumArtist: 'Ida Marsh' });
  t.match(albums(), { length: 1, 0: 'Ida Marsh - Reeds: Ida Marsh feat. Kit,' });
  t.match(people.stars.artistsOf(anna.profile), { length: 1, 0: { name: 'Ida Marsh' } });
});

t.test('the later of a merge and an edit of the album artist counts', async (t) => {
  const dunes = album(['Bo', 'Bo'], { album: 'Dunes', disc: 2 });
  const { all, edit, after, albums, library, corrections } = house(t, [
    ...album(['Ida', 'Ida'], { disc: 1 }),
    ...dunes,
  ]);
  await edit(all.slice(2), { albumArtist: 'Kit' });
  const both = merged(library, { id: albumIdOf('Ida', 'Reeds'), other: albumIdOf('Kit', 'Dunes') });
  await after(corrections.group(anna, 'edition', correctionsOf(both)));
  t.strictSame(albums(), ['Ida - Reeds: Ida, Ida, Kit, Kit']);
  t.equal(library.album(albumIdOf('Kit', 'Dunes'))?.name, 'Reeds');
  await edit(all, { albumArtist: 'Eda' });
  t.strictSame(albums(), ['Eda - Reeds: Eda, Eda, Kit, Kit']);
});

t.test('a hidden artist follows their songs, and not a misfiled one or a guest', async (t) => {
  const duet = file('duet', { artist: 'Ida feat. Kt', artists: ['Ida', 'Kt'], albumArtist: 'Ida', track: 4 });
  const popular = album(Array(9).fill('Bo'), { album: 'Dunes' });
  const { all, edit, people } = house(t, [...album(['Ida', 'Ida', 'Ida'], { albumArtist: 'Ida' }), duet, ...popular]);
  const hidden = () =>
    people.hidden
      .of(ben.profile)
      .map(({ name }) => name)
      .sort();
  await people.hidden.hide(
    ben,
    ['Ida', 'Kt'].map((name) => ({ what: 'artist', id: artistIdOf(name), name })),
  );
  await people.ratings.rate(ben, { what: 'artist', id: artistIdOf('Ida'), name: 'Ida' }, 1);

  await edit([all[0]!], { artist: 'Bo' });
  await edit([all[3]!], { artist: 'Ida feat. Kit' });
  await edit(all.slice(0, 4), { albumArtist: 'Eda' });
  t.strictSame(hidden(), ['Eda', 'Kit']);
  t.strictSame(
    ['Eda', 'Bo'].map((name) => people.ratings.ratingOf(ben.profile, artistIdOf(name))),
    [1, undefined],
  );
});

t.test("an album's like doesn't spread to an album that got one of its songs", async (t) => {
  const dunes = album(['Ida', 'Ida'], { album: 'Dunes', disc: 2 });
  const { all, edit, people, library } = house(t, [...album(['Ida', 'Ida', 'Ida']), ...dunes]);
  await people.stars.star(anna, [{ what: 'album', id: albumIdOf('Ida', 'Reeds'), name: 'Reeds' }]);
  await edit([all[0]!], { album: 'Dunes' });
  await edit(all.slice(1, 3), { album: 'Rushes' });
  t.match(people.stars.albumsOf(anna.profile), { length: 1, 0: { name: 'Rushes' } });
  t.equal(library.album(albumIdOf('Ida', 'Reeds'))?.name, 'Rushes');
});

t.test('undoing brings back what was there, with its author and time', async (t) => {
  const { all, edit, undo, after, corrections } = house(t, album(['Ida', 'Ida']));
  const state = () =>
    [...corrections.byTrack()]
      .flatMap(([song, fields]) =>
        [...fields].map(([field, { value, by, at }]) => `${song} ${field} ${value} ${by} ${at}`),
      )
      .sort();
  await edit(all, { album: 'Rushes', year: 1999 });
  const annas = state();
  await edit(all, { album: 'Weeds' }, ben);
  const bens = state();

  const { editedAtMs } = await edit(all, { album: 'Seeds', genre: 'Folk' }, ben);
  await t.rejects(corrections.revert(anna, editedAtMs), { code: 'NOT_FOUND' });
  await after(corrections.revert(ben, editedAtMs));
  t.strictSame(state(), bens);

  const undone = await undo(all, ben);
  t.strictSame(state(), annas);
  await after(corrections.revert(ben, undone.editedAtMs));
  t.strictSame(state(), bens, 'an undo can be taken back too');
});

t.test("taking back an edit leaves another person's later edit alone", async (t) => {
  const { all, edit, after, corrections, track } = house(t, album(['Ida']));
  const { editedAtMs } = await edit(all, { title: 'Calm', year: 1999 });
  await edit(all, { title: 'Storm' }, ben);
  await after(corrections.revert(anna, editedAtMs));
  t.strictSame([track(all[0]!).title, track(all[0]!).year], ['Storm', 0]);
});

t.test("a like follows an edit that another computer's later edit replaced unseen", async (t) => {
  const files = album(['Ida', 'Ida']);
  const { all, edit, after, receive, people } = house(t, files);
  const laptop = editingComputer(t, files, 'b'.repeat(32) as PeerId);
  await edit(all, { album: 'Rushes' });
  await people.stars.star(anna, [{ what: 'album', id: albumIdOf('Ida', 'Rushes'), name: 'Rushes' }]);

  await laptop.after(laptop.people.corrections.correct(ben, all, { albumArtist: 'Eda' }));
  await after(receive(laptop.store.all()));
  t.match(people.stars.albumsOf(anna.profile), { length: 1, 0: { id: albumIdOf('Eda', 'Rushes') } });
});

t.test('the fields that 0.9 would refuse in a backup have lines of their own', async (t) => {
  const { all, edit, people, library } = house(t, album(['Ida', 'Ida']));
  await edit(all, { albumArtist: 'Eda', disc: 2 });
  const lines = [
    ...(correctionBackup.export({ people, library } as never) as Iterable<{ type: string; field?: string }>),
  ];
  t.strictSame(
    new Set(lines.map(({ type, field = '' }) => `${type} ${field}`.trim())),
    new Set(['albumEdit albumArtist', 'edit artist', 'albumEdit disc', 'formerId']),
  );
});

t.test('a like on an album that is split by hand is on each half, however small', async (t) => {
  const files = ['a', 'a', 'b'].map((folder, i) => file(`Song ${i}`, { folder, track: i + 1 }));
  const { all, after, corrections, library, people, track } = house(t, files);
  const { id } = track(all[0]!).album!.of;
  await people.stars.star(anna, [{ what: 'album', id, name: 'Reeds' }]);

  const halves = split(groupOf(library, id), { part: all[2]!, name: 'Bonus' });
  await after(corrections.group(anna, 'edition', correctionsOf(halves)));
  t.equal(new Set(people.stars.albumsOf(anna.profile).map((liked) => liked.id)).size, 2);
});
