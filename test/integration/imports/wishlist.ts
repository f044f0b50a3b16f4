// The wishlist that each kind of export gives, its commands, and who can see it.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { WishlistJson } from '../../../lib/api/wishlist.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { commandHouse } from '../../fixtures/houses/command-house.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';

/** The library has only the first song. */
const PLAYS = [
  ['Nora Feld', '', 'Alpha'],
  ['Ida Wren', 'Tides', 'Pier'],
  ['Ida Wren', 'Tides (Deluxe Edition)', 'Gull'],
  ['Ivo', 'Thaw', 'Icicle'],
].map(([artist, album, title], i) => ({ artist, album, title, time: `2024-03-01 1${i}:00` }));

const EXPORTS = {
  Extended: {
    'Streaming_History_Audio_2024.json': PLAYS.map(({ artist, album, title, time }) => ({
      ts: time,
      ms_played: 60_000,
      master_metadata_track_name: title,
      master_metadata_album_artist_name: artist,
      master_metadata_album_album_name: album,
    })),
  },
  Short: {
    'StreamingHistory_music_0.json': PLAYS.map(({ artist, title, time }) => ({
      endTime: time,
      artistName: artist,
      trackName: title,
      msPlayed: 60_000,
    })),
    'YourLibrary.json': { tracks: [{ artist: 'Ida Wren', album: 'Tides', track: 'Pier' }], bannedTracks: [] },
    'Playlist1.json': {
      playlists: [
        { name: 'Sea', items: [{ track: { trackName: 'Gull', artistName: 'Ida Wren', albumName: 'Tides' } }] },
      ],
    },
  },
  Lastfm: {
    'scrobbles.csv': PLAYS.map(
      ({ artist, album, title }, i) => `${artist},${album},${title},01 Mar 2024 1${i}:00\n`,
    ).join(''),
  },
  Brainz: {
    'listens.json': PLAYS.map(({ artist, album, title, time }) => ({
      listened_at: Date.parse(`${time} UTC`) / 1_000,
      track_metadata: { artist_name: artist, release_name: album, track_name: title },
    })),
  },
  Exportify: {
    'Road.csv': [
      'Track URI,Track Name,Artist Name(s),Album Name',
      ...PLAYS.map(({ artist, album, title }, i) => `spotify:track:${i},${title},${artist},${album}`),
    ].join('\n'),
  },
};

const rowsOf = ({ albums }: WishlistJson): string[] =>
  albums.map((row) => `${row.artist}/${row.album} ${row.plays} ${row.likes} ${row.playlistEntries}`);

