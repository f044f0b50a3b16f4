// Tests hiding a computer or a playlist from shuffle, radio and mixes.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { winnersByKey } from '../../../peer/core/networks/people/stored-people.ts';
import { wav } from '../../fixtures/audio.ts';
import { type Files, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { linesOf } from '../../fixtures/backups/backups.ts';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { Caller, houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { settled } from '../../fixtures/settled.ts';

// The release computes password hashes at full cost (see scripts/before-tests.ts).
process.env['SPOTIFY_PEER_FULL_SCRYPT'] = '1';

const ALBUMS = ['Folk', 'Metal', 'Shared', 'Swing'];
const TRACKS = [1, 2, 3, 4];
const ANNA = ['--profile', 'Anna'];

function filesOf(...albums: string[]): Files {
  const files: Files = {};
  for (const album of albums) {
    for (const track of TRACKS) {
      const tags = { title: `${album} ${track}`, artist: `${album} Band`, album, genre: 'Pop', track };
      const frequency = 200 + 100 * ALBUMS.indexOf(album) + 10 * track;
      files[`${tags.title}.wav`] = wav({ seconds: 1, frequency, tags });
    }
  }
  return files;
}

const idsOn = async (api: Listener, album: string): Promise<string[]> =>
  (await api.album(album, TRACKS.length, 'wav')).map(({ id }) => id);
const marksOn = async (api: Listener, profile = 'Anna'): Promise<string[]> =>
  (await api.get(`hidden?profile=${profile}`)).hidden.map(({ what, name }: any) => `${what} ${name}`).sort();

async function albumsIn200Picks(api: Listener, profile = 'Anna'): Promise<string[]> {
  const from = (await idsOn(api, 'Folk')).slice(0, 1);
  const picks: { song: SongJson }[] = [];
  while (picks.length < 200) picks.push(...(await api.post('radio', { profile, from, limit: 50 })));
  return [...new Set(picks.map(({ song }) => song.album))].sort();
}

async function backupOf({ music, run }: Computer): Promise<string> {
  const file = join(dirname(music), 'backup.gz');
  await run('backup', file);
  return file;
}

t.test('no mix is based on hidden music, whether it was made before or after the hiding', async (t) => {
  const { api } = await withMusic(t, 'desk', filesOf(...ALBUMS));
  const hasMetalMix = async (profile: string): Promise<boolean> =>
    JSON.stringify(await api.get(`mixes?profile=${profile}`)).includes('Metal Band');
  await eventually(async () => (await api.get('songs')).total, 16);
  const { id } = await api.post('playlists', { profile: 'Anna', name: 'Loud', songs: await idsOn(api, 'Metal') });
  t.ok(await hasMetalMix('Anna'));
  for (const profile of ['Anna', 'Ben']) {
    await api.post('hidden', { profile, hidden: true, playlists: [id] });
    t.notOk(await hasMetalMix(profile), profile);
  }
});

t.test('a radio picks nothing that is only on a hidden computer or its replacement', async (t) => {
  const desk = await withMusic(t, 'desk', filesOf('Folk'));
  const attic = await withMusic(t, 'attic', filesOf('Swing', 'Shared'));
  const teen = await withMusic(t, 'teen', filesOf('Metal', 'Shared'));
  await protectedSongs(desk, 16);
  const wanted = ['Folk', 'Shared', 'Swing'];
  t.match(await desk.run('hide', '--computer', 'teen', ...ANNA), { stdout: /^Hid teen for Anna/ });
  await settled(desk, attic, teen);
  for (const { api } of [desk, attic, teen]) t.strictSame(await albumsIn200Picks(api), wanted, 'copies never count');
  t.strictSame(await albumsIn200Picks(desk.api, 'Ben'), ALBUMS, 'other people are unaffected');
  t.match(await desk.run('events'), { stdout: /hid computer teen/ });

  const metal = await idsOn(desk.api, 'Metal');
  const chosen = await desk.api.post('radio', { profile: 'Anna', from: [metal[0]], limit: 50 });
  const played = chosen.map(({ song }: any) => song.id).filter((id: string) => metal.includes(id));
  t.strictSame([...new Set(played)], [metal[0]], 'a chosen song plays without the rest of its computer');

  await desk.run('hide', '--computer', 'attic', ...ANNA);
  t.strictSame(await albumsIn200Picks(desk.api), ['Folk'], 'an album on two hidden computers is hidden');
  await desk.run('unhide', '--computer', 'attic', ...ANNA);
  t.match(await desk.run('hide', '--computer', 'shed', ...ANNA), { code: 4 });
  await t.rejects(desk.api.act('hidden', { computers: ['7'.repeat(32)], hidden: true }), /no such computer/);

  const file = await backupOf(desk);
  await teen.peer.stop();
  t.strictSame(await albumsIn200Picks(desk.api), wanted, 'it stays hidden while it is off');
  const fresh = await withMusic(t, 'fresh', filesOf('Metal', 'Shared'));
  await settled(desk, attic, fresh);
  await fresh.peer.core.forget(teen.peer.core.id);
  await settled(desk, attic, fresh);
  t.strictSame([await marksOn(desk.api), await albumsIn200Picks(desk.api)], [['computer fresh'], wanted]);
  await desk.run('unhide', '--computer', 'fresh', ...ANNA);
  t.strictSame(await albumsIn200Picks(desk.api), ALBUMS);
  await desk.run('restore', '--backup', file);
  t.strictSame(await marksOn(desk.api), ['computer fresh'], 'an earlier backup hides the replacement');
});

t.test('a playlist stays hidden after the trash, a restore and a move', async (t) => {
  const desk = await withMusic(t, 'desk', filesOf('Folk', 'Metal', 'Swing'));
  const { api, run } = desk;
  const { id } = await api.act('playlists', { name: 'Loud songs', songs: await idsOn(api, 'Metal') });
  t.match(await run('hide', '--playlist', 'loud', 'songs', ...ANNA), { stdout: /^Hid Loud songs for Anna/ });
  t.strictSame(await albumsIn200Picks(api), ['Folk', 'Swing']);
  t.match(await run('events'), { stdout: /hid playlist .?Loud songs/ });
  const [first] = await api.act('radio', { from: [`pl-${id}`] });
  t.equal(first.song.album, 'Metal', 'its own radio plays it');
  await api.act(`playlists/${id}/add`, { songs: await idsOn(api, 'Swing') });
  t.strictSame(await albumsIn200Picks(api), ['Folk']);
  const file = await backupOf(desk);
  const saved = linesOf(await readFile(file)).filter(({ type }) => type === 'hiddenPlaylist');
  t.has(saved, [{ id, name: '' }]);

  const marks = ['playlist Loud songs'];
  await api.act(`playlists/${id}/delete`, {});
  t.strictSame(await api.get('hidden?profile=Anna'), { hidden: [], songs: [] });
  const restored = await api.post(`playlists/${id}/restore`, {});
  t.strictSame([await marksOn(api), await albumsIn200Picks(api)], [marks, ['Folk']]);
  await run('unhide', '--playlist', 'loud', ...ANNA);
  t.strictSame(await marksOn(api), []);
  await api.act(`playlists/${restored.id}/delete`, {});
  await run('restore', '--backup', file);
  t.strictSame(await marksOn(api), marks);

  const smart = await api.act('playlists', {
    name: 'Pop',
    rules: { all: [{ field: 'genre', op: 'is', value: 'Pop' }] },
  });
  await t.rejects(api.act('hidden', { playlists: [smart.id], hidden: true }), /smart playlist can't be hidden/);

  await api.post('network/close', {});
  const other = await computer(t, 'other');
  const { code } = await other.api.post('network/close', {});
  await other.api.act('playlists', { name: 'Her namesake' });
  const [before] = (await api.get('hidden?profile=Anna')).hidden;
  await api.post('network/join', { code, bring: true });
  await eventually(async () => (await other.api.get('playlists')).length, 3);
  const moved = (await other.api.get('playlists')).find(({ name }: any) => name === 'Loud songs');
  t.not(moved.id, before.id);
  t.strictSame(...(await eventually(() => marksOn(other.api, moved.owner), marks)));
  t.strictSame(await marksOn(other.api), []);
});

t.test('a hidden playlist is revealed only to those who see it and the listening', async (t) => {
  const { peer, as, songs, secret } = await houseWithEveryRole(t);
  const hide = (profile: 'Anna' | 'Ben', id: string) =>
    as[profile].ask('POST /api/hidden', { body: { profile, playlists: [id], hidden: true } });
  const setVisibility = (visibility: string) =>
    as.Anna.ask('POST /api/playlists/:id/visibility', {
      params: { id: secret },
      body: { profile: 'Anna', visibility },
    });
  const setListening = (privateListening: boolean) =>
    as.Anna.ask('POST /api/privacy', { body: { profile: 'Anna', privateListening } });

  /** Lists the places where a caller can tell that a person has hidden the playlist. */
  async function traces(caller: Caller, profile: string): Promise<string[]> {
    const query = { profile };
    const hidden = await caller.ask('GET /api/hidden', { query });
    const log = await caller.ask('GET /api/log', { query: { profile, last: 50, kinds: 'hidden', names: true } });
    const radio = await caller.ask('POST /api/radio', { body: { profile, from: [songs[2]] } });
    const similar = await caller.ask('GET /api/songs/:id/similar', { params: { id: songs[2] }, query });
    const backup = await caller.send('GET /api/backup/profile', { query });
    const bytes = Buffer.from(await backup.arrayBuffer());
    const found = {
      mark: hidden.text.includes(secret),
      songs: hidden.text.includes(songs[0]),
      log: log.text.includes(secret),
      similar: similar.status === 200 && !similar.text.includes(songs[0]),
      radio: radio.status === 200 && !radio.text.includes(songs[0]),
      backup: backup.ok && linesOf(bytes).some(({ type }) => type === 'hiddenPlaylist'),
    };
    return Object.entries(found).flatMap(([place, isFound]) => (isFound ? place : []));
  }
  const shared = ['mark', 'songs', 'log', 'similar'];
  const own = [...shared, 'radio', 'backup'];

  t.strictSame(await hide('Ben', secret), await hide('Ben', '7'.repeat(32)), 'a private one seems not to exist');
  await hide('Anna', secret);
  await setListening(false);
  t.strictSame(await traces(as.Anna, 'Anna'), own);
  for (const name of ['Ben', 'Nora', 'Gil'] as const) t.strictSame(await traces(as[name], 'Anna'), [], name);
  await setVisibility('visible');
  t.strictSame(await traces(as.Ben, 'Anna'), shared);
  await setListening(true);
  t.strictSame(await traces(as.Ben, 'Anna'), []);

  await hide('Ben', secret);
  await setVisibility('private');
  t.strictSame(await traces(as.Ben, 'Ben'), [], 'his own mark tells Ben nothing once the playlist is private');
  await setVisibility('visible');
  t.strictSame(await traces(as.Ben, 'Ben'), own);

  await setVisibility('private');
  await as.Ben.ask('POST /api/hidden', { body: { profile: 'Ben', computers: [peer.core.id], hidden: true } });
  await as.machine.ask('POST /api/network/open', { body: {} });
  await settled(peer);
  const keys = [...(await winnersByKey((await peer.core.session()).store, 'hidden/')).keys()];
  t.strictSame([...new Set(keys.map((key) => key.split('/')[2]))], ['computer'], 'marks stay behind with a playlist');
});
