// Files that 0.10 has misread are read again after the update, and keep everything that people stored.
import t from 'tap';
import { KnownFiles } from '../../../storage/scanner/known-files.ts';
import { flac, id3v1, m4a, mp3, wav } from '../../fixtures/audio.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';
import { frame, tag } from '../../fixtures/music/id3v2-frames.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { DAMAGES } from '../../fixtures/tag-record/damaged-forms.ts';

const files: Record<string, Buffer> = {};
const sound = () => ({ seconds: 3, frequency: 300 + Object.keys(files).length });
const malformed = (file: Buffer): Buffer => DAMAGES['with a malformed item']?.(file) as Buffer;

const m4aOf = (title: string, album: string, track: number, genre = 'Folk'): Buffer =>
  m4a({ ...sound(), tags: { title, album, track, genre, artist: 'Lena Voss' } });
const flacOf = (tags: Record<string, string>): Buffer => flac({ ...sound(), tags: { comments: Object.entries(tags) } });

// 0.10 reads the first whole, the second without tags and length, and the third without its length.
files['Shop/Blue/a.m4a'] = m4aOf('Ferry', 'Blue Hour', 1);
files['Shop/Blue/b.m4a'] = malformed(m4aOf('Quay', 'Blue Hour', 2));
files['Shop/Blue/c.m4a'] = Buffer.concat([m4aOf('Tide', 'Blue Hour', 3), id3v1({ title: 'Tide' })]);
// The song without a length is kept apart from its other encoding.
files['Rips/Blue/c.flac'] = flacOf({ TITLE: 'Tide', ARTIST: 'Lena Voss', ALBUM: 'Blue Hour', TRACKNUMBER: '3' });

for (const n of [1, 2]) {
  files[`Purchases/Unsorted/${n}.m4a`] = malformed(m4aOf(`Dune ${n}`, 'Sand', n));
  files[`Audiobooks/Lena Voss/Marsh/${n}.m4a`] = malformed(m4aOf(`Reed ${n}`, 'The Marsh', n));

  // ffmpeg writes these tags as UTF-8, and so does this fixture.
  const tags = { title: `Faixa ${n}`, artist: 'Titãs', album: 'Ao Vivo', track: n };
  files[`Waves/${n}.wav`] = wav({ ...sound(), tags });

  const book = { ARTIST: 'Ona Quill', ALBUM: 'The Weir', GENRE: 'Audiobook' };
  files[`Ona Quill/Tidewater/Book 1 - The Weir/${n}.flac`] = flacOf({
    ...book,
    TITLE: `Weir ${n}`,
    TRACKNUMBER: `${n}`,
  });
  const suite = { ENSEMBLE: 'Quay Quartet', ALBUM: 'Suites', WORK: 'Suite', PART: n === 1 ? 'Prelude' : 'Gigue' };
  files[`Classical/${n}.flac`] = flacOf({ ...suite, TITLE: `Suite ${n}`, TRACKNUMBER: `${n}` });

  const frames = Object.entries({ TIT2: `Ночь ${n}`, TPE1: 'Аня', TALB: 'Река' }).map(([id, text]) =>
    frame(3, id, Buffer.concat([Buffer.of(0), encodeText(text, 'windows-1251')])),
  );
  files[`Old/${n}.mp3`] = Buffer.concat([tag(3, frames), await mp3(sound())]);
}

/** Sand has no album at all. */
const MISREAD = [
  'Ao Vivo by Tităs: Faixa 1, Faixa 2',
  'Blue Hour by Lena Voss: Ferry, Tide, Tide',
  'Blue by Shop: b',
  'Marsh by Lena Voss: 1, 2',
  'Suites by Classical: Suite 1, Suite 2',
  'The Weir by Ona Quill: Weir 1, Weir 2',
  'Ðåêà by Àíÿ: Íî÷ü 1, Íî÷ü 2',
];
const CORRECTED = [
  'Ao Vivo by Titãs: Primeira, Faixa 2',
  'Blue Hour by Lena Voss: Ferry, Harbour, Tide',
  'Sand by Lena Voss: Dune 1, Dune 2',
  'Suites by Classical: Opening, Suite 2: Gigue',
  'The Marsh by Lena Voss: Reed 1, Reed 2',
  'The Weir by Ona Quill: Weir 1, Weir 2',
  'Река by Аня: Boats, Ночь 2',
];

const albumsOn = async (api: Listener): Promise<any[]> =>
  Promise.all(
    (await api.get('albums?limit=100')).albums.map(async (one: any) => ({
      ...one,
      ...(await api.get(`albums/${one.id}`)),
    })),
  );
const shelfOn = async (api: Listener): Promise<string[]> =>
  (await albumsOn(api).catch(() => []))
    .map(({ name, artist, tracks }) => `${name} by ${artist}: ${tracks.map(({ title }: any) => title).join(', ')}`)
    .sort();

