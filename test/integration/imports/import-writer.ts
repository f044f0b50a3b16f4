// What an import adds to the library, whatever format its records came from.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { FormatRecord, ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { type Exports, runImport } from '../../fixtures/clients/imports.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const MINUTE = 60_000;
const MARCH = Date.UTC(2024, 2, 1);
const song = (title: string) => ({ artist: 'Ida Wren', title });

t.test('imports', async (t) => {
  const where = await home(t);
  for (const [i, title] of ['Pier', 'Dunes'].entries())
    await writeFile(
      join(where.music, `${i}.wav`),
      wav({ frequency: 300 + 50 * i, tags: { ...song(title), album: 'Shore' } }),
    );
  const peer = await settledPeer(t, where);
  const { core } = peer;
  const { imports } = peer.features.imports;
  const { value: all } = await until(
    'both songs are scanned',
    () => songsOf(peer),
    ({ length }) => length === 2,
  );
  const [pier, dunes] = ['Pier', 'Dunes'].map((title) => all.find((one) => one.title === title)!.id) as [
    SongId,
    SongId,
  ];

  async function* recordsOf(format: string, records: readonly ImportRecord[]): AsyncGenerator<FormatRecord> {
    for (const record of records) yield { format, record };
  }
  const run = async (name: string, files: Exports, isPreview = false) =>
    (await runImport(peer, name, files, isPreview)).summary;
  const timesOf = (name: string, id: SongId) =>
    core.people(({ plays }) => plays.timesOfRecording(profileNamed(name).profile, id));
  const play = (minutes: number): ImportRecord => ({ type: 'play', song: song('Pier'), at: MARCH + minutes * MINUTE });

  await t.test('a preview changes nothing, an import does what it said, and a second one adds nothing', async (t) => {
    const { profile } = profileNamed('Anna');
    const records: ImportRecord[] = [
      { type: 'playlist', name: 'Seaside', songs: ['Pier', 'Cliff', 'Dunes', 'Pier'].map(song) },
      { type: 'like', song: song('Dunes'), at: MARCH },
      { type: 'like', song: song('Cliff') },
      { type: 'likeAlbum', artist: 'Ida Wren', album: 'Shore' },
      { type: 'likeArtist', artist: 'Ida Wren' },
      { type: 'rating', song: song('Pier'), rating: 4 },
      { type: 'hide', song: song('Dunes') },
      play(0),
    ];
    const preview = await run('Anna', { export: records }, true);
    t.has(preview, {
      playlists: { added: 1 },
      playlistSongs: { added: 4, missing: 1 },
      likes: { added: 3, missing: 1 },
      lateLikes: 1,
      missing: [{ title: 'Cliff', times: 2 }],
    });
    t.same(await core.people(({ profiles }) => profiles.all()), []);
    t.same({ ...(await run('Anna', { export: records })), scanning: preview.scanning }, preview);
    await core.people(({ playlists, stars, ratings, hidden }) => {
      t.match(playlists.storedItems(playlists.all(profile)[0]!.id), [
        { song: pier },
        {},
        { song: dunes },
        { song: pier },
      ]);
      t.same([stars.at(profile, dunes), stars.count(profile), ratings.ratingOf(profile, pier)], [MARCH, 3, 4]);
      t.same(hidden.songsOf(profile), [dunes]);
    });
    const again = await run('Anna', { export: records, 'the same file': records });
    for (const kind of ['playlists', 'playlistSongs', 'likes', 'ratings', 'hidden', 'plays'] as const)
      t.equal(again[kind].added, 0, kind);
    t.equal(again.lateLikes, 0);

    await writeFile(join(where.music, 'later.wav'), wav({ frequency: 500, tags: song('Cliff') }));
    await core.folders.rescan();
    const liked = () => core.people(({ stars }) => stars.of(profile));
    await until('the song that arrived later is liked', liked, ({ length }) => length === 2);
    t.has(await run('Anna', { export: records }), { playlistSongs: { added: 0 }, missingSongs: 0 });
  });

  const list = (name: string, titles: string[]): ImportRecord[] => [
    { type: 'playlist', name, songs: titles.map(song) },
  ];
  const sizesOf = (name: string) =>
    core.people(({ playlists }) =>
      playlists
        .all(profileNamed(name).profile)
        .map(({ id }) => playlists.storedItems(id).length)
        .sort((a, b) => a - b),
    );

  await t.test('playlists with the same name are told apart by their songs, together or one by one', async (t) => {
    const files = {
      first: list('Mix', ['Pier', 'Dunes', 'Gull']),
      longer: list('Mix', ['Pier', 'Dunes', 'Gull', 'Kelp']),
      other: list('Mix', ['Fog']),
    };
    await run('Finn', files);
    for (const records of Object.values(files).reverse()) await run('Gina', { records });
    for (const name of ['Finn', 'Gina']) {
      t.same(await sizesOf(name), [1, 4]);
      const nothing = { playlists: { added: 0 }, playlistSongs: { added: 0 } };
      t.has(await run(name, files), nothing);
      t.has(await run(name, { other: files.other }), nothing);
    }
  });

  await t.test('a very long playlist is split, and only once', async (t) => {
    const long = list(
      'All',
      Array.from({ length: 10_001 }, () => 'Pier'),
    );
    await run('Hugo', { long });
    t.has(await run('Hugo', { long }, true), { playlistSongs: { added: 0 } });
    t.same(await sizesOf('Hugo'), [1, 10_000]);
  });

  await t.test('a rating that is already here stays, and a liked album may be another edition', async (t) => {
    await run('Iris', { first: [{ type: 'rating', song: song('Pier'), rating: 2 }] });
    const summary = await run('Iris', {
      second: [
        { type: 'rating', song: song('Pier'), rating: 5 },
        { type: 'likeAlbum', artist: 'Ida Wren', album: 'Shore (Deluxe Edition)' },
      ],
    });
    t.has(summary, { ratings: { added: 0, known: 1 }, likes: { added: 1, missing: 0 } });
    t.equal(await core.people(({ ratings }) => ratings.ratingOf(profileNamed('Iris').profile, pier)), 2);
  });

  await t.test('a play that several services list counts once, and a song on repeat keeps all its plays', async (t) => {
    await run('Ben', { spotify: [0, 0, 1, 2, 60].map(play), lastfm: [0.5, 1.5, 2.5, 120].map(play) });
    t.equal((await timesOf('Ben', pier)).length, 5);
    t.has(await run('Ben', { listenbrainz: [0.1, 59, 180].map(play) }), { plays: { added: 1, known: 2 } });
  });

  await t.test("a play count doesn't flood the charts or the history, and grows with a later export", async (t) => {
    const lastAt = Date.now() - MINUTE;
    const count = (times: number, title = 'Pier', at: number | undefined = lastAt): ImportRecord => ({
      type: 'playCount',
      song: song(title),
      count: times,
      lastAt: at,
    });
    await run('Clara', { itunes: [count(31), count(3, 'Dunes', Date.now() + 1e11)] });
    const get = async (path: string): Promise<any> => (await fetch(`${peer.httpUrl}/api/${path}`)).json();
    t.equal((await timesOf('Clara', pier)).length, 31);
    t.match((await get(`charts?from=${lastAt - MINUTE}`)).songs, [{ times: 1 }]);
    t.notMatch(JSON.stringify(await get('history/recent?profile=Clara')), /Dunes/, 'a date in the future is no date');
    t.has(await run('Clara', { itunes: [count(33)] }), { plays: { added: 2, known: 31 } });
    t.equal(new Set(await timesOf('Clara', pier)).size, 33);
  });

  await t.test("a play count includes scrobbles, but not Spotify's plays", async (t) => {
    await run('Dora', { 'Spotify history': [0, 60].map(play), 'Last.fm': [1, 120].map(play) });
    await run('Dora', { itunes: [{ type: 'playCount', song: song('Pier'), count: 5, lastAt: MARCH + 200 * MINUTE }] });
    t.equal((await timesOf('Dora', pier)).length, 7);
  });

  await t.test('a playlist whose name is taken is named after its source', async (t) => {
    const jan = profileNamed('Jan');
    await core.people(({ playlists }) => playlists.create(jan, { name: 'Road trip' }));
    for (const title of ['Pier', 'Pier', 'Dunes'])
      await run('Jan', { 'Spotify playlists': list('Road trip', [title]) });
    const names = await core.people(({ playlists }) => playlists.all(jan.profile).map(({ shownName }) => shownName));
    t.strictSame(names, ['Road trip', 'Road trip (Spotify 2)', 'Road trip (Spotify)']);
  });

  await t.test('long names and histories fit into the record of an import', async (t) => {
    const name = '🎵'.repeat(16);
    const long = '音'.repeat(512);
    const records: ImportRecord[] = [
      ...Array.from({ length: 2_000 }, (_, i) => play(i)),
      { type: 'like', song: { artist: long, title: long, album: long } },
    ];
    const { id } = await runImport(peer, name, { [long.slice(0, 200)]: records });
    t.has(await imports.undo(id, () => true), { removed: { plays: 2_000 } });
  });

  await t.test('a file that fails halfway, or is too large, adds none of its records', async (t) => {
    const created = await imports.create(profileNamed('Eva'));
    const records: ImportRecord[] = [play(0), { type: 'playCount', song: song('Pier'), count: 2_000_000 }];
    await t.rejects(created.add('large', recordsOf('large', records)), { code: 'TOO_LARGE' });
    const { files, total } = created.start({ isPreview: true });
    t.strictSame({ files, total }, { files: [], total: 0 });
  });
});
