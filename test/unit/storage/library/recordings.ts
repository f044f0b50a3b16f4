// Which files are one track, which tracks are one recording, and which albums are one album.
import t from 'tap';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import type { Correction } from '../../../../storage/library/correction.ts';
import { cueTrackId } from '../../../../storage/library/entries.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { splitDisc } from '../../../../lib/music/names.ts';
import { albumIdOf, artistIdOf } from '../../../../storage/library/names.ts';
import { albumFiles, deleted, file, type FileOptions, libraryWith, putFiles } from '../../../fixtures/parts/library.ts';

const mbid = (name: string): string => contentId<string>('musicbrainz', name);
const FLAC = { codec: 'flac' };

/** Each album as "name: title, title", sorted. */
const albumsOf = (library: Library): string[] =>
  library
    .albums('name')
    .map(({ name, songs }) => {
      const tracks = [...songs].sort((a, b) => a.place - b.place || a.title.localeCompare(b.title));
      return `${name}: ${tracks.map(({ title }) => title).join(', ')}`;
    })
    .sort();

function areOneRecording(a: FileOptions, b: FileOptions): boolean {
  const one = file('a', { title: 'Heron', ...a });
  const other = file('b', { title: 'Heron', ...FLAC, ...b });
  const { recordings } = libraryWith([one, other]);
  return recordings.idOf(one.song) === recordings.idOf(other.song);
}

t.test('these pairs of files are one recording', async (t) => {
  const pairs: Record<string, readonly [FileOptions, FileOptions]> = {
    'the same tags': [{}, {}],
    'other case, accents and punctuation': [
      { title: "Don't Wait", artist: 'Beyoncé' },
      { title: 'DONT WAIT', artist: 'Beyonce' },
    ],
    'a little more silence': [{}, { durationMs: 181_900 }],
    'the year of the remaster': [{ year: 1971 }, { year: 2015 }],
    'a guest written differently': [
      { artist: 'Ida feat. Kit', albumArtist: 'Ida' },
      { artist: 'Ida & Kit', albumArtist: 'Ida' },
    ],
    'disc 1 written or left out': [{ disc: 1 }, { album: 'Reeds (Disc 1 of 2)' }],
    'a track number on one only': [{ track: 0 }, {}],
    'no album': [
      { album: '', track: 0 },
      { album: '', track: 0 },
    ],
    'different album artists': [{ albumArtist: 'Various Artists' }, { albumArtist: 'DJ Olm' }],
    'a MusicBrainz id on one only': [{ recording: mbid('a') }, {}],
    'one MusicBrainz id, on different albums': [
      { recording: mbid('a') },
      { recording: mbid('a'), album: 'Hits', title: 'Heron (2011)', durationMs: 186_000 },
    ],
    'a remastered edition': [{}, { album: 'Reeds (2011 Remaster)' }],
    'a deluxe edition': [{ album: "Reeds [Collector's Edition]" }, { album: 'Reeds - Deluxe' }],
    'tags taken from the path': [{ guessed: ['title', 'artist', 'album'] }, {}],
  };
  for (const [name, [a, b]] of Object.entries(pairs)) t.ok(areOneRecording(a, b), name);
});

