// Playlists that follow their files in a music folder.
import { cp, mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { messageOf } from '../../../lib/errors.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import {
  DUSK,
  homeWithPlaylist,
  m3u,
  playlistsOn,
  save,
  shows,
  storedOn,
} from '../../fixtures/music/followed-playlist.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { replace } from '../../fixtures/replace.ts';
import { settled } from '../../fixtures/settled.ts';
import { home, networkOf } from '../../fixtures/whole-peer.ts';

t.jobs = TESTS_AT_ONCE;

const follow = ({ api }: Computer, path: string) => api.act('playlists/import', { path, follow: true });
const rescan = ({ api }: Computer) => api.post('folders/rescan', {});

t.test('converting a playlist keeps its old version in the trash, if the file lacks one of its songs', async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat', 'Moth', 'Fox']);
  const attic = await computer(t, 'attic', folders);
  const { api } = attic;
  const trashed = () => attic.peer.core.people(({ playlists }) => playlists.recentlyDeleted());
  const { id } = await api.act('playlists/import', { path: folders.file });
  await follow(attic, folders.file);
  t.strictSame(await trashed(), []);
  await attic.peer.core.people(({ playlists }) => playlists.following.detach(id));
  await save(folders.file, ['Toad', 'Owl', 'Moth', 'Fox']);
  await follow(attic, folders.file);
  t.same(...(await shows(api, 'Evening (follows): Toad Owl Moth Fox')));
  for (const { id } of await trashed()) await attic.peer.core.people(({ playlists }) => playlists.restore(id));
  t.match((await playlistsOn(api)).join('\n'), /: Owl Bat Moth Fox$/m);
});

t.test('an edit that arrives during a conversion is refused, instead of being lost', async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat', 'Moth']);
  const attic = await computer(t, 'attic', folders);
  const { id } = await attic.api.act('playlists/import', { path: folders.file });
  await save(folders.file, ['Owl', 'Moth']);
  const { playlists } = (await attic.peer.core.session()).people;
  const trash = playlists.delete.bind(playlists);
  let edit: Promise<unknown> | undefined;
  replace(t, playlists, 'delete', (...args) => {
    edit = playlists.move(id, { item: playlists.storedItems(id)[0]!.id, to: 2 }).catch(messageOf);
    return trash(...args);
  });
  await follow(attic, folders.file);
  t.match(await edit, /follows a playlist file/);
});

t.test('a new playlist is private if its owner has a private one of that name', async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat']);
  const attic = await computer(t, 'attic', folders);
  const songs = [{ artist: 'Ida Wren', title: 'Wave', album: '', durationMs: 0 }];
  await attic.peer.core.people(({ playlists, profiles }) =>
    playlists.create(profiles.named('Anna'), { name: 'evening', songs, visibility: 'private' }),
  );
  await follow(attic, folders.file);
  const all = await attic.peer.core.people(({ playlists }) => playlists.all().map(({ visibility }) => visibility));
  t.strictSame(all, ['private', 'private']);
});

