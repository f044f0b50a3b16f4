// A like, a rating or a hidden mark stays with the music that was marked, whatever happens to its name.
import { buffer } from 'node:stream/consumers';
import t, { type Test } from 'tap';
import type { FileDescription } from '../../../lib/music/song.ts';
import { exportUserData } from '../../../peer/recovery/backup/export.ts';
import { encodeBackup } from '../../../peer/recovery/backup/file.ts';
import { restoreBackup } from '../../../peer/recovery/backup/restore-backup.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { MarkIndex } from '../../../peer/user-data/mark-index.ts';
import { firstMark, MARK, MARK_KEYS, type MarkedThing } from '../../../peer/user-data/mark-records.ts';
import { formerIdsOf } from '../../../storage/library/former-ids/ids-before-retags.ts';
import { splitAs } from '../../../storage/library/manual-grouping.ts';
import { witnessesOf } from '../../../storage/library/references.ts';
import { withHistoryInHouse } from '../../../storage/scanner/history.ts';
import type { KnownFile } from '../../../storage/scanner/known-file.ts';
import { oneOf, seeded, trials } from '../../fixtures/effort.ts';
import { editingComputer } from '../../fixtures/parts/editing.ts';
import { albumFiles, deleted, type FileOptions, libraryWith, putFiles } from '../../fixtures/parts/library.ts';
import { HERE } from '../../fixtures/parts/people.ts';

type Files = readonly FileDescription[];

const ANNA = profileNamed('Anna');
const { profile } = ANNA;

/** Four songs whose titles begin with `name`, which is also the album's default name. */
const albumNamed = (name: string, options: FileOptions = {}): FileDescription[] =>
  albumFiles(
    ['one', 'two', 'three', 'four'].map((word) => `${name} ${word}`),
    {
      audio: options.codec ?? 'mp3',
      album: name,
      albumArtist: options.artist ?? 'Ida Marsh',
      folder: name,
      ...options,
    },
  );

const retagged = (files: Files, tags: Partial<FileDescription['tags']>): Files =>
  files.map((before) => {
    const after = { ...before, tags: { ...before.tags, ...tags } };
    return { ...after, details: { ...after.details, ...formerIdsOf({ before, after }) } };
  });

const REEDS = albumNamed('Reeds');
const KITES = albumNamed('Kites', { artist: 'Bo Lind' });
const TIDES = albumNamed('Tides');
const NAMESAKE = albumNamed('Other', { album: 'Reeds', year: 2009 });

function house(t: Test, first: Files) {
  const files = [...first];
  const computer = editingComputer(t, files);
  const { library, people, after, track, says } = computer;
  const { stars, ratings, hidden } = people;

  const albumOf = ([file]: Files) => {
    const { id, name } = track(file!.song).album!.of;
    return { what: 'album', id, name } as const;
  };
  const artistOf = ([file]: Files) => {
    const { id, name } = track(file!.song).artists[0]!.of;
    return { what: 'artist', id, name } as const;
  };
  type Thing = ReturnType<typeof albumOf | typeof artistOf>;

  return {
    ...computer,
    albumOf,
    artistOf,
    put(changed: Files): void {
      for (const file of changed) {
        const at = files.findIndex(({ song }) => song === file.song);
        files[at < 0 ? files.length : at] = file;
        putFiles(library, file.song, [file]);
      }
    },
    edit: (some: Files, fields: Parameters<typeof people.corrections.correct>[2]) =>
      after(
        people.corrections.correct(
          ANNA,
          some.map(({ song }) => song),
          fields,
        ),
      ),
    async mark(thing: Thing): Promise<void> {
      await stars.star(ANNA, [thing]);
      await ratings.rate(ANNA, thing, 4);
      await after(hidden.hide(ANNA, [thing]));
    },
    async markWithoutSongs(thing: Thing): Promise<void> {
      for (const kind of ['star', 'rating', 'hidden'] as const)
        await after(says(HERE, MARK_KEYS[kind].of({ profile, ...thing }), MARK.encode(firstMark(kind, thing, 4))));
    },
    /** Whether a thing is marked. Every kind of mark must agree, in its list and when asked. */
    isMarked({ id }: Thing): boolean {
      const lists = [
        [...stars.albumsOf(profile), ...stars.artistsOf(profile)],
        [...ratings.albumsOf(profile), ...ratings.artistsOf(profile)],
        hidden.of(profile),
      ];
      const answers = new Set([
        ...lists.map((list) => list.some((one) => library.albumOrArtist(one.id)?.id === id)),
        stars.at(profile, id) !== undefined,
        ratings.ratingOf(profile, id) !== undefined,
        hidden.has(profile, id),
      ]);
      t.equal(answers.size, 1, 'all readers agree');
      return answers.has(true);
    },
    backup: () => buffer(encodeBackup(exportUserData(computer), 1, { isPersonal: false })),
    restore: (backup: Buffer) =>
      after(
        restoreBackup(backup, {
          ...computer,
          match: async () => [],
          write: async (changes) => {
            for (const { key, value } of changes) says(HERE, key, value);
            return 'replicated';
          },
        }),
      ),
  };
}

