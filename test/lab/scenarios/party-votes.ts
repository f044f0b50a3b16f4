// A party whose network is cut in two keeps the songs and votes of both sides.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongJson } from '../../../lib/api/songs.ts';
import { wav } from '../../fixtures/audio.ts';
import { Api } from '../api.ts';
import { type Host, Lab } from '../lab.ts';
import { musicFolder } from '../music.ts';
import { shown } from '../party.ts';
import { programMissing, startPeer } from '../peers.ts';
import { until } from '../until.ts';

t.test('both sides of a cut add songs and vote', { skip: skip || programMissing() }, async (t: Test) => {
  const lab = await Lab.create({ name: 'party-cut', hosts: 2 });
  t.teardown(() => lab.close());
  const [one, other] = lab.hosts as [Host, Host];
  const titles = ['One', 'Two', 'Three', 'Four', 'Five'];
  for (const [i, title] of titles.entries()) {
    const song = wav({
      seconds: 3,
      frequency: 300 + i,
      tags: { title, artist: 'Nora Feld', album: 'Tones', track: i + 1 },
    });
    for (const host of lab.hosts) writeFileSync(join(musicFolder(host), `${i}.wav`), song);
  }
  for (const host of lab.hosts) await startPeer(host, { folders: [musicFolder(host)] });
  const [here, there] = (await Promise.all([one, other].map((host) => Api.open(host)))) as [Api, Api];
  const songs = (): Promise<{ readonly songs: readonly SongJson[] }> => here.get('/api/search?q=');
  const { value: found } = await until('songs are known', songs, (now) => now.songs.length === titles.length);
  const idOf = (title: string): string => found.songs.find((song) => song.title === title)?.id ?? '';
  const post = (api: Api, what: string, profile: string, title: string): Promise<unknown> =>
    api.post(
      `/api/party${what}`,
      what === '/votes' ? { profile, song: idOf(title) } : { profile, songs: [idOf(title)] },
    );
  await here.post('/api/party', { profile: 'Anna', songs: [idOf('One'), idOf('Two')], devices: ['a'.repeat(32)] });
  const becomes = (api: Api, what: string): Promise<unknown> =>
    until(
      `it becomes ${what}`,
      () => shown(api),
      (now) => now === what,
    );
  await becomes(there, 'One Two: ');

  await lab.partition([one], [other]);
  await post(here, '/songs', 'Anna', 'Three');
  await post(here, '/songs', 'Anna', 'Four');
  await post(here, '/votes', 'Anna', 'Four');
  await post(there, '/songs', 'Ben', 'Five');
  await post(there, '/songs', 'Ben', 'Four');
  await post(there, '/votes', 'Ben', 'Four');
  await post(there, '/votes', 'Ben', 'Five');
  await lab.heal();
  const merged = 'One Four: Anna,Ben Five: Ben Three:  Two: ';
  await t.resolves(Promise.all([becomes(here, merged), becomes(there, merged)]), 'both sides keep all songs and votes');
});