t.test('these pairs stay apart', async (t) => {
  const untagged = { title: 'Track 01', artist: '', album: '' };
  const pairs: Record<string, readonly [FileOptions, FileOptions]> = {
    'a live version': [{}, { title: 'Heron (Live)' }],
    'a remix': [{}, { title: 'Heron - Olm Remix' }],
    'an acoustic edition': [{}, { album: 'Reeds (Acoustic Edition)' }],
    'a mono remaster': [{}, { album: 'Reeds (Mono Remaster)' }],
    'a concert album': [{}, { album: 'Reeds Live' }],
    'a cover version on the same compilation': [{ albumArtist: 'VA' }, { albumArtist: 'VA', artist: 'Olaf' }],
    'another length': [{}, { durationMs: 182_500 }],
    'another length, without numbers': [{ track: 0 }, { track: 0, durationMs: 181_500 }],
    'unknown lengths': [{ durationMs: 0 }, { durationMs: 0 }],
    'two movements with one name': [{ track: 1 }, { track: 3 }],
    'the same number on another disc': [{ disc: 1 }, { disc: 2 }],
    'untagged rips': [untagged, untagged],
    "a ripper's placeholders": [{ title: 'Pista 1' }, { title: 'Pista 1' }],
    'numbered file names': [
      { title: '01', guessed: ['title'] },
      { title: '01', guessed: ['title'] },
    ],
    'file names without an artist': [
      { artist: '', guessed: ['title'] },
      { artist: '', guessed: ['title'] },
    ],
    'different MusicBrainz ids': [{ recording: mbid('a') }, { recording: mbid('b') }],
    'different MusicBrainz ids, on two editions': [
      { recording: mbid('a') },
      { recording: mbid('b'), album: 'Reeds (2011 Remaster)' },
    ],
    'one id pasted onto two tracks': [{ recording: mbid('a') }, { recording: mbid('a'), title: 'Punt', track: 2 }],
    'one id, but minutes apart': [{ recording: mbid('a') }, { recording: mbid('a'), durationMs: 400_000 }],
  };
  for (const [name, [a, b]] of Object.entries(pairs)) t.notOk(areOneRecording(a, b), name);
});

t.test('a file that matches two tracks joins neither', async (t) => {
  const movements = [file('a', { title: 'Allegro', track: 1 }), file('b', { title: 'Allegro', track: 3 })];
  t.equal(libraryWith([...movements, file('c', { title: 'Allegro', track: 0 })]).size, 3);
  const identified = ['a', 'b'].map((name) => file(name, { title: 'Heron', recording: mbid(name) }));
  t.equal(libraryWith([...identified, file('c', { title: 'Heron' })]).size, 3);
  const drifting = [0, 1_500, 3_000].map((ms) =>
    file(`${ms}`, { title: 'Heron', durationMs: 180_000 + ms, folder: `${ms}` }),
  );
  t.equal(libraryWith(drifting).size, 2, 'and lengths do not drift from file to file');
});

t.test('a track is listed once, as its best encoding', async (t) => {
  const encodings = [
    { codec: 'flac', bitsPerSample: 24 },
    { codec: 'flac' },
    { codec: 'wav', bitrate: 1_411_000 },
    { codec: 'opus', bitrate: 160_000 },
    { codec: 'mp3', bitrate: 192_000 },
    { codec: 'dsd', suffix: 'dsf', bitrate: 5_644_800 },
  ].map((encoding, i) => file(`${i}`, { title: 'Clay', ...encoding }));
  const ids = encodings.map(({ song }) => song);
  const library = libraryWith(encodings.toReversed());
  t.same(library.index.search('clay', { limit: 9 }), [ids[0]]);
  t.same(library.recordings.encodingsOf(ids[0]!), ids);
  t.same(library.recordings.versionsOf(ids[0]!), ids.slice(1));
  t.equal(library.recordings.encodingsOf(ids[4]!)[0], ids[4], 'the id of an encoding prefers that encoding');
  t.equal(library.song(ids[4]!)?.album?.of.name, 'Reeds');
});

t.test('an album shows the cover and year of a worse encoding when the best has none', async (t) => {
  const cover = { id: contentId<string>('cover'), place: 'tags' } as const;
  const library = libraryWith([file('a', { title: 'Clay', ...FLAC }), file('b', { title: 'Clay', year: 2010, cover })]);
  t.has(library.albums('name')[0]?.facts, { year: 2010, cover: cover.id });
});

