// The list of a song's files, and the smart rule that counts them, on real peers.
import { copyFile, link, rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongFileJson } from '../../../lib/api/songs.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { quickly } from '../../fixtures/command.ts';
import { BEST_OF, STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { TENTH, releasedMissing } from '../../fixtures/released.ts';
import { home } from '../../fixtures/whole-peer.ts';

const rules = { all: [{ field: 'files', op: 'moreThan', value: 1 }] };

t.test('a song’s files on two computers', async (t) => {
  const attic = await home(t);
  const hall = await home(t);
  const folder = await writeAlbum(attic.music, STANDARD);
  const at = (name: string): string => join(folder, `${name}.flac`);
  const mp3Folder = await writeAlbum(attic.music, { ...STANDARD, titles: ['String'], format: 'mp3' });
  await writeAlbum(attic.music, BEST_OF);
  await writeAlbum(hall.music, STANDARD);
  await copyFile(at('Gust'), at('Secret\u001b[31m'));
  await link(at('Tail'), at('Hard link'));
  await symlink(at('Landing'), at('Soft link'));

  const peer = await settledPeer(t, attic, { name: 'attic' });
  const second = await settledPeer(t, hall, { name: 'hall' });
  const here = new Listener(peer.httpUrl, attic);
  const there = new Listener(second.httpUrl, hall);
  const idOf = Object.fromEntries((await here.album(STANDARD.album, 4)).map(({ title, id }) => [title, id]));
  const { id: playlist } = await here.act('playlists', { name: 'Twice', rules });

  const filesOf = async (api: Listener, title: string): Promise<SongFileJson[]> =>
    (await api.post('songs/files', { songs: [idOf[title]] })).files;
  const placesOf = (files: readonly SongFileJson[]): string[] =>
    files.map(({ computerName, codec, location = '-' }) => `${computerName} ${codec} ${location}`).sort();
  const duplicatesOn = async (api: Listener): Promise<string[]> =>
    (await api.get(`playlists/${playlist}`).catch(() => ({ items: [] }))).items
      .map(({ song }: any) => song.title)
      .sort();
  const expectDuplicates = async (t: Test, titles: string[]): Promise<void> => {
    for (const api of [here, there]) t.same(...(await eventually(() => duplicatesOn(api), titles)));
  };

  await t.test('the rule finds two formats and identical files, but no links', async (t) => {
    await expectDuplicates(t, ['Gust', 'String']);
  });

  await t.test('full paths are only for this computer’s files, and need its login', async (t) => {
    const string = [`attic flac ${at('String')}`, `attic mp3 ${join(mp3Folder, 'String.mp3')}`, 'hall flac -'];
    t.same(...(await eventually(async () => placesOf(await filesOf(here, 'String')), string)));
    t.match(placesOf(await filesOf(there, 'Gust')), ['attic flac -', 'attic flac -', /^hall flac \/.*Gust/]);

    const response = await fetch(`${peer.httpUrl}/api/songs/files`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ songs: [idOf['Gust'], '0'.repeat(32)] }),
    });
    const text = await response.text();
    t.same(placesOf(JSON.parse(text).files), ['attic flac -', 'attic flac -', 'hall flac -']);
    t.notMatch(text, /Secret|Gust|Updraft/);
  });

  await t.test('paths below a shown folder are for everyone, until it is hidden', async (t) => {
    const inAttic = async (): Promise<string[]> => placesOf(await filesOf(there, 'String')).slice(0, 2);
    await here.post('folders/show', { path: attic.music, isShown: true });
    const shown = ['attic flac Updraft (flac)/String.flac', 'attic mp3 Updraft (mp3)/String.mp3'];
    t.same(...(await eventually(inAttic, shown)));
    await here.post('folders/show', { path: attic.music, isShown: false });
    t.same(...(await eventually(inAttic, ['attic flac -', 'attic mp3 -'])));
  });

  await t.test('search --files prints them', async (t) => {
    const search = async (...args: string[]): Promise<string> =>
      (await quickly('search', 'gust', '--files', '--data', attic.data, ...args)).stdout;
    const [printed, json] = await Promise.all([search(), search('--json')]);
    t.match(printed, `, on attic: ${at('Secret [31m')}\n`);
    t.match(printed, /\n {2}FLAC, [\d.]+ kB, on hall\n/);
    t.same(JSON.parse(json)[0].originals, await filesOf(here, 'Gust'));
  });

  await t.test('the rule follows duplicates that come, go or become links', async (t) => {
    await copyFile(at('Landing'), at('Landing again'));
    await rm(join(mp3Folder, 'String.mp3'));
    await link(at('Gust'), join(folder, '.new'));
    await rename(join(folder, '.new'), at('Secret\u001b[31m'));
    await here.post('folders/rescan', {});
    await expectDuplicates(t, ['Landing']);

    await rm(at('Landing again'));
    await here.post('folders/rescan', {});
    await expectDuplicates(t, []);
  });

  await t.test(`${TENTH} lists a duplicated song, and keeps the rule`, { skip: releasedMissing() }, async () => {
    await Promise.all([second.stop(), peer.stop()]);
    await copyFile(at('Tail'), at('Tail again'));
    // A start also compares all registers with the disk.
    const restarted = new Listener((await settledPeer(t, attic)).httpUrl, attic);
    const old = await releasedComputer(t, TENTH, {});
    t.equal((await old.api.album(STANDARD.album, 4)).length, 4);
    const namesOn = async (api: Listener): Promise<string[]> =>
      (await api.get('playlists')).map(({ name }: any) => name);
    await eventually(() => namesOn(old.api), ['Twice']);

    await old.api.post(`playlists/${playlist}/rename`, { name: 'Doubles' });
    await eventually(() => namesOn(restarted), ['Doubles']);
    t.same(...(await eventually(() => duplicatesOn(restarted), ['Tail'])));
    t.match((await restarted.get(`playlists/${playlist}`)).rules, rules);
  });
});
