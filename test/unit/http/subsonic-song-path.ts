// The `path` under which music apps save a song.
import assert from 'node:assert/strict';
import { posix, win32 } from 'node:path';
import * as fc from 'fast-check';
import t from 'tap';
import { pathOf } from '../../../storage/library/tag-path.ts';

const SONG = { artist: 'AC/DC', album: 'Vol. 2: Live...', title: '...And More', disc: 2, track: 3, suffix: 'flac' };

t.test('ordinary punctuation stays in the path', async (t) => {
  t.equal(pathOf(SONG), 'AC_DC/Vol. 2: Live.../2-03 - ...And More.flac');
});

t.test('no tag leads out of the download folder, on any system', async (t) => {
  t.equal(pathOf({ ...SONG, artist: '..', album: '.. ', title: '..\\a', track: 0 }), '_/_/.._a.flac');
  const name = fc.string({ unit: fc.constantFrom('..', '.', ' ', '/', '\\', 'C:', '~', '\0', 'a'), maxLength: 4 });
  await fc.assert(
    fc.property(fc.record({ artist: name, album: name, title: name, suffix: name }), (tags) => {
      const path = pathOf({ ...tags, disc: 0, track: 0 });
      assert.doesNotMatch(path, /^~|\0/);
      for (const system of [posix, win32]) {
        const segments = system.join('downloads', path).split(system.sep).slice(-3);
        assert.deepEqual(segments, path.split('/'));
        for (const segment of segments) assert.doesNotMatch(segment, /^[. ]*$|^C:/);
      }
    }),
    { numRuns: 2_000 },
  );
});
