// Music as people really have it, shared by one peer and seen as a listener sees it. What each part of the scanner does with more of
// the kind is tested in files of their own.
import { mkdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { Peer } from '../../../peer/peer.ts';
import { flac, id3v1, inMidStream, mp3, opus } from '../../fixtures/audio.ts';
import { frame, latin1, tag, unsynchronise, utf16 } from '../../fixtures/music/id3v2-frames.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

/** A sound that no other call makes, behind these tags. */
let sounds = 0;
const song = async (...tags: readonly Buffer[]): Promise<Buffer> =>
  Buffer.concat([...tags, await mp3({ seconds: 0.2, frequency: 200 + 10 * (sounds += 1) })]);

const tagged = (title: string, artist: string, ...more: readonly Buffer[]): Buffer =>
  tag(3, [frame(3, 'TIT2', utf16(title)), frame(3, 'TPE1', utf16(artist)), ...more]);

/** A peer that has read these files. Names are paths below its music folder. */
async function sharing(
  t: Test,
  files: Readonly<Record<string, Buffer>>,
): Promise<{ readonly peer: Peer; readonly music: string }> {
  const place = await home(t);
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(place.music, name)), { recursive: true });
    writeFileSync(join(place.music, name), bytes);
  }
  const peer = await settledPeer(t, place);
  return { peer, music: place.music };
}

const shown = (songs: readonly SongJson[]): readonly (readonly string[])[] =>
  songs.map(({ title, artist, album }) => [title, artist, album]);
const found = async (peer: Peer, words: string): Promise<string[]> =>
  (await peer.core.songs.search(words, { limit: 100, offset: 0 })).songs.map(({ title }) => title);

t.test('tags in old code pages that claim to be Latin-1 are read as what they are, and Latin-1 stays', async (t) => {
  const old = (title: Buffer, artist: Buffer): Buffer =>
    tag(3, [
      frame(3, 'TIT2', Buffer.concat([Buffer.of(0), title])),
      frame(3, 'TPE1', Buffer.concat([Buffer.of(0), artist])),
    ]);
  const { peer } = await sharing(t, {
    // 雨后的城市, 陈小北 in GBK; Город после дождя, Вера in windows-1251
    'gbk.mp3': await song(old(Buffer.from('d3eabaf3b5c4b3c7cad0', 'hex'), Buffer.from('b3c2d0a1b1b1', 'hex'))),
    'cp1251.mp3': await song(
      old(Buffer.from('c3eef0eee420efeef1ebe520e4eee6e4ff', 'hex'), Buffer.from('c2e5f0e0', 'hex')),
    ),
    'latin1.mp3': await song(old(Buffer.from('Süße Träume', 'latin1'), Buffer.from('Jörg Müller', 'latin1'))),
    'id3v1.mp3': Buffer.concat([await song(), id3v1({ title: 'Görli', artist: 'Zoë' })]),
    // Тёплый вечер, Анна Ветрова
    'id3v1-cp1251.mp3': Buffer.concat([await song(), id3v1({ title: 'Ò¸ïëûé âå÷åð', artist: 'Àííà Âåòðîâà' })]),
  });
  t.strictSame(
    new Set(shown(await songsOf(peer)).map(([title, artist]) => `${title}, ${artist}`)),
    new Set([
      '雨后的城市, 陈小北',
      'Город после дождя, Вера',
      'Süße Träume, Jörg Müller',
      'Görli, Zoë',
      'Тёплый вечер, Анна Ветрова',
    ]),
  );
  const { artists } = await (await peer.core.session()).library.artists('', { limit: 9, offset: 0 });
  t.strictSame(
    new Set(artists.map(({ name }) => name)),
    new Set(['陈小北', 'Вера', 'Jörg Müller', 'Zoë', 'Анна Ветрова']),
  );
});

t.test('files without tags are shown and found by the names of their folders', async (t) => {
  const { peer } = await sharing(t, {
    'Nora Feld/Blue Hour (2011)/Track 03.mp3': await song(),
    'Ivo Stern/First Boats/Track 03.mp3': await song(),
    'Ivo Stern - Paper Boats.mp3': await song(),
  });
  t.strictSame(
    new Set(shown(await songsOf(peer)).map(String)),
    new Set(['Track 03,Nora Feld,Blue Hour', 'Track 03,Ivo Stern,First Boats', 'Paper Boats,Ivo Stern,']),
  );
  t.equal((await found(peer, 'ivo stern')).length, 2);
});

