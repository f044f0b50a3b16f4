// Tags that people put right: what the library, the search and covers make of them, on a whole peer.
import { join } from 'node:path';
import { writeFile } from 'node:fs/promises';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { CHOSEN_COVER_BYTES_MAX } from '../../../lib/limits.ts';

import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';
import { until } from '../../lab/until.ts';

const anna = profileNamed('Anna');

t.test(
  'a corrected song is shown and found by its new tags, is still found by its old ones, and shows them again after an undo',
  async (t) => {
    const one = await home(t);
    for (const [i, title] of ['Frist Bus', 'Second Bus'].entries()) {
      const tags = { title, artist: 'Paper Lanterns', album: 'Kitchen Widnow', track: i + 1 };
      await writeFile(join(one.music, `${i}.wav`), wav({ seconds: 1, frequency: 300 + 40 * i, tags }));
    }
    const peer = await settledPeer(t, one);
    const found = async (words: string): Promise<readonly string[]> =>
      (await peer.core.songs.search(words, { limit: 10, offset: 0 })).songs.map(({ title }) => title);
    const albums = async (): Promise<readonly string[]> =>
      (
        await (await peer.core.session()).library.albums({ words: '', order: 'name', seed: 0, limit: 10, offset: 0 })
      ).albums.map(({ name, songs }) => `${name} ${songs}`);
    await until(
      'both are there',
      () => found('bus'),
      ({ length }) => length === 2,
    );
    const { songs } = await peer.core.songs.search('bus', { limit: 10, offset: 0 });
    const ids = songs.map(({ id }) => id as SongId);
    const frist = songs.find(({ title }) => title === 'Frist Bus')?.id as SongId;
    const [{ id: formerAlbum = '' } = {}] = (
      await (await peer.core.session()).library.albums({ words: '', order: 'name', seed: 0, limit: 1, offset: 0 })
    ).albums;

    await peer.core.people(({ corrections }) =>
      corrections.correct(anna, [frist], { title: ' First  Bus ', year: 2019 }),
    );
    await until(
      'the title is right',
      () => found('first'),
      ([title]) => title === 'First Bus',
    );
    t.same(await found('frist'), ['First Bus'], 'by the words of the file too');
    t.equal((await peer.core.songs.get(frist))?.year, 2019);

    await peer.core.people(({ corrections }) => corrections.correct(anna, ids, { album: 'Kitchen Window' }));
    await until('the album is right', albums, (names) => names.join() === 'Kitchen Window 2');
    t.equal(
      (await (await peer.core.session()).library.album(formerAlbum))?.album.name,
      'Kitchen Window',
      'an app that knows the old id finds it',
    );

    const picture = Buffer.concat([Buffer.from([0xff, 0xd8, 0xff, 0xe0]), Buffer.alloc(20_000, 7)]);
    await peer.core.people(({ corrections }) => corrections.correct(anna, ids, { picture }));
    const { value: cover } = await until(
      'the album has a cover',
      async () => (await (await peer.core.session()).library.album(formerAlbum))?.album.cover ?? null,
      (id) => id !== null,
    );
    t.same(
      await (await peer.core.session()).sharing.pictures.cover(cover as string, AbortSignal.timeout(PATIENCE_MS)),
      picture,
      'in several pieces, and whole',
    );

    const bob = profileNamed('Bob');
    await t.rejects(
      peer.core.people(({ corrections }) => corrections.undo(bob, ids)),
      { code: 'NOT_FOUND', message: 'bob has no edits to undo here; the edits are by anna' },
    );
    t.has(await peer.core.people(({ corrections }) => corrections.undo(anna, ids)), {
      undone: 6,
      acknowledged: 'local only',
    });
    await until('the tags of the files are back', albums, (names) => names.join() === 'Kitchen Widnow 2');
    t.same(await found('frist'), ['Frist Bus']);
    t.equal((await peer.core.songs.get(frist))?.year, 0, 'nothing is left of it');

    await t.rejects(
      peer.core.people(({ corrections }) => corrections.undo(anna, ids)),
      { code: 'NOT_FOUND' },
    );
    await t.rejects(
      peer.core.people(({ corrections }) => corrections.correct(anna, ids, {})),
      { code: 'BAD_USAGE' },
    );
    await t.rejects(
      peer.core.people(({ corrections }) => corrections.correct(anna, ids, { title: ' ' })),
      { code: 'BAD_USAGE' },
    );
    await t.rejects(
      peer.core.people(({ corrections }) =>
        corrections.correct(anna, ids, { picture: Buffer.alloc(CHOSEN_COVER_BYTES_MAX + 1) }),
      ),
      { code: 'TOO_LARGE' },
    );
  },
);
