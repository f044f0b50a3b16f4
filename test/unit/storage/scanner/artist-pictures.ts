// Artists get their pictures from folders and tags, and never from someone else's.
import { rm } from 'node:fs/promises';
import { basename } from 'node:path';
import t, { type Test } from 'tap';
import { artistPictureId } from '../../../../lib/music/sidecars.ts';
import { systemClock } from '../../../../lib/time.ts';
import { decodeFile, encodeFile } from '../../../../storage/stores/file-rows.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { type FixtureTags, flac, mp3 } from '../../../fixtures/audio.ts';
import { cueSheet } from '../../../fixtures/music/cue.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { libraryWith } from '../../../fixtures/parts/library.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';

let songs = 0;
const song = (artist: string, tags: FixtureTags = {}): Buffer =>
  flac({ seconds: 0.1, frequency: 300 + ++songs, tags: { title: `Song ${songs}`, artist, album: artist, ...tags } });
const embedded = (text: string, pictureType: number): FixtureTags => ({ cover: Buffer.from(text), pictureType });

/** @param contents a picture's contents are its label */
async function scanned(t: Test, contents: Readonly<Record<string, Buffer | string>>) {
  const { root, at, put } = await musicFolder(t, []);
  for (const [name, bytes] of Object.entries(contents)) await put(name, bytes);
  const files = new MemoryFileStore();
  const listener = { onFound() {}, onChanged() {}, onLost() {} };
  const scanner = new Scanner({ folders: [root], files, clock: systemClock, ...listener });
  t.teardown(() => scanner.close());
  await scanner.start();
  const records = () => [...files.files].map(([path, file]) => decodeFile(path, encodeFile(file)).file);
  /** The label of each artist's picture. */
  const pictures = (labels: readonly string[]): Record<string, string | undefined> => {
    const { artists } = libraryWith(records().flatMap(({ cue, description }) => cue?.tracks ?? description ?? []));
    const labelOf = (id: string) => labels.find((label) => artistPictureId(Buffer.from(label)) === id);
    return Object.fromEntries(artists.flatMap(({ name, picture }) => (picture ? [[name, labelOf(picture)]] : [])));
  };
  return { at, put, files, scanner, records, pictures };
}

t.test("a picture in the artist's folder, an album's folder or the tags goes to that artist", async (t) => {
  const expected = {
    Ada: 'outer',
    'The Bees': 'above discs',
    'AC/DC': 'discography',
    Cleo: 'album',
    Dan: 'box',
    Eve: 'flac',
    Fay: 'id3',
    Gus: 'on a compilation',
    Hal: 'loose',
  };
  const { pictures, records } = await scanned(t, {
    'Ada/artist.jpg': 'outer',
    'Ada/Ada/artist.jpg': 'inner',
    'Ada/Ada/1.flac': song('Ada', embedded('tags', 8)),
    'Ada/Ada/2.flac': song('Ada feat. Guest', { album: 'Ada' }),
    'Ada/Duets/1.flac': song('Host', { albumArtist: 'Ada' }),
    'Ada/Side project/1.flac': song('Other'),
    'Bees, The/ARTIST.PNG': 'above discs',
    'Bees, The/Live/Hive/CD1/1.flac': song('The Bees'),
    'AC_DC - Discography/Artist.webp': 'discography',
    'AC_DC - Discography/High/1.flac': song('AC/DC'),
    'Artist/artist.jpeg': 'album',
    'Artist/artist.flac': song('Cleo', { album: 'Artist' }),
    'Artist/2.flac': song('Cleo feat. Guest', { album: 'Artist' }),
    'Box/artist.gif': 'box',
    'Box/CD 1/1.flac': song('Dan'),
    'Box/CD 2/1.flac': song('Dan'),
    'eve.flac': song('Eve', embedded('flac', 7)),
    'fay.mp3': await mp3({ seconds: 0.2, tags: { title: 'F', artist: 'Fay', ...embedded('id3', 10) } }),
    'Hits/1.flac': song('Gus', { albumArtist: 'Various Artists', ...embedded('on a compilation', 8) }),
    'Hal/artist.gif': '',
    'Hal/artist.jpg': 'loose',
    'Hal/artist.png': 'second',
    'Hal/1.flac': song('Hal'),
  });
  t.strictSame(pictures(Object.values(expected)), expected);
  const covered = records().filter(({ description }) => description?.details.cover);
  t.strictSame(covered, [], 'and none of them becomes a cover');
});

t.test('compilations, shared folders and guests give a picture to no one', async (t) => {
  const { pictures } = await scanned(t, {
    'artist.jpg': 'music folder',
    'loose.flac': song('Ada'),
    'Album/1.flac': song('Ben'),
    'Rock/artist.jpg': 'genre',
    'Rock/loose.flac': song('Cleo'),
    'Rock/Dan/First/1.flac': song('Dan'),
    'Various Artists/artist.jpg': 'various',
    'Various Artists/Hits/artist.jpg': 'hits',
    'Various Artists/Hits/1.flac': song('Eve', { albumArtist: 'Various Artists' }),
    'Flagged/artist.jpg': 'flagged',
    'Flagged/1.flac': song('Fay', { comments: [['COMPILATION', '1']] }),
    'Mixed/artist.jpg': 'mixed',
    'Mixed/CD1/1.flac': song('Gus', { album: 'Mixed' }),
    'Mixed/CD2/1.flac': song('Hal', { album: 'Mixed' }),
    'Untagged/artist.jpg': 'untagged',
    'Untagged/Ivy - One.flac': flac({ seconds: 0.1, frequency: 200 }),
    'Untagged/Jon - Two.flac': flac({ seconds: 0.1, frequency: 201 }),
    'Visit/1.flac': song('Guest feat. Kit', { albumArtist: 'Kit', ...embedded('either', 8) }),
  });
  t.strictSame(pictures([]), {});
});

t.test("the tracks of a cue sheet have their performer's picture", async (t) => {
  const { pictures } = await scanned(t, {
    'Ada/artist.jpg': 'ada',
    'Ada/Rip/image.flac': flac({ seconds: 3 }),
    'Ada/Rip/image.cue': cueSheet('image.flac', ['Quay', 'Buoy'])
      .replace(/^(PERFORMER .*\s+)?/, 'PERFORMER "Ada"\n')
      .replace(/PERFORMER .*/g, 'PERFORMER "Ada"'),
  });
  t.strictSame(pictures(['ada']), { Ada: 'ada' });
});

t.test('adding, replacing and deleting a picture is noticed, and changes nothing else', async (t) => {
  const { at, put, files, scanner, records, pictures } = await scanned(t, {
    'Ada/First/CD1/ada.flac': song('Ada'),
    'Ben/First/ben.flac': song('Ben'),
  });
  const rest = () =>
    records().map(({ ctimeMs, description }) => [
      ctimeMs,
      { ...description, details: { ...description?.details, artistPicture: null } },
    ]);
  const before = rest();
  const shows = (expected: object) => eventually(async () => pictures(['old', 'newer']), expected);
  files.puts.length = 0;
  await put('Ada/artist.jpg', 'old');
  await shows({ Ada: 'old' });
  await put('Ada/artist.jpg', 'newer');
  await shows({ Ada: 'newer' });
  await scanner.scanAgain(files.files.get(at('Ada/First/CD1/ada.flac'))!);
  t.strictSame([pictures(['newer']), rest()], [{ Ada: 'newer' }, before]);
  await rm(at('Ada/artist.jpg'));
  await shows({});
  t.strictSame(new Set(files.puts.map((path) => basename(path))), new Set(['ada.flac']));
});