t.test('a flat folder of untagged songs is one thing, and a number in a title is found', async (t) => {
  const { peer } = await sharing(t, {
    'Party/21 Guns.mp3': await song(),
    'Party/Nora Feld - Harbour.mp3': await song(),
    'Party/Ivo Stern - Boats.mp3': await song(),
  });
  t.strictSame(new Set((await songsOf(peer)).map(({ album }) => album)), new Set(['Party']));
  t.strictSame(await found(peer, '21 guns'), ['21 Guns']);
});

t.test('a compilation without an album artist is one album, in the order of its tracks', async (t) => {
  const track = (artist: string, number: number): Promise<Buffer> =>
    song(
      tagged(
        `Party ${number}`,
        artist,
        frame(3, 'TALB', latin1('Party')),
        frame(3, 'TRCK', latin1(String(number))),
        frame(3, 'TCMP', latin1('1')),
      ),
    );
  const { peer } = await sharing(t, {
    'a.mp3': await track('Zed', 1),
    'b.mp3': await track('Ann', 2),
    'c.mp3': await track('Mo', 3),
    'd.mp3': await song(tagged('Between', 'Max', frame(3, 'TALB', latin1('Solo')))),
  });
  const titles = await found(peer, '');
  t.strictSame(
    titles.filter((title) => title !== 'Between'),
    ['Party 1', 'Party 2', 'Party 3'],
  );
  t.not(titles[1], 'Between');
  t.not(titles[2], 'Between');
  t.equal((await peer.core.status()).catalog.albums, 2);
});

t.test('what a NAS or Windows keeps in a music folder is no music', async (t) => {
  const thrownAway = await song(tagged('Thrown away', 'Binny'));
  const { peer } = await sharing(t, {
    '#1 Hits/a.mp3': await song(tagged('Number One', 'Binny')),
    ...Object.fromEntries(
      ['#recycle', '@eaDir/a.mp3', '$RECYCLE.BIN/S-1-5-21', 'System Volume Information', 'lost+found'].map((folder) => [
        `${folder}/old.mp3`,
        thrownAway,
      ]),
    ),
  });
  t.strictSame(await found(peer, ''), ['Number One']);
});

t.test('of several titles in one file the first counts', async (t) => {
  const two = Buffer.concat([
    utf16('First Name'),
    Buffer.alloc(2),
    Buffer.from([0xff, 0xfe]),
    Buffer.from('Second Name', 'utf16le'),
  ]);
  const { peer } = await sharing(t, {
    'one.mp3': await song(tag(3, [frame(3, 'TIT2', two), frame(3, 'TPE1', latin1('Twice'))])),
    'two.mp3': await song(
      tagged('New Title', 'Thrice'),
      tag(4, [
        frame(4, 'TIT2', latin1('Old Title')),
        frame(4, 'TPE1', latin1('Once')),
        frame(4, 'TALB', latin1('Gone')),
      ]),
    ),
  });
  t.strictSame(new Set(shown(await songsOf(peer)).map(String)), new Set(['First Name,Twice,', 'New Title,Thrice,']));
});

t.test('of two copies of one sound the one with tags is shown, whichever was found first', async (t) => {
  const files: Record<string, Buffer> = {};
  for (let i = 1; i <= 8; i++) {
    const sound = await song();
    files[`hall/0${i}.mp3`] = Buffer.concat([tagged(`Lantern Street ${i}`, 'Nora Feld'), sound]);
    files[`attic/Track 0${i}.mp3`] = sound;
  }
  const { peer } = await sharing(t, files);
  t.strictSame(
    await found(peer, 'lantern'),
    Array.from({ length: 8 }, (_, i) => `Lantern Street ${i + 1}`),
  );
  t.equal((await peer.core.status()).catalog.songs, 8);
});

t.test('equal files in two folders are one song, shown by the better names as long as that one is there', async (t) => {
  const sound = await song();
  const { peer, music } = await sharing(t, { 'Nora Feld/Blue Hour/03 - Lantern Street.mp3': sound, 'x.mp3': sound });
  t.strictSame(shown(await songsOf(peer)), [['Lantern Street', 'Nora Feld', 'Blue Hour']]);
  rmSync(join(music, 'Nora Feld'), { recursive: true });
  await until(
    'the other one is shown',
    () => found(peer, ''),
    ([title]) => title === 'x',
  );
});