for (const mark of ['mark', 'markWithoutSongs'] as const)
  t.test(`one stray song passes nothing on (${mark})`, async (t) => {
    const here = house(t, [...REEDS, ...KITES]);
    await here[mark](here.artistOf(REEDS));
    await here[mark](here.albumOf(REEDS));
    await here.edit(REEDS.slice(0, 1), { artist: 'Bo Lind', albumArtist: 'Bo Lind', album: 'Kites', track: 5 });
    here.put(REEDS.slice(1).map(deleted));

    t.same(here.albumOf(REEDS), here.albumOf(KITES));
    t.notOk(here.isMarked(here.artistOf(KITES)));
    t.notOk(here.isMarked(here.albumOf(KITES)));
  });

t.test('a mark without songs follows a part into the album that all such parts become', async (t) => {
  const parts = REEDS.flatMap((one, i) => retagged([one], { album: `Reeds ${i}` }));
  const here = house(t, parts);
  await here.markWithoutSongs(here.albumOf(parts.slice(0, 1)));
  for (const part of parts) here.put(retagged([part], { album: 'Rushes' }));
  t.ok(here.isMarked(here.albumOf(parts)));
});

t.test('a mark without songs follows a renamed album, single or artist', async (t) => {
  for (const files of [REEDS, REEDS.slice(0, 1)]) {
    const here = house(t, files);
    await here.markWithoutSongs(here.albumOf(files));
    await here.markWithoutSongs(here.artistOf(files));
    here.put(retagged(files, { album: 'Rushes', artist: 'Ida Wren', albumArtist: 'Ida Wren' }));
    t.ok(here.isMarked(here.albumOf(files)));
    t.ok(here.isMarked(here.artistOf(files)));
  }
});

t.test('a renamed album keeps its marks in better files, on another computer and in a new house', async (t) => {
  const flacs = albumNamed('Reeds', { album: 'Rushes', codec: 'flac' });
  const moved = albumNamed('Reeds', { album: 'Rushes' });
  for (const replacement of [flacs, moved]) {
    const here = house(t, [...REEDS, ...KITES]);
    const old = here.albumOf(REEDS);
    await here.mark(old);
    here.put(retagged(REEDS, { album: 'Rushes' }).map(deleted));
    here.put(replacement);
    t.ok(here.isMarked(here.albumOf(replacement)));
    t.notOk(here.isMarked(here.albumOf(KITES)));

    const there = house(t, replacement);
    await there.restore(await here.backup());
    t.ok(there.isMarked(there.albumOf(replacement)));

    await here.after(here.people.stars.unstar(ANNA, [old]));
    t.same(here.people.stars.albumsOf(profile), [], 'a phone that was away unlikes it by its old id');
  }
});