t.test('the same audio on several albums', async (t) => {
  const original = albumFiles(['String', 'Gust'], { album: 'Updraft', year: 2001, audio: 'same' });
  const deluxe = albumFiles(['String', 'Gust', 'Reel'], { album: 'Updraft (Deluxe)', year: 2002, audio: 'same' });
  const best = albumFiles(['Gust', 'String'], { album: 'Best', year: 2009, audio: 'same' });
  const library = libraryWith([...best, ...deluxe, ...original]);
  const { recordings } = library;
  const string = original[0]!.song;
  t.same(albumsOf(library), ['Best: Gust, String', 'Updraft (Deluxe): String, Gust, Reel', 'Updraft: String, Gust']);
  t.equal(library.song(string)?.album?.text, 'Updraft', 'the original album keeps the id of the audio');
  const tracks = recordings.tracksOf(string);
  t.equal(new Set(tracks).size, 3, 'each album has its own id, as music apps need');
  for (const id of tracks) {
    t.same([recordings.idOf(id), recordings.idToStore(id), recordings.trackOf(id)], [string, string, id]);
    t.same(recordings.encodingsOf(id), [id]);
  }
  t.same(
    tracks.map((id) => library.idStartingWith(id.slice(0, 8))),
    tracks,
    'short ids tell the albums apart',
  );
  putFiles(library, string, [original[0]!]);
  t.same(
    tracks.map((id) => library.song(id)?.id),
    [string, string, string],
    'the ids outlive their albums',
  );
  t.equal(library.song(`00000000${string.slice(8)}` as SongId), undefined, 'but a mistyped id finds nothing');
});

t.test('copies without an album of their own add no track, while a reprise does', async (t) => {
  const tagged = file('a', { title: 'Lantern' });
  const copies = [{ album: '' }, { album: 'attic', guessed: ['album'] }, { track: 7, folder: 'elsewhere' }] as const;
  for (const copy of copies) t.equal(libraryWith([tagged, file('a', { title: 'Lantern', ...copy })]).size, 1);
  t.same(albumsOf(libraryWith([tagged, file('a', { title: 'Reprise', track: 12 })])), ['Reeds: Lantern, Reprise']);
});

t.test('a replacement answers to the ids of deleted files', async (t) => {
  const mp3 = file('mp3', { title: 'Heron' });
  const flac = file('flac', { title: 'Heron', ...FLAC });
  const concert = file('concert', { title: 'Heron', album: 'In Concert' });
  const library = libraryWith([deleted(mp3), concert]);
  const { recordings } = library;
  t.same(albumsOf(library), ['In Concert: Heron']);
  t.equal(library.song(mp3.song), undefined);
  t.has(recordings.missing(mp3.song), { title: 'Heron', artist: 'Ida Marsh', album: 'Reeds' });
  putFiles(library, flac.song, [flac]);
  t.same([recordings.idOf(mp3.song), recordings.trackOf(mp3.song)], [flac.song, flac.song]);
  t.same(recordings.storedIds(flac.song), [flac.song, mp3.song]);
  t.same(recordings.encodingsOf(mp3.song), [flac.song]);
  t.equal(recordings.missing(mp3.song), undefined);
  t.same(recordings.storedIds(concert.song), [concert.song]);
});

t.test('a recorded successor counts when the tags no longer match, unless a better match exists', async (t) => {
  const [first, second, third] = ['A', 'B', 'C'].map((album) => file(album, { title: 'Heron', album })) as [
    any,
    any,
    any,
  ];
  const chain = [{ ...deleted(first), successor: second.song }, { ...deleted(second), successor: third.song }, third];
  const { recordings } = libraryWith(chain);
  t.equal(recordings.trackOf(first.song), third.song);
  t.same(new Set(recordings.storedIds(third.song)), new Set(chain.map(({ song }) => song)));
  const match = file('match', { title: 'Heron', album: 'A' });
  const better = libraryWith([...chain, match]).recordings;
  t.equal(better.idOf(first.song), match.song);
  t.same(better.storedIds(third.song), [third.song, second.song]);
});

t.test('an upgraded album stays linked to a compilation that has its old audio', async (t) => {
  const mp3 = file('mp3', { title: 'Heron' });
  const flac = file('flac', { title: 'Heron', ...FLAC });
  const { recordings } = libraryWith([deleted(mp3), file('mp3', { title: 'Heron', album: 'Hits' }), flac]);
  t.equal(recordings.idOf(mp3.song), flac.song);
});