t.test('a code page that a person names settles what cannot be told, and is remembered', async (t) => {
  const place = await home(t);
  mkdirSync(place.music, { recursive: true });
  // Ян in windows-1251
  writeFileSync(
    join(place.music, 'a.mp3'),
    await song(tag(3, [frame(3, 'TIT2', Buffer.from('00dfed', 'hex')), frame(3, 'TPE1', latin1('Somebody'))])),
  );
  for (const [tagEncoding, title] of [
    [undefined, 'ίν'],
    ['windows-1251', 'Ян'],
    [undefined, 'Ян'],
    ['auto', 'ίν'],
  ] as const) {
    const peer = await settledPeer(t, place, { tagEncoding });
    await until(
      `${tagEncoding ?? 'nothing said'}: it is ${title}`,
      () => found(peer, 'somebody'),
      ([shown]) => shown === title,
    );
    await peer.stop();
  }
});

t.test('"and" finds "&", and the other way round', async (t) => {
  const { peer } = await sharing(t, {
    'a.mp3': await song(tagged('Kettle Song', 'Rock & Rye')),
    'b.mp3': await song(tagged('Harbour Song', 'Salt and Silver')),
  });
  for (const [words, title] of [
    ['rock and rye', 'Kettle Song'],
    ['rock & rye', 'Kettle Song'],
    ['salt and silver', 'Harbour Song'],
    ['salt & silver', 'Harbour Song'],
  ] as const)
    t.strictSame(await found(peer, words), [title], words);
});

t.test('another title is shown although the tag editor put the time of the file back', async (t) => {
  const sound = await song();
  const { peer, music } = await sharing(t, {});
  const write = (title: string): void => {
    writeFileSync(join(music, 'a.mp3'), Buffer.concat([tagged(title, 'Tagger'), sound]));
    utimesSync(join(music, 'a.mp3'), 1_600_000_000, 1_600_000_000);
  };
  write('Wrong Title');
  await until(
    'it is found',
    () => found(peer, ''),
    ([title]) => title === 'Wrong Title',
  );
  write('Right Title');
  await until(
    'it is read again',
    () => found(peer, ''),
    ([title]) => title === 'Right Title',
  );
});

t.test(
  'names that are no UTF-8 are shared, and play',
  { skip: process.platform !== 'linux' && 'only Linux has such names' },
  async (t) => {
    const { peer, music } = await sharing(t, {});
    const bytes = await song(tagged('Old File Name', 'Names'));
    writeFileSync(Buffer.concat([Buffer.from(`${music}/`), Buffer.from('Lumière.mp3', 'latin1')]), bytes);
    const { value } = await until(
      'it is found',
      () => songsOf(peer),
      ({ length }) => length === 1,
    );
    const source = await peer.core.audio(value[0]!.id as never, { original: true });
    t.equal(source?.bytes, bytes.byteLength);
    t.strictSame((await peer.core.status()).catalog.problems, 0);
  },
);

t.test(
  'tags with unsynchronisation or an extended header are read, and recordings of radio have their own length',
  async (t) => {
    const unsynchronised = (version: 2 | 3): Buffer => {
      const [id, name] = version === 2 ? ['TT2', 'TP1'] : ['TIT2', 'TPE1'];
      return tag(
        version,
        [
          unsynchronise(
            Buffer.concat([frame(version, id!, utf16(`Unsync ${version}`)), frame(version, name!, utf16('ÿþ'))]),
          ),
        ],
        0x80,
      );
    };
    const extended = tag(4, [Buffer.from([0, 0, 0, 6, 1, 0]), frame(4, 'TIT2', latin1('Extended'))], 0x40);
    const { peer } = await sharing(t, {
      'v2.mp3': await song(unsynchronised(2)),
      'v3.mp3': await song(unsynchronised(3)),
      'v4.mp3': await song(extended),
      'radio.opus': inMidStream(opus({ seconds: 10, tags: { title: 'Radio' } }), 5 * 3_600 * 48_000),
      'piped.flac': flac({ seconds: 10, piped: true, tags: { title: 'Piped' } }),
    });
    const songs = await songsOf(peer);
    t.strictSame(
      new Set(songs.map(({ title }) => title)),
      new Set(['Unsync 2', 'Unsync 3', 'Extended', 'Radio', 'Piped']),
    );
    for (const { title, durationMs } of songs.filter(({ codec }) => codec !== 'mp3'))
      t.ok(Math.abs(durationMs - 10_000) < 200, `${title}: ${durationMs} ms`);
  },
);