t.test(
  'an imported playlist is converted, takes the changes of its file, and is read-only until detached',
  async (t) => {
    const folders = await homeWithPlaylist(t, ['Owl', 'Bat', 'Moth', 'Fox']);
    const attic = await computer(t, 'attic', folders);
    const { api } = attic;
    const { id } = await api.act('playlists/import', { path: folders.file });
    t.match(await attic.run('playlist', 'import', folders.file, '--follow', '--profile', 'Anna'), {
      stdout: /^Updated/,
    });

    await save(folders.file, ['Toad', 'Owl', 'Moth', 'Owl', 'Newt']);
    t.same(...(await shows(api, 'Evening (follows): Toad Owl Moth Owl Newt?')));
    await writeAlbum(folders.music, { ...DUSK, titles: ['Newt'] });
    const lacking = () =>
      attic.peer.core.people(({ playlists }) => playlists.storedItems(id).filter(({ rest }) => rest[0]));
    t.same(...(await eventually(lacking, [])), 'a song that arrives later is stored by its id');

    const withoutStatus = async () => (await storedOn(attic)).filter((line) => !line.includes('/status '));
    const before = await withoutStatus();
    const half = m3u(['Bat', 'Fox']).slice(0, -4);
    for (const content of [m3u(['Toad', 'Owl', 'Moth', 'Owl', 'Newt']), '', '#EXTM3U\n', half, undefined]) {
      await (content === undefined ? rm(folders.file) : writeFile(folders.file, content));
      await rescan(attic);
      t.same(await withoutStatus(), before, `only the problem is written for ${JSON.stringify(content)}`);
    }
    t.notMatch(before.join(), /Evening\.m3u|Dusk \(flac\)|music/, 'no path is stored');
    await save(folders.file, ['Bat', 'Owl']);
    await rescan(attic);
    t.same(await playlistsOn(api), ['Evening (follows): Bat Owl']);

    const [{ id: item, songId }] = (await api.get(`playlists/${id}`)).items;
    const edits = { add: { songs: [songId] }, remove: { items: [item] }, move: { item, to: 1 } };
    for (const [edit, body] of Object.entries(edits))
      await t.rejects(api.post(`playlists/${id}/${edit}`, body), /follows a playlist file.*playlist detach/);
    const [password] = await attic.peer.core.appPasswords();
    const app = async (call: string): Promise<any> =>
      (
        (await (
          await fetch(`${attic.peer.httpUrl}/rest/${call}&u=Anna&p=${password}&v=1.16.1&c=t&f=json`)
        ).json()) as any
      )['subsonic-response'];
    const [listed] = (await app('getPlaylists?')).playlists.playlist;
    t.equal(listed.readonly, true);
    t.match((await app(`createPlaylist?playlistId=${listed.id}`)).error, { message: /playlist detach/ });

    t.match(await attic.run('playlist', 'detach', 'Evening', '--profile', 'Anna'), { code: 0 });
    await api.post(`playlists/${id}/move`, edits.move);
    await save(folders.file, ['Bat', 'Owl', 'Fox']);
    await rescan(attic);
    t.same(await playlistsOn(api), ['Evening: Owl Bat']);
  },
);

t.test('two computers with one file make one playlist, and files that only share a name stay apart', async (t) => {
  const nas = await homeWithPlaylist(t, ['Owl', 'Bat']);
  const other = await home(t);
  const mount = join(dirname(other.music), 'mount');
  await symlink(nas.music, mount, 'junction');
  const [attic, hall] = await Promise.all([computer(t, 'attic', nas), computer(t, 'hall', { ...other, music: mount })]);
  const both = await Promise.all([follow(attic, nas.file), follow(hall, join(mount, 'Evening.m3u'))]);
  t.equal(both[0].id, both[1].id);

  await save(nas.file, ['Fox', 'Bat', 'Owl']);
  await Promise.all([rescan(attic), rescan(hall)]);
  await settled(attic, hall);
  const before = await storedOn(attic);
  await Promise.all([rescan(attic), rescan(hall)]);
  await settled(attic, hall);
  for (const one of [attic, hall]) {
    t.same(await playlistsOn(one.api), ['Evening (follows): Fox Bat Owl']);
    t.same(await storedOn(one), before, 'neither rewrites the other');
  }

  await attic.peer.stop();
  const namesake = join(mount, 'Dusk (flac)', 'Evening.m3u');
  await writeFile(namesake, 'Fox.flac\nBat.flac\nOwl.flac\n');
  await follow(hall, namesake);
  await save(nas.file, ['Moth']);
  t.same(...(await shows(hall.api, 'Evening (follows): Moth', 'Evening-2 (follows): Fox Bat Owl')));
});

t.test('a computer without the files starts following, and detaches while the other one is off', async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat']);
  const [attic, laptop] = await Promise.all([computer(t, 'attic', folders), computer(t, 'laptop')]);
  await laptop.api.album('Dusk', 5);
  const outside = join(dirname(folders.music), 'Evening.m3u');
  await save(outside, ['Fox']);
  for (const one of [attic, laptop]) await t.rejects(follow(one, outside), /not in a music folder/);

  const { id } = await follow(laptop, folders.file);
  const copy = { path: 'Evening.m3u', content: btoa(m3u(['Owl', 'Bat'])), follow: true };
  t.match(await laptop.api.act('playlists/import', copy), { id, isConverted: true }, 'a copy finds the file too');
  const bens = await laptop.api.post('playlists/import', { ...copy, profile: 'Ben' });
  t.not(bens.id, id, "nobody takes over another person's playlist");
  await laptop.api.post(`playlists/${bens.id}/delete`, {});
  await attic.peer.stop();
  t.same(await playlistsOn(laptop.api), ['Evening (follows): Owl Bat']);
  await laptop.api.post(`playlists/${id}/detach`, {});
  await save(folders.file, ['Toad']);
  const back = await computer(t, 'attic', folders);
  await rescan(back);
  t.same(...(await shows(back.api, 'Evening: Owl Bat')));
});