t.test('in an open house', async (t) => {
  const { peer, data, run, attempt } = await commandHouse(t);
  const machine = new Caller(peer, peer.core.token);
  const listOf = async (profile: string): Promise<WishlistJson> =>
    (await machine.ask('GET /api/wishlist', { query: { profile } })).json;
  const folderOf = (name: string): string => join(data, '../exports', name);
  const importAs = async (profile: string, name: string, ...more: string[]) =>
    JSON.parse(await run('import', folderOf(name), '--profile', profile, '--json', ...more));
  const BOTH = ['Ida Wren/Tides 2 0 0', 'Ivo/Thaw 1 0 0'];

  for (const [name, share, rows] of [
    ['Extended', 0.25, BOTH],
    ['Short', 0.25, ['Ida Wren/Tides 2 1 1', 'Ivo/ 1 0 0']],
    ['Lastfm', 0.25, BOTH],
    ['Brainz', 0.25, BOTH],
    ['Exportify', 1, ['Ida Wren/Tides 0 0 2', 'Ivo/Thaw 0 0 1']],
  ] as const)
    await t.test(`the export "${name}" gives the list that its preview showed`, async (t) => {
      await mkdir(folderOf(name), { recursive: true });
      for (const [file, content] of Object.entries(EXPORTS[name]))
        await writeFile(join(folderOf(name), file), typeof content === 'string' ? content : JSON.stringify(content));
      const { wishlist } = (await importAs(name, name, '--dry-run')).summary;
      t.strictSame([wishlist.ownedShare, rowsOf(wishlist)], [share, rows]);
      t.equal((await listOf(name)).total, 0);
      await importAs(name, name);
      t.strictSame(await listOf(name), wishlist);
    });

  await t.test('overlapping imports count once, and the list follows undoing and clearing', async (t) => {
    const before = await listOf('Short');
    const { id, summary } = await importAs('Short', '.');
    t.strictSame(rowsOf(summary.wishlist), ['Ida Wren/Tides 2 1 3', 'Ivo/Thaw 1 0 1']);
    t.strictSame(await listOf('Short'), summary.wishlist);
    await run('import', '--undo', id, '--yes');
    t.strictSame(await listOf('Short'), before);
    await machine.ask('POST /api/history/forget', { body: { profile: 'Short' } });
    t.strictSame(rowsOf(await listOf('Short')), ['Ida Wren/Tides 0 1 1']);
  });

  await t.test('the commands list, dismiss and put back albums for one person', async (t) => {
    const as = ['--profile', 'Lastfm'];
    const story = /You own 25% of what you played. These 2 albums would make it 100%.\n.*\nIda Wren +Tides +2/;
    t.match(await run('wishlist', ...as), story);
    t.match(await run('import', folderOf('Lastfm'), '--dry-run', '--profile', 'Nobody'), story);
    t.match(await attempt('wishlist', 'dismiss', 'i', ...as), { code: 2, stderr: /matches 2 albums/ });
    t.match(await attempt('wishlist', 'dismiss', 'ash', ...as), { code: 4, stderr: /nothing on Lastfm's wishlist/ });
    t.match(await run('wishlist', 'dismiss', 'wren', 'tides', ...as), /Removed Ida Wren - Tides/);
    t.match(await run('wishlist', '--csv', ...as), /^Artist,.*\r\n"Ivo","Thaw",1,0,0,"Icicle"\s*$/);
    t.strictSame(rowsOf(await listOf('Brainz')), BOTH);
    await run('wishlist', 'dismiss', 'tides', '--undo', ...as);
    t.strictSame(rowsOf(JSON.parse(await run('wishlist', '--json', ...as))), BOTH);
  });

  await t.test('"Not wanted" follows a rename, and a restore under another name', async (t) => {
    await run('wishlist', 'dismiss', 'thaw', '--profile', 'Brainz');
    const before = await listOf('Brainz');
    t.match(before, { total: 1, dismissed: 1 });
    await run('profile', '--rename', 'Brainz', 'Bea');
    const backup = await machine.send('GET /api/backup/profile', { query: { profile: 'Bea' } });
    const file = Buffer.from(await backup.arrayBuffer()).toString('base64');
    await machine.ask('POST /api/backup/restore', { query: { profile: 'Cleo' }, body: { file } });
    t.strictSame([await listOf('Bea'), await listOf('Cleo')], [before, before]);
  });

  await t.test('artists and compilations are dismissed and put back whole, and an owned album is marked', async (t) => {
    const as = ['--profile', 'Dora'];
    const add = (...paths: string[]) => {
      const songs = paths.map((path) => path.split('/')).map(([artist, album, title]) => ({ artist, album, title }));
      return runImport(peer, 'Dora', { 'Last.fm': songs.map((song) => ({ type: 'play', song, at: 1.7e12 })) });
    };
    await add('Tiny Tots/Bath 1/Duck', 'Tiny Tots/Bath 2/Soap', 'Cal/Night Ferry/Dock', 'Bo//Pine');
    t.match(await attempt('wishlist', 'dismiss', 'tiny tots', ...as), { code: 2, stderr: /--artist/ });
    await run('wishlist', 'dismiss', '--artist', 'tiny', ...as);
    await run('wishlist', 'dismiss', 'ferry', ...as);
    await add('Tiny Tots/Bath 3/Boat', 'Eva/Night Ferry/Deck', 'Gus/Night Ferry/Fog');
    const { summary } = await add('Nora Feld/Blue Hour (Deluxe)/Alpha (Club Remix)');
    t.strictSame(await listOf('Dora'), summary.wishlist);
    t.match(
      await run('wishlist', ...as),
      /first album would make it 20%.\n20% .* extended .*\n.*\nNora Feld +\(partly owned\) Blue Hour.*\nBo .*\s*$/,
    );
    const { albums } = (await machine.ask('GET /api/wishlist', { query: { profile: 'Dora', dismissed: true } })).json;
    await run('wishlist', 'dismiss', '--undo', albums[1].otherIds[1], ...as);
    await run('wishlist', 'dismiss', '--artist', '--undo', 'tiny', ...as);
    t.match(await listOf('Dora'), { plays: 8, total: 6, dismissed: 0 });
  });

  await t.test('plays that were taken for a podcast arrive with their music', async (t) => {
    const play = { type: 'play', song: { artist: 'Ulla', title: 'Raga' }, at: 1.7e12, listenedMs: 2_700_000 } as const;
    await runImport(peer, 'Emil', { 'Spotify history': [play] });
    t.match(await listOf('Emil'), { plays: 0, total: 0 });
    const album = { artist: 'Ulla', album: 'Dawn', year: 2003, titles: ['Raga'], format: 'flac' } as const;
    await writeAlbum(join(data, '../music'), album);
    await eventually(async () => (await listOf('Emil')).plays, 1);
  });

  await t.test('a row disappears when its music arrives', async (t) => {
    t.equal((await listOf('Exportify')).total, 2);
    const album = { artist: 'Ivo', album: 'Thaw', year: 2003, titles: ['Icicle'], format: 'flac' } as const;
    await writeAlbum(join(data, '../music'), album);
    await eventually(async () => rowsOf(await listOf('Exportify')), ['Ida Wren/Tides 0 0 2']);
    await eventually(async () => rowsOf(await listOf('Extended')), ['Ida Wren/Tides 2 0 0']);
    t.match(await listOf('Extended'), { plays: 4, ownedShare: 0.5 });
  });
});

t.test('nobody else sees a wishlist, in responses, events or the log', async (t) => {
  const { peer, as } = await houseWithEveryRole(t);
  const own = await as.Anna.follow(t, 'GET /api/events');
  const others = await as.Nora.follow(t, 'GET /api/events');
  const song = { artist: 'Ida Wren', album: 'Tides', title: 'Pier' };
  for (const profile of ['Anna', 'Ben'] as const) {
    const { id, summary } = await runImport(peer, profile, { 'Last.fm': [{ type: 'play', song, at: 1.7e12 }] });
    const query = { profile };
    const body = { profile, id: summary.wishlist?.albums[0]?.id, dismissed: true };
    for (const other of [as.Nora, as.Gil]) {
      t.equal((await other.ask('GET /api/wishlist', { query })).status, 403);
      t.equal((await other.ask('GET /api/wishlist.csv', { query })).status, 403);
      t.equal((await other.ask('GET /api/imports/:id', { params: { id } })).status, 403);
      t.equal((await other.ask('POST /api/wishlist/dismiss', { body })).status, 403);
    }
    t.match((await as[profile].ask('GET /api/wishlist.csv', { query })).text, /"Ida Wren","Tides",1/);
    t.equal((await as[profile].ask('POST /api/wishlist/dismiss', { body: { ...body, id } })).status, 404);
    t.equal((await as[profile].ask('POST /api/wishlist/dismiss', { body })).status, 200);
  }
  const changeOf = (profile: string): string => JSON.stringify({ kind: 'wishlist', profile });
  // Once a later change has arrived, the earlier ones would have too.
  const later = await as.Nora.ask('POST /api/playlists', { body: { profile: 'Nora', name: 'Later' } });
  await eventually(async () => own().includes(changeOf('anna')) && others().includes(JSON.parse(later.text).id), true);
  for (const profile of ['anna', 'ben']) t.notMatch(others(), changeOf(profile));
  const log = await as.Nora.ask('GET /api/log', { query: { last: 100 } });
  t.equal(log.status, 200);
  t.notMatch(log.text + others(), /Tides|Wren|dismissed/);

  const names = await peer.core.people(({ shown }) =>
    [...shown.wishlist.values()].flatMap((marks) => [...marks.keys()].map((key) => key.split('/')[2])),
  );
  t.equal(new Set(names).size, 2, 'the keys, which release 0.3 shows to everyone, differ for the same album');
});