t.test('corrections pass to other encodings, whenever these arrive', async (t) => {
  const mp3 = file('mp3', { title: 'Sluce' });
  const flac = file('flac', { title: 'Sluce', ...FLAC });
  const of = ({ ids }: { ids: readonly SongId[] }): Correction | undefined =>
    ids.includes(mp3.song) ? { title: 'Sluice', album: 'Rushes' } : undefined;
  for (const files of [
    [mp3, flac],
    [flac, mp3],
    [flac, deleted(mp3)],
  ])
    t.same(albumsOf(libraryWith(files, { of })), ['Rushes: Sluice']);
  const rip = file('mp3', { title: 'Track 03', guessed: ['title'] });
  const tagged = file('flac', { title: 'Sluice', album: 'Rushes', ...FLAC });
  t.same(albumsOf(libraryWith([rip, tagged], { of })), ['Rushes: Sluice'], 'corrected tags count for matching');
});

t.test('the tracks of a cue sheet replace their image, and split files replace them', async (t) => {
  const image = file('image', { title: 'Image', artist: 'Rips', album: 'Folder', durationMs: 360_000, ...FLAC });
  const split = albumFiles(['Heron', 'Punt'], FLAC);
  const tracks = split.map(({ tags, durationMs }, i) => ({
    ...image,
    tags,
    durationMs,
    excerpt: { index: i + 1, startFrames: 13_500 * i, endFrames: i === 0 ? 13_500 : null },
  }));
  const library = libraryWith([image, ...tracks]);
  const heron = cueTrackId(image.song, 1);
  const punt = cueTrackId(image.song, 2);
  t.same(albumsOf(library), ['Reeds: Heron, Punt']);
  t.same(
    [heron, punt, image.song].map((id) => library.recordings.idOf(id)),
    [heron, punt, image.song],
  );
  t.equal(library.song(image.song)?.title, 'Image', 'the id of the image still resolves');
  t.equal(library.album(albumIdOf('Rips', 'Folder'))?.name, 'Reeds', 'as do those of its album');
  t.equal(library.artist(artistIdOf('Rips'))?.name, 'Ida Marsh', 'and artist');
  putFiles(library, image.song, [image, ...tracks].map(deleted));
  for (const each of split) putFiles(library, each.song, [each]);
  t.same(
    [heron, punt].map((id) => library.recordings.idOf(id)),
    split.map(({ song }) => song),
  );
});

t.test('albums with the same artist and name', async (t) => {
  const early = ['Curtain', 'Aisle', 'Bow'];
  const late = ['Curtain', 'Balcony', 'Exit'];
  const two = ['Reeds: Curtain, Aisle, Bow', 'Reeds: Curtain, Balcony, Exit'];
  const differences: Record<string, readonly [FileOptions, FileOptions]> = {
    years: [{ year: 1979 }, { year: 1999 }],
    'MusicBrainz ids': [{ release: mbid('a') }, { release: mbid('b') }],
    folders: [{ folder: 'a' }, { folder: 'b' }],
  };
  for (const [name, [a, b]] of Object.entries(differences)) {
    const first = albumFiles(early, { ...a, audio: 'a' });
    const second = albumFiles(late, { ...b, audio: 'b' });
    const library = libraryWith([...first, ...second]);
    t.same(albumsOf(library), two, `are told apart by ${name}`);
    t.not(library.recordings.idOf(first[0]!.song), library.recordings.idOf(second[0]!.song), 'with their songs');
    t.ok(library.album(albumIdOf('Ida Marsh', 'Reeds')), 'and the id that they shared resolves');
  }
  const sameSetList = [...albumFiles(early, { year: 1995 }), ...albumFiles(early, { year: 2005, durationMs: 188_000 })];
  t.same(albumsOf(libraryWith(sameSetList)), [two[0], two[0]], 'and by the lengths of their songs');
  const library = libraryWith([...albumFiles(early, { year: 1979 }), ...albumFiles(late, { year: 1999, audio: 'b' })]);
  const id = library.albums('year')[0]!.id;
  for (const each of albumFiles(early, { year: 1979 })) putFiles(library, each.song, [deleted(each)]);
  t.same([library.album(id)?.facts.year, library.counts.albums], [1999, 1], 'an id outlives the namesake');
  t.ok(library.formerIds(albumIdOf('Ida Marsh', 'Reeds')).includes(id), 'and so do its likes');
});