t.test('an album keeps its marks if it is renamed between two rips, or returns under another name', async (t) => {
  const replacedBy = (files: Files, next: Files): Files =>
    files.map((file, i) => ({ ...deleted(file), successor: next[i]!.song }));
  const flacs = retagged(albumNamed('Reeds', { codec: 'flac' }), { album: 'Rushes' });
  const last = albumNamed('Reeds', { album: 'Rushes', codec: 'opus' });
  const ripped = house(t, REEDS);
  await ripped.mark(ripped.albumOf(REEDS));
  ripped.put([...last, ...replacedBy(REEDS, flacs), ...replacedBy(flacs, last)]);
  t.ok(ripped.isMarked(ripped.albumOf(last)));

  const moved = house(t, REEDS);
  await moved.mark(moved.albumOf(REEDS));
  moved.put(last);
  for (const [i, file] of replacedBy(retagged(REEDS, { album: 'Rushes' }), last).entries())
    putFiles(moved.library, file.song, [replacedBy(REEDS, last)[i]!, file]);
  t.ok(moved.isMarked(moved.albumOf(last)), 'an earlier move has left a record under the old name');

  const returned = house(t, REEDS);
  await returned.mark(returned.albumOf(REEDS));
  for (const [i, file] of albumNamed('Reeds', { album: 'Rushes' }).entries())
    putFiles(returned.library, file.song, [deleted(REEDS[i]!), file]);
  t.match(returned.people.stars.albumsOf(profile), { length: 1, 0: { name: 'Rushes' } });
});

t.test('a file that moves to another computer keeps its former ids', async (t) => {
  const [known] = retagged(REEDS, { album: 'Rushes', artist: 'Ida Wren', albumArtist: 'Ida Wren' }) as [
    FileDescription,
  ];
  const found = { description: { ...known, details: REEDS[0]!.details } } as KnownFile;
  t.same(withHistoryInHouse(found, [deleted(known)]).description?.details, known.details);
});

t.test('one of two namesakes keeps its marks when its year or release changes', async (t) => {
  for (const change of [{ year: 1999 }, { year: 2001, release: '0f3c1a52-7a35-4d0e-9d55-3c1f0b6f2a11' }]) {
    const here = house(t, [...albumNamed('Reeds', { year: 2001 }), ...NAMESAKE]);
    await here.mark(here.albumOf(REEDS));
    here.put(albumNamed('Reeds', change));
    t.ok(here.isMarked(here.albumOf(REEDS)));
    t.notOk(here.isMarked(here.albumOf(NAMESAKE)));
  }
});

t.test('a namesake gets no marks, neither from older files nor by outliving the album', async (t) => {
  const reeds = albumNamed('Reeds', { year: 2001, addedMs: 9e11 });
  const here = house(t, reeds);
  await here.mark(here.albumOf(reeds));
  here.put(NAMESAKE);
  t.ok(here.isMarked(here.albumOf(reeds)));
  t.notOk(here.isMarked(here.albumOf(NAMESAKE)));

  here.put(reeds.map(deleted));
  t.notOk(here.isMarked(here.albumOf(NAMESAKE)));
  const there = house(t, NAMESAKE);
  await there.restore(await here.backup());
  t.notOk(there.isMarked(there.albumOf(NAMESAKE)), 'nor in a new house');

  here.put(reeds);
  t.ok(here.isMarked(here.albumOf(reeds)), 'the marks return with the album');
});

t.test('a namesake that comes after the album was deleted gets no marks, but a remaster does', async (t) => {
  const reeds = albumNamed('Reeds', { year: 2001 });
  const remaster = albumNamed('Reeds', { year: 2021, codec: 'flac', durationMs: 190_000 });
  for (const later of [NAMESAKE, NAMESAKE.slice(0, 1), remaster]) {
    const here = house(t, reeds);
    await here.mark(here.albumOf(reeds));
    here.put([...reeds.map(deleted), ...later]);
    t.equal(here.isMarked(here.albumOf(later)), later === remaster);
  }
});

