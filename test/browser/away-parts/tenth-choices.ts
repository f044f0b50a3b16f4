// Adds the features that are new in 0.10 to the upgrade story: a library, a person who is limited to it, a liked album
// and artist, and a deleted file.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Test } from 'tap';
import { outcomeOf } from '../../../lib/api/trash-client.ts';
import { flac } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import type { Running } from '../../fixtures/houses/upgraded.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';

const songOf = (title: string, frequency: number): Buffer =>
  flac({ seconds: 1, frequency, tags: { title, artist: 'The Ducklings', album: 'Rhymes' } });

export const KIDS_FILES = { 'Children/Ducks.flac': songOf('Ducks', 300) };
const SPARE = { path: 'Children/Spare.flac', bytes: songOf('Spare', 320) };

const namesOf = (list: readonly { name: string }[]): string[] => list.map(({ name }) => name);

export async function makeChoices({ api, http, music }: Running, owner: Browser): Promise<void> {
  await fill(music, { [SPARE.path]: SPARE.bytes });
  await api.post('folders/library', { path: join(music, 'Children'), name: 'Kids' });
  const find = async (title: string): Promise<any[]> => (await api.get(`search?q=${title}`)).songs;
  await eventually(async () => (await find('Spare')).length, 1);

  const [spare] = await find('Spare');
  await api.act('stars', { albums: [spare.albumId], artists: [spare.artists[0].id], starred: true });
  const [{ computer, file, path }] = (await api.post('songs/files', { songs: [spare.id] })).files;
  await outcomeOf(() => api.post('files/delete', { computer, files: [{ file, path }] }));

  await owner.ask('/api/users/add', { name: 'Mia', rank: 'member', password: PASSWORD });
  await owner.ask('/api/users/libraries', { user: 'Mia', libraries: ['Kids'] });
  await eventually(() => songsOfMia(http), ['Ducks']);
}

async function songsOfMia(http: string): Promise<string[] | undefined> {
  const mia = new Browser(http);
  await mia.logIn('Mia', PASSWORD);
  return (await mia.ask('/api/search')).json.songs?.map(({ title }: any) => title);
}

export async function checkLikes(t: Test, api: Listener): Promise<void> {
  const read = async (): Promise<string[]> => {
    const { albums, artists } = await api.get('stars?profile=Anna');
    return namesOf([...albums, ...artists]);
  };
  t.strictSame(...(await eventually(read, ['Rhymes', 'The Ducklings'])), 'the album and its artist are liked');
}

export async function checkChoices(t: Test, { api, http }: Running): Promise<void> {
  await checkLikes(t, api);
  const { id } = (await api.get('libraries')).libraries.find(({ name }: any) => name === 'Kids');
  t.strictSame(namesOf((await api.get(`albums?library=${id}`)).albums), ['Rhymes'], 'the library has its album');
  t.strictSame(await songsOfMia(http), ['Ducks'], 'Mia is limited to it');
}

export async function checkPuttingBack(t: Test, { api, music }: Running): Promise<void> {
  const songs = (await api.get('trash')).songs.map(({ id }: any) => id);
  await outcomeOf(() => api.post('trash/put-back', { songs }));
  t.ok(SPARE.bytes.equals(await readFile(join(music, SPARE.path))), 'the deleted file can be put back');
}