async function storedOn(api: Listener, playlist: string) {
  const { bookmarks, finished } = await api.get('bookmarks?profile=Anna');
  const { plays } = await api.get('plays?profile=Anna&limit=100');
  return {
    liked: (await api.get('stars?profile=Anna&limit=100')).stars.flatMap(({ song }: any) => song?.id ?? []).sort(),
    played: plays.map(({ song }: any) => song?.id).sort(),
    listed: (await api.get(`playlists/${playlist}`)).items.map(({ song }: any) => song?.id),
    places: bookmarks.map(({ songIds, positionMs }: any) => `${songIds} ${positionMs}`).sort(),
    finished: finished.flatMap(({ songIds }: any) => songIds).sort(),
    playCount: plays.reduce((sum: number, song: any) => sum + song.plays, 0),
    edits: (await api.get('corrections')).corrections.length,
    deleted: (await api.get('trash')).total,
  };
}

t.test(
  `a library that ${TENTH} has misread is corrected, and loses nothing`,
  { skip: releasedMissing() },
  async (t) => {
    // The other computer stays on 0.10, and has copies with the old descriptions.
    const [old, other] = await Promise.all([releasedComputer(t, TENTH, files), releasedComputer(t, TENTH, {})]);
    const songsOn = async (api: Listener): Promise<any[]> => (await api.get('search?q=&limit=100')).songs;
    await eventually(async () => (await songsOn(old.api)).length, Object.keys(files).length);
    const songs = await songsOn(old.api);
    const ids = songs.map(({ id }) => id);
    const albums = await albumsOn(old.api);
    const artists = (await old.api.get('artists')).artists;
    t.strictSame(await shelfOn(old.api), MISREAD);

    const idOf = (title: RegExp, album = /./): string =>
      songs.find((song) => title.test(song.title) && album.test(song.album || '-')).id;
    const edits = { Harbour: /^b$/, Primeira: /^Faixa 1$/, Boats: /^\P{ASCII}+ 1$/u, Opening: /^Suite 1$/ };
    for (const [title, before] of Object.entries(edits))
      await old.api.act('corrections', { songs: [idOf(before)], title });

    const idsOf = (list: readonly any[]): string[] => list.map(({ id }) => id);
    await old.api.act('stars', { songs: ids, albums: idsOf(albums), artists: idsOf(artists), starred: true });
    for (const song of ids) await old.api.act('plays', { song, listenedMs: 3_000 });
    const { id: playlist } = await old.api.act('playlists', { name: 'All', songs: ids });
    for (const song of [idOf(/^Weir 2$/), idOf(/2/, /Marsh/)])
      await old.api.act('bookmarks', { places: [{ song, positionMs: 500 }] });
    const before = await storedOn(old.api, playlist);
    t.match(before, { liked: { length: ids.length }, playCount: ids.length, places: { length: 2 }, edits: 4 });
    await eventually(async () => (await songsOn(old.api)).every(({ machines }) => machines === 2), true);
    await old.stop();

    const scans = t.capture(KnownFiles.prototype, 'learn', KnownFiles.prototype.learn);
    const peer = await settledPeer(t, old, { tagEncoding: 'windows-1251' });
    const api = new Listener(peer.httpUrl, old);
    await eventually(async () => (await peer.core.status()).catalog.rereading, 0);
    t.strictSame(...(await eventually(() => shelfOn(api), CORRECTED)));
    t.strictSame(new Set(scans().map(({ args }) => args[1].manifest)), new Set([null]), 'no audio was hashed again');
    t.strictSame(...(await eventually(() => shelfOn(other.api), CORRECTED)));

    const songsNow = await songsOn(api);
    t.ok(
      songsNow.every(({ durationMs }) => durationMs > 0),
      'every song has a length',
    );
    t.match(
      (await albumsOn(api)).find(({ name }) => name === 'The Weir'),
      { series: { name: 'Tidewater' } },
    );

    // The two encodings of Tide have become one song, whose plays are added up.
    const tide = songsNow.find(({ title }) => title === 'Tide');
    const current = (list: readonly string[]): string[] =>
      list.map((id) => (songs.some((song) => song.id === id && song.title === 'Tide') ? tide.id : id));
    const distinct = (list: readonly string[]): string[] => [...new Set(current(list))].sort();
    t.strictSame(await storedOn(api, playlist), {
      ...before,
      liked: distinct(before.liked),
      played: distinct(before.played),
      listed: current(before.listed),
    });

    const liked = await api.get('stars/ids?profile=Anna');
    const notLiked = (list: readonly any[], ids: readonly string[]): string[] =>
      list.filter(({ id }) => !ids.includes(id)).map(({ name }) => name);
    t.strictSame(notLiked(await albumsOn(api), liked.albums), ['Sand'], 'every album that existed is still liked');
    t.strictSame(notLiked((await api.get('artists')).artists, liked.artists), [], 'and so is every artist');

    // Phones and music apps have stored these ids.
    for (const id of ids) t.equal((await api.get(`songs/${id}`)).id, id);
    for (const { id, name } of artists) await t.resolves(api.get(`artists/${id}`), `the id of ${name} still works`);
    for (const { id, name, tracks } of albums) {
      await t.resolves(api.get(`albums/${id}`), `the id of ${name} still works`);
      const { found } = await api.post('albums/find', { id, songs: idsOf(tracks) });
      const there = found.flatMap((album: any) => idsOf(album.tracks));
      t.strictSame(
        distinct(idsOf(tracks)).filter((song) => !there.includes(song)),
        [],
        'and its download finds its songs',
      );
    }
  },
);