t.test("a book's marks don't spread to its sequel", async (t) => {
  const book = (title: string, addedMs: number) =>
    albumFiles([title], {
      album: 'Saga',
      genre: ['Audiobook'],
      suffix: 'm4b',
      durationMs: 3e7,
      chapters: [0, 1e7].map((startMs) => ({ title: `From ${startMs}`, startMs })),
      folder: title,
      addedMs,
    });
  const here = house(t, book('Ebb', 9e11));
  await here.mark(here.albumOf(book('Ebb', 9e11)));
  here.put(book('Flood', 1_000));
  t.ok(here.isMarked(here.albumOf(book('Ebb', 9e11))));
  t.notOk(here.isMarked(here.albumOf(book('Flood', 1_000))));
});

t.test('a book keeps its marks when its parts become one file, which is then renamed', async (t) => {
  const book = { album: 'Saga', genre: ['Audiobook'] };
  const parts = albumFiles(['Ebb', 'Slack', 'Flood'], { ...book, durationMs: 100_000 });
  const whole = albumFiles(['Saga'], { ...book, durationMs: 300_000, codec: 'aac' });
  const here = house(t, parts);
  await here.mark(here.albumOf(parts));
  here.put([...parts.map(deleted), ...whole]);
  await here.edit(whole, { album: 'Saga 1' });
  t.ok(here.isMarked(here.albumOf(whole)));
});

t.test('deleting a hidden deluxe edition leaves the regular one alone', async (t) => {
  const deluxe = albumNamed('Reeds', { album: 'Reeds (Deluxe Edition)', codec: 'flac', folder: 'Deluxe' });
  const here = house(t, [...REEDS, ...deluxe]);
  await here.mark(here.albumOf(deluxe));
  here.put(deluxe.map(deleted));
  t.ok(here.library.song(deluxe[0]!.song), 'its songs still play');
  t.notOk(here.isMarked(here.albumOf(REEDS)));
});

t.test('a podcast keeps its marks when the marked episodes are gone, and when it is then renamed', async (t) => {
  const episodes = (name: string) =>
    albumNamed(name, { album: 'Owls', genre: ['Podcast'], folder: 'Owls', year: name === 'Early' ? 2020 : 2024 });
  const later = episodes('Late').map((one, i) => ({ ...one, tags: { ...one.tags, track: 5 + i } }));
  const here = house(t, episodes('Early'));
  await here.mark(here.albumOf(episodes('Early')));
  here.put([...later, ...episodes('Early').map(deleted)]);
  t.ok(here.isMarked(here.albumOf(later)));
  here.put(retagged(later, { album: 'Night Owls' }));
  t.ok(here.isMarked(here.albumOf(later)));
});

for (const newName of ['Rushes', 'Tides'])
  t.test(`an album that is renamed to ${newName} keeps its marks when another takes its name`, async (t) => {
    const here = house(t, [...REEDS, ...TIDES]);
    const { stars, ratings } = here.people;
    await here.mark(here.albumOf(REEDS));
    const likedAt = stars.at(profile, here.albumOf(REEDS).id);
    const backup = await here.backup();
    here.put([...retagged(REEDS, { album: newName }), ...retagged(TIDES, { album: 'Reeds' })]);
    const reeds = here.albumOf(REEDS);
    const tides = here.albumOf(TIDES);
    t.ok(here.isMarked(reeds));
    t.notOk(here.isMarked(tides));

    await here.restore(backup);
    t.notOk(here.isMarked(tides), 'an earlier backup agrees');

    await stars.unstar(ANNA, [tides]);
    await here.after(ratings.rate(ANNA, tides, 2));
    t.equal(stars.at(profile, reeds.id), likedAt, 'unliking the other leaves its like');
    t.same([ratings.ratingOf(profile, reeds.id), ratings.ratingOf(profile, tides.id)], [4, 2]);
  });

