// Repeats an import that the real release 0.6 made, after an upgrade.
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import t from 'tap';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, releasedProgram, SIXTH } from '../../fixtures/released.ts';
import { flac } from '../../fixtures/audio.ts';
import { settled } from '../../fixtures/settled.ts';

const artist = 'Ida Wren';
const OWNED = ['Pier', 'Cliff', 'Dune'];
/** Reef is bought after the upgrade, and Fog never. Release 0.6 doesn't recognise Dune. */
const TITLES = ['Pier', 'Cliff - 2011 Remaster', 'Dune - 2012 - Remaster', 'Reef', 'Fog'];
const album = 'Tides - EP';
const table = (header: string, row: (title: string, day: number) => string): string =>
  [header, ...TITLES.map((title, i) => row(title, i + 1))].join('\n');

const EXPORTS = {
  'Playlist1.json': JSON.stringify({
    playlists: [
      {
        name: 'Walk',
        items: [...TITLES, 'Pier'].map((trackName) => ({
          track: { trackName, artistName: artist, albumName: album },
          addedDate: '2019-03-04',
        })),
      },
    ],
  }),
  'StreamingHistory0.json': JSON.stringify(
    TITLES.map((trackName, i) => ({
      endTime: `2024-03-0${i + 1} 10:00`,
      artistName: artist,
      trackName,
      msPlayed: 9e4,
    })),
  ),
  'Run.csv': table(
    'Track URI,Track Name,Artist Name(s),Album Name,Added At',
    (title, day) => `spotify:track:${day},${title},${artist},${album},2019-03-04T12:00:00Z`,
  ),
  'Library.csv': table(
    'Track name,Artist name,Album,Playlist name,Type,ISRC',
    (title) => `${title},${artist},${album},Swim,Playlist,`,
  ),
  'scrobbles.csv': table('uts,artist,album,track', (title, day) => `${16e8 + day * 1e5},${artist},${album},${title}`),
};

async function contentsOn(one: Computer) {
  await settled(one);
  const playlists = [];
  for (const { id } of await one.api.get('playlists')) playlists.push((await one.api.get(`playlists/${id}`)).items);
  const played = await one.peer.core.people(({ plays }) => plays.of(profileNamed('Anna').profile));
  return {
    playlists: playlists.map((items) => items.map(({ id, songId, addedAtMs }: any) => ({ id, songId, addedAtMs }))),
    plays: played.map(({ times }) => times),
    wanted: (await one.api.get('wishlist?profile=Anna')).albums.map(({ plays }: any) => plays),
  };
}

for (const first of ['older', 'newer'])
  t.test(
    `nothing is duplicated, and the ${first} import can be undone first`,
    { skip: releasedMissing() },
    async (t) => {
      const music = OWNED.map((title, i) => [
        `${title}.flac`,
        flac({ frequency: 300 + i * 50, tags: { artist, title, album: 'Tides', track: i + 1 } }),
      ]);
      const old = await releasedComputer(t, SIXTH, Object.fromEntries(music));
      await old.api.album('Tides', OWNED.length);
      const pathOf = (name: string): string => join(old.data, '..', name);
      for (const [name, text] of Object.entries(EXPORTS)) await writeFile(pathOf(name), text);
      const command = ['import', ...Object.keys(EXPORTS).map(pathOf), '--profile', 'Anna'];
      await promisify(execFile)(process.execPath, [releasedProgram(SIXTH), ...command, '--data', old.data]);
      const [older] = await old.api.get('imports');
      await old.stop();

      await writeAlbum(old.music, { artist, album: 'Shoals', year: 2003, titles: ['Reef'], format: 'flac' });
      const laptop = await computer(t, 'laptop', old);
      const before = await contentsOn(laptop);
      t.match(before, { playlists: [{ length: 5 }, { length: 5 }, { length: 6 }], plays: [2, 2, 2, 2] });
      t.match(await laptop.run(...command), { code: 0 });
      t.strictSame(await contentsOn(laptop), before);

      const newer = (await laptop.api.get('imports')).find(({ id }: any) => id !== older.id);
      const [one, other] = first === 'older' ? [older, newer] : [newer, older];
      await laptop.api.post(`imports/${one.id}/undo`, {});
      t.strictSame(await contentsOn(laptop), before, 'the other import still lists everything');
      await laptop.api.post(`imports/${other.id}/undo`, {});
      t.strictSame(await contentsOn(laptop), { playlists: [], plays: [], wanted: [] });

      await laptop.run(...command);
      const [run, , walk] = (await contentsOn(laptop)).playlists;
      for (const items of [run, walk]) t.equal(items[0].addedAtMs, Date.UTC(2019, 2, 4, 12), 'new entries are dated');
    },
  );
