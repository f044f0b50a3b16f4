// Importing again, and ratings that wait for their songs, after an import by 0.9 and beside a computer of 0.10.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { runImport } from '../../fixtures/clients/imports.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { NINTH, type Release, releasedMissing, releasedProgram, TENTH } from '../../fixtures/released.ts';
import { networkOf } from '../../fixtures/whole-peer.ts';

const artist = 'Ida Wren';
const anna = profileNamed('Anna');
const { profile } = anna;
const SHORE = { artist, album: 'Shore', year: 2003, titles: ['Pier', 'Gull'], format: 'flac' } as const;
const MARKS = [
  { type: 'rating', song: { artist, title: 'Pier' }, rating: 4 },
  { type: 'hide', song: { artist, title: 'Gull' } },
] as const;
const needsRelease = { skip: releasedMissing() };

const runOn = async (release: Release, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, [releasedProgram(release), ...args])).stdout;

const dataOf = ({ peer }: Computer) =>
  peer.core.people(({ playlists, stars, ratings, hidden }) => ({
    playlists: playlists.all(profile).map(({ songs }) => songs),
    likes: stars.count(profile),
    ratings: ratings.of(profile).map(({ rating }) => rating),
    hidden: hidden.of(profile).length,
  }));
const MARKED = { playlists: [], likes: 0, ratings: [4], hidden: 1 };

async function addShore({ music, peer }: Computer): Promise<void> {
  await writeAlbum(music, SHORE);
  await peer.core.folders.rescan();
}

t.test('the command undoes no unlike or removal after an import by release 0.9', needsRelease, async (t) => {
  const old = await releasedComputer(t, NINTH, {});
  const exports = {
    'YourLibrary.json': { tracks: SHORE.titles.map((track) => ({ artist, album: 'Shore', track })), bannedTracks: [] },
    'Playlist1.json': {
      playlists: [
        { name: 'Walk', items: SHORE.titles.map((trackName) => ({ track: { trackName, artistName: artist } })) },
      ],
    },
  };
  const pathOf = (name: string): string => join(old.data, '..', name);
  for (const [name, content] of Object.entries(exports)) await writeFile(pathOf(name), JSON.stringify(content));
  const command = ['import', ...Object.keys(exports).map(pathOf), '--profile', 'Anna'];
  await runOn(NINTH, ...command, '--data', old.data);
  await old.stop();

  const laptop = await computer(t, 'laptop', old);
  await addShore(laptop);
  await eventually(() => dataOf(laptop), { playlists: [2], likes: 2, ratings: [], hidden: 0 });
  await laptop.peer.core.people(async ({ playlists, stars }) => {
    const { id } = playlists.all()[0]!;
    await playlists.remove(id, [playlists.storedItems(id)[0]!.id]);
    await stars.unstar(anna, [{ what: 'song', id: stars.of(profile)[0]!.song }]);
  });

  const { stdout } = await laptop.run(...command, '--json');
  t.has(JSON.parse(stdout).summary, { likes: { added: 0, known: 2 }, playlistSongs: { added: 0, known: 2 } });
  t.has(await dataOf(laptop), { playlists: [1], likes: 1 });
});

t.test(
  'release 0.10 neither loses nor misreads waiting marks, and restores a backup of them',
  needsRelease,
  async (t) => {
    const old = await releasedComputer(t, TENTH, {});
    const attic = await computer(t, 'attic');
    const play = { type: 'play', song: { artist, title: 'Pier' }, at: Date.UTC(2024, 2, 1) } as const;
    const list = { type: 'playlist', name: 'Walk', songs: [play.song] } as const;
    await runImport(attic.peer, 'Anna', { 'Last.fm': [...MARKS, play, list] });
    await eventually(async () => (await old.api.get('wishlist?profile=Anna')).albums[0]?.plays, 1);
    const backup = join(attic.data, '../backup.gz');
    await attic.run('backup', backup);
    t.match(await runOn(TENTH, 'restore', '--backup', backup, '--data', old.data), /already has/);

    // Left alone, the old computer resolves the play, and so rewrites a part of the record.
    await attic.peer.stop();
    await writeAlbum(old.music, SHORE);
    await old.api.post('folders/rescan', {});
    const shows = async (path: string) => /Pier|Gull/.test(JSON.stringify(await old.api.get(`${path}?profile=Anna`)));
    await eventually(() => shows('plays'), true);
    t.notOk(await shows('stars'));

    const back = await computer(t, 'attic', attic);
    t.strictSame(...(await eventually(() => dataOf(back), { ...MARKED, playlists: [1] })));
  },
);

t.test('waiting marks move to another house with their person', async (t) => {
  const theirs = await computer(t, 'theirs');
  await theirs.peer.core.network.close({ newKey: false });
  await addShore(theirs);
  const ours = await computer(t, 'ours', undefined, { network: `${networkOf(t)}-ours` });
  await ours.peer.core.network.close({ newKey: false });
  await runImport(ours.peer, 'Anna', { iTunes: MARKS });

  const { code } = await theirs.peer.core.network.show();
  t.match(await ours.run('house', 'join', code!, '--bring'), { code: 0 });
  t.strictSame(...(await eventually(() => dataOf(theirs), MARKED)));
});