t.test('two albums that have swapped names keep their ratings, and lose them separately', async (t) => {
  const here = house(t, [...REEDS, ...TIDES]);
  const { ratings } = here.people;
  const rated = () => [REEDS, TIDES].map((files) => ratings.ratingOf(profile, here.albumOf(files).id));
  await ratings.rate(ANNA, here.albumOf(REEDS), 5);
  await here.after(ratings.rate(ANNA, here.albumOf(TIDES), 1));
  here.put([...retagged(REEDS, { album: 'Tides' }), ...retagged(TIDES, { album: 'Reeds' })]);
  t.same(rated(), [5, 1]);
  await here.after(ratings.rate(ANNA, here.albumOf(TIDES), null));
  t.same(rated(), [5, undefined]);
});

t.test('a renamed artist keeps their marks when another takes their name, and on another computer', async (t) => {
  const here = house(t, [...REEDS, ...KITES]);
  const by = (artist: string) => ({ artist, albumArtist: artist });
  await here.mark(here.artistOf(REEDS));
  here.put([...retagged(REEDS, by('Bo Lind')), ...retagged(KITES, by('Ida Marsh'))]);
  t.ok(here.isMarked(here.artistOf(REEDS)));
  t.notOk(here.isMarked(here.artistOf(KITES)));

  here.put(albumNamed('Reeds', { artist: 'Ida Wren' }));
  t.ok(here.isMarked(here.artistOf(REEDS)), 'these files know no former names');
});

t.test('an artist keeps their marks when the marked songs are deleted, or drop them as a guest', async (t) => {
  const duets = albumNamed('Duets', { artist: 'Bo Lind', artists: ['Bo Lind', 'Ida Marsh'] });
  for (const [before, after] of [
    [REEDS, REEDS.map(deleted)],
    [duets, albumNamed('Duets', { artist: 'Bo Lind' })],
  ] as const) {
    const here = house(t, [...before, ...KITES]);
    const { id, name } = here.track(before[0]!.song).artists.at(-1)!.of;
    await here.mark({ what: 'artist', id, name });
    here.put([...TIDES, ...after]);
    t.ok(here.isMarked(here.artistOf(TIDES)));
    t.notOk(here.isMarked(here.artistOf(KITES)));
  }
});

t.test("one of an artist's scattered songs passes no marks to another artist", async (t) => {
  const here = house(t, [...KITES, ...REEDS]);
  await here.mark(here.artistOf(REEDS));
  for (const [i, artist] of ['Bo Lind', 'Kit Vale', 'Uma Roy', 'Lev Ash'].entries())
    here.put(retagged(REEDS.slice(i, i + 1), { artist, albumArtist: artist }));
  // These were misfiled under the marked artist for a while, which makes Bo the heir of that id.
  here.put(retagged(retagged(KITES, { artist: 'Ida Marsh' }), { artist: 'Bo Lind' }));
  t.notOk(here.isMarked(here.artistOf(KITES)));
});

t.test("a mark that makes way for another doesn't take in the songs that have joined it", async (t) => {
  const here = house(t, [...REEDS, ...TIDES, ...KITES]);
  await here.mark(here.artistOf(REEDS));
  here.put(retagged([...REEDS, ...TIDES], { artist: 'Bo Lind', albumArtist: 'Bo Lind' }));
  here.put(albumNamed('Other'));
  await here.mark(here.artistOf(albumNamed('Other')));

  here.put(retagged([...REEDS, ...TIDES], { artist: 'Uma Roy', albumArtist: 'Uma Roy' }));
  t.ok(here.isMarked(here.artistOf(REEDS)));
  t.notOk(here.isMarked(here.artistOf(KITES)));
});

t.test('a renamed artist keeps their marks when an album that was split off is ripped again', async (t) => {
  const here = house(t, REEDS);
  await here.mark(here.artistOf(REEDS));
  const renamed = retagged(REEDS, { artist: 'Ida Wren', albumArtist: 'Ida Wren' });
  here.put([...renamed, ...TIDES]);
  const splits = REEDS.map(({ song }) => [song, splitAs('Mono')] as const);
  await here.after(here.people.corrections.group(ANNA, 'edition', splits));

  const flacs = albumNamed('Reeds', { artist: 'Ida Wren', codec: 'flac', folder: 'FLAC' });
  here.put([...renamed.map(deleted), ...flacs]);
  t.ok(here.isMarked(here.artistOf(flacs)));
  t.notOk(here.isMarked(here.artistOf(TIDES)));
});

