// Names typed with a space more or less, or with a typo, in the web app, music apps and commands.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import { flac } from '../../fixtures/audio.ts';
import { type Ended, quickly } from '../../fixtures/command.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const SONGS = [
  { title: 'Sugarcane', artist: 'Marisol Quay', album: 'Salt Roads', track: 1 },
  { title: 'Moon Light', artist: 'Marisol Quay', album: 'Salt Roads', track: 2 },
  { title: 'Seven Hills', artist: 'Fleetfoot Max', album: 'Parasols', track: 1 },
  { title: 'One', artist: 'Ann', album: 'Day Break', track: 1 },
  { title: 'Two', artist: 'Ben', album: 'Daybreak', track: 1 },
  { title: 'Three', artist: 'Cleo', album: 'Break of Day', track: 1 },
];

const EXPECTED: Readonly<Record<string, Readonly<Record<'songs' | 'albums' | 'artists', readonly string[]>>>> = {
  'sugar cane': { songs: ['Sugarcane'], albums: [], artists: [] },
  moonlight: { songs: ['Moon Light'], albums: [], artists: [] },
  'fleet foot max': { songs: ['Seven Hills'], albums: ['Parasols'], artists: ['Fleetfoot Max'] },
  saltroads: { songs: ['Sugarcane', 'Moon Light'], albums: ['Salt Roads'], artists: [] },
  'marisol quai': { songs: ['Sugarcane', 'Moon Light'], albums: ['Salt Roads'], artists: ['Marisol Quay'] },
  daybreak: { songs: ['Two', 'One'], albums: ['Daybreak', 'Day Break'], artists: [] },
  'day break': { songs: ['One', 'Three', 'Two'], albums: ['Day Break', 'Break of Day', 'Daybreak'], artists: [] },
};

const namesOf = (things: readonly { readonly name?: string; readonly title?: string }[] = []): unknown[] =>
  things.map(({ name, title }) => title ?? name);

t.test('search forgives a space or a typo', async (t) => {
  const here = await home(t);
  for (const [i, tags] of SONGS.entries())
    await writeFile(join(here.music, `${tags.title}.flac`), flac({ frequency: 300 + i * 10, tags }));
  const app = await MusicApp.of(await settledPeer(t, here));
  await app.songs(SONGS.length);
  const client = await Client.any(here.data);
  const command = (...args: readonly string[]): Promise<Ended> => quickly(...args, '--data', here.data);

  await t.test('the web app, music apps and commands find the same', async (t) => {
    for (const [q, expected] of Object.entries(EXPECTED)) {
      const { songs, albums, artists } = await client.api('GET /api/search', { query: { q, groups: true } });
      t.same({ songs: namesOf(songs), albums: namesOf(albums), artists: namesOf(artists) }, expected, `app: ${q}`);

      const { song, album, artist } = (await app.ask('search3', { query: q })).searchResult3;
      t.same({ songs: namesOf(song), albums: namesOf(album), artists: namesOf(artist) }, expected, `search3: ${q}`);

      const listed = async (name: string): Promise<unknown[]> =>
        namesOf(JSON.parse((await command(name, q, '--json')).stdout));
      const byCommands = {
        songs: await listed('search'),
        albums: await listed('albums'),
        artists: await listed('artists'),
      };
      t.same(byCommands, expected, `commands: ${q}`);
    }
  });

  await t.test('a music app that asks for no songs still gets the artist', async (t) => {
    const { searchResult2 } = await app.ask('search2', { query: 'fleetfot', songCount: 0 });
    t.same(namesOf(searchResult2.artist), ['Fleetfoot Max']);
  });

  await t.test('a command that reads uses a respelled name', async (t) => {
    t.match(await command('albums', '--artist', 'marisol quai'), { code: 0, stdout: /Salt Roads/ });
  });

  await t.test('a command that changes something only suggests it', async (t) => {
    await command('playlist', 'create', 'Trip');
    for (const [meant, ...args] of [
      ['Salt Roads', 'pin', '--album', 'saltroads'],
      ['Salt Roads', 'hide', '--album', 'salt raods'],
      ['Fleetfoot Max', 'hide', '--artist', 'fleet foot max'],
      ['Parasols', 'playlist', 'add', 'Trip', '--album', 'para sols'],
      ['Marisol Quay', 'playlist', 'add', 'Trip', '--artist', 'marisol quai'],
      ['Salt Roads', 'alarm', 'add', '07:00', '--on', 'bedroom', '--album', 'saltroads'],
    ]) {
      const { code, stderr } = await command(...args);
      t.not(code, 0, args.join(' '));
      t.match(stderr, `did you mean '${meant}'?`);
    }
    t.equal((await command('hide', '--album', 'salt roads')).code, 0);
  });

  await t.test('lists are only respelled on request', async (t) => {
    t.equal((await client.api('GET /api/albums', { query: { q: 'saltroads' } })).total, 0);
    t.equal((await client.api('GET /api/artists', { query: { q: 'marisol quai' } })).total, 0);
  });
});