t.test('following survives a rename, a restart, a move, a backup and the trash', async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat']);
  const first = await computer(t, 'attic', folders);
  await follow(first, folders.file);
  await first.api.post('profiles/rename', { from: 'Anna', to: 'Hanna' });
  const backup = join(dirname(folders.music), 'backup.jsonl.gz');
  await first.run('backup', backup);
  const copied = await home(t);
  await cp(folders.music, copied.music, { recursive: true });
  await first.peer.stop();

  const restart = async (): Promise<void> => {
    await save(folders.file, ['Fox', 'Owl']);
    const attic = await computer(t, 'attic', folders);
    t.same(...(await shows(attic.api, 'Evening (follows): Fox Owl')));
    t.match(await attic.run('restore', '--backup', backup), { code: 0 });
    t.same(await playlistsOn(attic.api), ['Evening (follows): Fox Owl'], 'a restore adds no songs to it');
    const cellar = await computer(t, 'cellar', undefined, { network: `${networkOf(t)}-other` });
    await cellar.peer.core.network.close({ newKey: false });
    const { code } = await cellar.peer.core.network.show();
    t.match(await attic.run('house', 'join', code!, '--bring'), { code: 0 });
    await save(folders.file, ['Moth']);
    t.same(...(await shows(cellar.api, 'Evening (follows): Moth')));
  };
  const restore = async (): Promise<void> => {
    const fresh = await computer(t, 'fresh', copied, { network: `${networkOf(t)}-fresh` });
    t.match(await fresh.run('restore', '--backup', backup), { code: 0 });
    await rescan(fresh);
    await save(join(copied.music, 'Evening.m3u'), ['Bat', 'Toad']);
    t.same(...(await shows(fresh.api, 'Evening (follows): Bat Toad')));
    const [{ id }] = await fresh.api.get('playlists');
    await fresh.api.post(`playlists/${id}/delete`, {});
    await rescan(fresh);
    t.same(await playlistsOn(fresh.api), []);
    await fresh.api.post(`playlists/${id}/restore`, {});
    t.same(await playlistsOn(fresh.api), ['Evening (follows): Bat Toad']);
    await save(join(copied.music, 'Evening.m3u'), ['Owl', 'Bat']);
    t.same(...(await shows(fresh.api, 'Evening (follows): Owl Bat')));
  };
  await Promise.all([restart(), restore()]);
});

t.test('an import follows the files of the music folders, and can be undone', async (t) => {
  const folders = await homeWithPlaylist(t, ['Owl', 'Bat']);
  const attic = await computer(t, 'attic', folders);
  const run = async (...args: string[]): Promise<any> =>
    JSON.parse((await attic.run('import', ...args, '--profile', 'Anna', '--json')).stdout);
  const { id: copied } = await run(folders.music);
  const night = join(folders.music, 'lists', 'Night.m3u');
  await mkdir(dirname(night));
  await writeFile(night, '../Dusk (flac)/Fox.flac\n');
  const elsewhere = join(dirname(folders.music), 'Noon.m3u');
  await save(elsewhere, ['Moth']);
  const { id, summary } = await run(folders.music, elsewhere, '--follow');
  t.match(summary, { playlistFiles: 3, followed: 2, playlists: { added: 2, known: 1 } });
  await writeFile(night, '../Dusk (flac)/Toad.flac\n');
  const followed = ['Evening (follows): Owl Bat', 'Night (follows): Toad', 'Noon: Moth'];
  t.same(...(await shows(attic.api, ...followed)));

  const again = await run(folders.music);
  t.same(await playlistsOn(attic.api), followed, 'an ordinary import makes no second playlists');
  for (const undone of [again.id, id]) await run('--undo', undone, '--yes');
  t.same(await playlistsOn(attic.api), ['Evening: Owl Bat']);
  await run('--undo', copied, '--yes');
  t.same(await playlistsOn(attic.api), []);
});