t.test('both halves keep the marks of an album that has a namesake, although one of them keeps its id', async (t) => {
  const reeds = albumNamed('Reeds', { year: 2001 });
  const here = house(t, [...reeds, ...NAMESAKE]);
  await here.mark(here.albumOf(reeds));
  const splits = reeds.map(({ song }, i) => [song, splitAs(i < 2 ? '' : 'Live')] as const);
  await here.after(here.people.corrections.group(ANNA, 'edition', splits));

  t.not(here.albumOf(reeds).id, here.albumOf(reeds.slice(2)).id);
  t.ok(here.isMarked(here.albumOf(reeds)));
  t.ok(here.isMarked(here.albumOf(reeds.slice(2))));
  t.notOk(here.isMarked(here.albumOf(NAMESAKE)));
});

t.test("a half's new rating lasts when it gets the id of the whole album back", async (t) => {
  const here = house(t, REEDS);
  const { ratings } = here.people;
  const halves = [REEDS.slice(0, 2), REEDS.slice(2)] as const;
  await here.mark(here.albumOf(REEDS));
  here.put([...retagged(halves[0], { album: 'Dawn' }), ...retagged(halves[1], { album: 'Dusk' })]);
  await here.after(ratings.rate(ANNA, here.albumOf(halves[0]), 1));

  here.put(halves[0]);
  t.equal(ratings.ratingOf(profile, here.albumOf(halves[0]).id), 1);
  t.equal(ratings.ratingOf(profile, here.albumOf(halves[1]).id), 4);
});

t.test("a late like isn't overruled by the like of the album that had its name", async (t) => {
  const here = house(t, [...REEDS, ...TIDES]);
  await here.mark(here.albumOf(REEDS));
  here.put([...retagged(REEDS, { album: 'Rushes' }), ...retagged(TIDES, { album: 'Reeds' })]);
  await here.after(here.people.stars.star(ANNA, [here.albumOf(TIDES)], 1_000));
  t.equal(here.people.stars.albumsOf(profile).length, 2);
});

t.test('an album that was merged into a marked one by mistake inherits nothing later', async (t) => {
  const here = house(t, [...TIDES, ...REEDS]);
  await here.mark(here.albumOf(REEDS));
  await here.edit(TIDES, { album: 'Reeds', disc: 2 });
  await here.after(
    here.people.corrections.undo(
      ANNA,
      TIDES.map(({ song }) => song),
    ),
  );
  await here.edit(REEDS, { album: 'Rushes' });
  t.ok(here.isMarked(here.albumOf(REEDS)));
  t.notOk(here.isMarked(here.albumOf(TIDES)));
});

t.test('a backup tells apart the halves of an edit, although it restores the edit last', async (t) => {
  const halves = [REEDS.slice(0, 2), REEDS.slice(2)] as const;
  const here = house(t, REEDS);
  await here.edit(halves[0], { album: 'Dawn' });
  await here.edit(halves[1], { album: 'Dusk' });
  await here.mark(here.albumOf(halves[0]));

  const there = house(t, REEDS);
  await there.restore(await here.backup());
  t.same(
    halves.map((half) => there.isMarked(there.albumOf(half))),
    [true, false],
  );
  t.ok((await there.restore(await here.backup())).hadEverything);
});

t.test("a restore doesn't mark the songs that an edit has left behind", async (t) => {
  const files = [...REEDS, ...TIDES];
  const here = house(t, files);
  await here.edit(REEDS, { album: 'Dawn' });
  await here.edit(TIDES.slice(0, 3), { album: 'Dawn', disc: 2 });
  await here.mark(here.albumOf(REEDS));

  const there = house(t, files);
  await there.restore(await here.backup());
  t.ok(there.isMarked(there.albumOf(REEDS)));
  t.notOk(there.isMarked(there.albumOf(TIDES.slice(3))));
});

