// Album and artist names that an ID3v1 tag has cut off, beside songs that have the whole names.
import t from 'tap';
import type { FileDescription } from '../../../../lib/music/song.ts';
import type { Library } from '../../../../storage/library/library.ts';
import { albumIdOf, artistIdOf } from '../../../../storage/library/names.ts';
import { deleted, file, type FileOptions, libraryWith, putFiles } from '../../../fixtures/parts/library.ts';

const ALBUM = 'Songs from the Far Side of the Estuary';
const ARTIST = 'The Greater Saltmarsh Chamber Orchestra';
const CUT_ALBUM = ALBUM.slice(0, 30);
const CUT_ARTIST = ARTIST.slice(0, 30).trim();

const whole = (title: string, options: FileOptions = {}): FileDescription => ({
  ...file(title, { album: ALBUM, artist: ARTIST, folder: 'Estuary', ...options }),
  prefixBytes: 1_024,
  suffixBytes: 128,
});
const cut = (title: string, options: FileOptions = {}): FileDescription => ({
  ...whole(title, { album: CUT_ALBUM, artist: CUT_ARTIST, track: 3, ...options }),
  prefixBytes: 0,
});

const listed = (library: Library): string[] =>
  library.albums('name').map(({ facts, name, songs }) => `${facts.artist}: ${name}, ${songs.size}`);
const albumNames = (...files: FileDescription[]): string[] =>
  libraryWith(files)
    .albums('name')
    .map(({ name }) => name);

t.test(
  'cut names are completed in any order, even in the majority, and their ids lead to the whole ones',
  async (t) => {
    const files = [whole('Mud'), cut('Sand', { track: 2 }), cut('Salt')];
    for (const first of files.keys()) {
      const library = libraryWith([...files.slice(first), ...files.slice(0, first)]);
      t.same(listed(library), [`${ARTIST}: ${ALBUM}, 3`]);
      t.same(
        library.artists.map(({ name }) => name),
        [ARTIST],
      );
      t.equal(library.album(albumIdOf(CUT_ARTIST, CUT_ALBUM))?.name, ALBUM);
      t.equal(library.artist(artistIdOf(CUT_ARTIST))?.name, ARTIST);
    }
  },
);

t.test('a name is cut again when the song with the whole one is deleted', async (t) => {
  const mud = whole('Mud');
  const salt = cut('Salt');
  const library = libraryWith([mud, salt]);
  if (putFiles(library, mud.song, [deleted(mud)]).includes(salt.song)) putFiles(library, salt.song, [salt]);
  t.same(listed(library), [`${CUT_ARTIST}: ${CUT_ALBUM}, 1`]);
});

t.test('names are cut at 30 bytes in any encoding', async (t) => {
  const cyrillic = 'Песни с дальнего берега широкого лимана';
  const japanese = '河口の向こう岸から聞こえてくる古い歌と新しい歌';
  const cases = [
    [cyrillic, 30],
    [cyrillic, 16],
    [japanese, 15],
    [japanese, 10],
  ] as const;
  for (const [album, characters] of cases)
    t.same(albumNames(whole('Mud', { album }), cut('Salt', { album: album.slice(0, characters) })), [album]);
});

t.test("a cut artist doesn't get the guests of another song", async (t) => {
  const guested = whole('Mud', { artist: `${ARTIST} feat. Bo Tamm`, artists: [ARTIST, 'Bo Tamm'] });
  const salt = cut('Salt');
  t.equal(libraryWith([guested, salt]).song(salt.song)?.credit.text, ARTIST);
});

t.test('a name stays as it is if the whole one is in doubt', async (t) => {
  const apart = [CUT_ALBUM, ALBUM];
  t.same(albumNames(whole('Mud'), cut('Salt', { folder: 'Elsewhere' })), apart, 'another folder');
  t.same(albumNames(whole('Mud'), { ...cut('Salt'), prefixBytes: 1_024 }), apart, 'a tag with room for more');
  t.same(albumNames(whole('Mud'), cut('Salt', { track: 1 })), apart, 'its number is taken');
  t.equal(albumNames(whole('Mud'), cut('Salt', { album: 'Songs from the Far Side' })).length, 2, 'too short');

  const second = `${ALBUM} II`;
  t.same(albumNames(whole('Mud'), cut('Salt'), whole('Ebb', { album: second })), [...apart, second], 'two names fit');
});

t.test('an edit of a cut name stands', async (t) => {
  const salt = cut('Salt');
  const album = ALBUM.slice(0, 29);
  const library = libraryWith([whole('Mud'), salt], {
    of: ({ ids }) => (ids.includes(salt.song) ? { album } : undefined),
  });
  t.equal(library.song(salt.song)?.albumTags.name, album);
});