t.test('these stay one album', async (t) => {
  const titles = ['Early', 'Middle', 'Late', 'Last'];
  const each = (optionsOf: (i: number) => FileOptions) =>
    titles.map((title, i) => file(title, { title, track: i + 1, ...optionsOf(i) }));
  const albums = {
    'songs from different years': each((i) => ({ year: 1970 + 10 * i })),
    'halves in two folders': each((i) => ({ folder: i < 2 ? 'here' : 'there' })),
    'two pressings': each((i) => ({ release: mbid(`${i % 2}`), releaseGroup: mbid('group'), year: 1990 + (i % 2) })),
    'an original and its remaster': [
      ...albumFiles(titles, { year: 1971 }),
      ...albumFiles(titles, { year: 2015, ...FLAC }),
    ],
  };
  for (const [name, files] of Object.entries(albums))
    t.same(albumsOf(libraryWith(files)), [`Reeds: ${titles.join(', ')}`], name);
});

t.test('discs in album names make one album, which answers to the ids of its discs', async (t) => {
  for (const name of ['Sea (Disc # of 2)', 'Sea (disc #: Night)', 'Sea [CD#/2]', 'Sea - Disc # of 2']) {
    const names = ['1', '2'].map((disc) => name.replace('#', disc));
    const library = libraryWith(names.flatMap((album, i) => albumFiles([`${i}a`, `${i}b`], { album })));
    t.same(albumsOf(library), ['Sea: 0a, 0b, 1a, 1b'], name);
    t.same(
      names.map((album) => library.album(albumIdOf('Ida Marsh', album))?.name),
      ['Sea', 'Sea'],
    );
  }
  for (const album of ['Mix (Disco 2000: The Hits)', 'Compact Disc 2: The Sequel', '(Disc 1 of 2)'])
    t.equal(splitDisc(album).album, album);
});

t.test('sort names order artists and their albums, whichever album has the tag', async (t) => {
  const sorted = (artist: string, sort: string, album = artist) =>
    file(album, { artist, album, sort: { title: '', album: '', albumArtist: '', artist: sort } });
  const library = libraryWith([sorted('Zora Abel', ''), sorted('La Quenne', 'La Quenne'), sorted('森', 'Mori')]);
  const order = (): string[] => library.albums('artist').map(({ facts }) => facts.artist);
  t.same(order(), ['La Quenne', '森', 'Zora Abel']);
  const later = sorted('Zora Abel', 'Abel, Zora', 'Later');
  putFiles(library, later.song, [later]);
  t.same(order(), ['Zora Abel', 'Zora Abel', 'La Quenne', '森']);
  t.same(
    library.artists.map(({ sortName }) => sortName),
    ['Abel, Zora', 'La Quenne', 'Mori'],
  );
});

t.test('search finds composers, conductors, works, genres and years, after titles', async (t) => {
  const credits = { composers: ['Anton Weidlich'], works: ['Sinfonia Tragica'], genre: ['Jazz'], year: 1987 };
  const contributors = [{ role: 'conductor', name: 'Marta Quiroga' }];
  const library = libraryWith([
    file('a', { title: 'Allegro', ...credits, contributors }),
    file('b', { title: 'Jazz', track: 2 }),
  ]);
  const found = (words: string) => library.index.search(words, { limit: 9 }).map((id) => library.song(id)?.title);
  for (const words of ['weidlich', 'quiroga', 'tragica allegro', '1987', 'marsh jazz 1987'])
    t.same(found(words), ['Allegro'], words);
  t.same(found('jazz'), ['Jazz', 'Allegro']);
});