t.test('a restore finds the marked songs of an edit whose name other files still have', async (t) => {
  const files = [...REEDS, ...TIDES];
  const here = house(t, files);
  await here.edit(TIDES, { album: 'Dusk' });
  await here.edit(REEDS.slice(0, 1), { album: 'Tides' });
  await here.mark(here.albumOf(REEDS));

  const there = house(t, files);
  await there.restore(await here.backup());
  t.same(
    [REEDS, REEDS.slice(1), TIDES].map((some) => there.isMarked(there.albumOf(some))),
    [true, false, false],
  );
});

t.test('songs that 0.10 has copied from another id are ignored', async (t) => {
  const here = house(t, [...REEDS, ...TIDES]);
  const tides = here.albumOf(TIDES);
  const witnesses = witnessesOf(here.library, here.albumOf(REEDS).id);
  const value = MARK.encode(firstMark('star', { ...tides, witnesses }, 1));
  await here.after(here.says(HERE, MARK_KEYS.star.of({ profile, ...tides }), value));
  t.match(here.people.stars.albumsOf(profile), { length: 1, 0: { id: tides.id } });
});

t.test('a like or a library change resolves only the marks that it concerns, and writes no other', async (t) => {
  const albums = Array.from({ length: 20 }, (_, i) => albumNamed(`Album ${i}`));
  const here = house(t, [...albums.flat(), ...TIDES]);
  const { stars } = here.people;
  await here.after(stars.star(ANNA, albums.map(here.albumOf)));
  for (const [i, files] of albums.slice(10).entries()) here.put(retagged(files, { album: `Renamed ${i}` }));
  t.equal(stars.count(profile), 20);
  t.equal(here.written.length, 1);

  const lookUps = t.capture(here.library, 'entry', here.library.entry);
  here.put(KITES);
  await here.after(stars.star(ANNA, [here.albumOf(TIDES)]));
  t.equal(stars.count(profile), 21);
  t.ok(lookUps().length <= TIDES.length);
});

t.test('an index that follows random changes agrees with a new one', async (t) => {
  const random = seeded(t);
  for (let trial = 0; trial < trials(30); trial++) {
    const files = [...REEDS, ...TIDES, ...KITES, ...NAMESAKE];
    const library = libraryWith(files);
    const marks = new Map<string, MarkedThing>();
    const followed = new MarkIndex();

    for (let step = 0; step < 25; step++) {
      const { id, name } = oneOf(random, [...library.albums('name'), ...library.artists]) ?? { id: '', name: '' };
      const thing = { what: id.startsWith('al-') ? 'album' : 'artist', id, name } as const;
      const witnesses = random() < 0.7 ? witnessesOf(library, id) : undefined;
      if (id !== '' && step % 3 === 0) {
        marks.set(id, { ...thing, ...firstMark('star', { ...thing, witnesses }, step), lamport: step });
        followed.set(id, marks.get(id));
      }

      const start = 4 * Math.floor(random() * 4);
      const some = files.slice(start, start + oneOf(random, [1, 2, 4, 4]));
      const artist = oneOf(random, ['Ida Marsh', 'Bo Lind', 'Uma Roy']);
      const changed = oneOf(random, [
        retagged(some, { album: oneOf(random, ['Reeds', 'Tides', 'Rushes']) }),
        retagged(some, { artist, albumArtist: artist }),
        retagged(some, { year: 1990 + step }),
        some.map(deleted),
        some.map(({ goneAtMs: _, ...file }) => file),
      ]);
      files.splice(start, changed.length, ...changed);
      for (const file of changed) putFiles(library, file.song, [file]);

      const fresh = new MarkIndex();
      for (const [id, mark] of marks) fresh.set(id, mark);
      const [expected, seen] = [fresh, followed].map((index) =>
        JSON.stringify([...marks.keys()].map((id) => index.update(library).subjectsUnder(id))),
      );
      if (seen !== expected) return void t.equal(seen, expected, `trial ${trial}, step ${step}`);
    }
    t.pass(`trial ${trial}`);
  }
});
