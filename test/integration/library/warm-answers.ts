// Whatever happens, a running peer answers like one that has just started and has cached nothing.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { contentId } from '../../../lib/ids.ts';
import { descriptionKey, encodeHolding, type FileDescription } from '../../../lib/music/song.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { effort, seeded } from '../../fixtures/effort.ts';
import { file } from '../../fixtures/parts/library.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const ROUNDS = effort({ short: 8, long: 100 });
const STEPS_PER_ROUND = 4;
const PEOPLE = ['anna', 'ben'];
const ARTISTS = ['Ida Marsh', 'IDA MARSH', 'Nora Feld', 'Ida Marsh feat. Öre', '4 <Tops>', 'Ivo', ''];
const ALBUMS = ['Reeds', 'Tide', ''];
const GENRES = ['Jazz', 'JAZZ', 'Folk', 'Audiobook'];

const APP_CALLS: readonly (readonly [string, Values])[] = [
  ['getArtists', {}],
  ['getArtists', { f: 'xml' }],
  ['getGenres', {}],
  ['getStarred2', {}],
  ['getSongsByGenre', { genre: 'Jazz', count: 99 }],
  ['search3', { query: 'i' }],
  ...['alphabeticalByArtist', 'frequent', 'byGenre', 'byYear'].map(
    (type) => ['getAlbumList2', { type, size: 99, genre: 'Folk', fromYear: 2001, toYear: 2002 }] as const,
  ),
];
const PAGES = ['songs?order=plays&', 'songs?only=loved&', 'songs?only=unplayed&', 'songs?only=alone&', 'songs?'];

t.test('warm answers equal fresh ones, for each person', async (t) => {
  const random = seeded(t);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
  const background = new BackgroundControl();
  background.hold('copies');
  const attic = await settledPeer(t, await home(t), { background });
  const folders = await home(t);
  let peer = await settledPeer(t, folders, { background });
  let isAtticOnline = true;
  const met = async (): Promise<MusicApp> => {
    const { members } = await peer.core.session();
    await until('the attic comes or goes', () => members.isOnline(attic.core.id) === isAtticOnline, Boolean);
    return MusicApp.of(peer);
  };
  let app = await met();

  const files: FileDescription[] = [];
  const announce = async (description: FileDescription, exists: boolean): Promise<void> => {
    const key = descriptionKey(description);
    await (await attic.core.session()).replica.write([{ key, value: exists ? encodeHolding(description) : null }]);
    const hasArrived = async (): Promise<boolean> => {
      const library = await (await peer.core.session()).catalog.library();
      return Boolean(library.entry(description.song)?.exists) === exists;
    };
    await until('the change arrives', hasArrived, Boolean);
  };
  const post = async (path: string, body: object): Promise<void> => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${peer.httpUrl}/api/${path}`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ profile: pick(PEOPLE), ...body }),
    });
    if (!response.ok) throw new Error(await response.text());
  };
  let added = 0;
  const add = (): Promise<void> => {
    const cover = { id: contentId(`cover ${++added}`), place: 'folder' } as const;
    const tags = { title: pick(['Twice', `Song ${added}`]), artist: pick(ARTISTS), album: pick(ALBUMS) };
    files.push(file(`${added}`, { ...tags, genre: [pick(GENRES)], year: pick([2000, 2001, 2002]), cover }));
    return announce(files.at(-1) as FileDescription, true);
  };
  const remove = (): Promise<void> => (files.length > 3 ? announce(files.shift() as FileDescription, false) : add());
  const mark = async (call: string, fields: readonly string[], values?: Values): Promise<void> => {
    const songs: Values[] = (await app.ask('search3', { query: '' })).searchResult3.song;
    await app.ask(call, { u: pick(PEOPLE), id: pick(songs)[pick(fields)], ...values });
  };
  const edits = [
    () => mark(pick(['star', 'star', 'unstar']), ['id', 'albumId', 'artistId']),
    () => mark('setRating', ['id', 'albumId', 'artistId'], { rating: pick([0, 2, 5]) }),
    () => mark('scrobble', ['id']),
    () => post('hidden', { songs: [pick(files).song], hidden: true }),
    () =>
      post('corrections', {
        songs: [pick(files).song],
        ...pick([{ artist: pick(ARTISTS) || 'Zed' }, { genre: pick(GENRES) }, { year: 2001 }]),
      }),
  ];

  async function answers(people: readonly string[]): Promise<Record<string, unknown>> {
    const all: Record<string, unknown> = {};
    const page = async (path: string): Promise<void> => {
      const response = await fetch(`${peer.httpUrl}/api/${path}`);
      if (!response.ok) throw new Error(await response.text());
      all[path] = { ...((await response.json()) as object), version: 0 };
    };
    for (const u of people) {
      for (const [call, values] of APP_CALLS)
        all[JSON.stringify([u, call, values])] = await (await app.send(call, { u, ...values })).text();
      const drawn: Values[] = (await app.ask('getRandomSongs', { u, size: 500, fromYear: 2001 })).randomSongs.song;
      all[`${u} random`] = drawn.map(({ title }) => String(title)).sort();
      for (const path of PAGES) await page(`${path}profile=${u}`);
    }
    for (const path of ['albums?order=random&seed=1', 'artists']) await page(path);
    return all;
  }

  while (files.length < 12) await add();
  await app.ask('star', { artistId: (await app.ask('getArtists')).artists.index[0].artist[0].id });
  for (let round = 0; round < ROUNDS; round++) {
    let warm = {};
    if (round === ROUNDS - 2) {
      await attic.stop();
      isAtticOnline = false;
      await met();
    }
    for (let step = 1; step <= STEPS_PER_ROUND; step++) {
      await pick(isAtticOnline ? [add, add, remove, ...edits] : edits)();
      if (step % 2 === 0) warm = await answers(PEOPLE);
    }
    await peer.stop();
    await rm(join(folders.data, 'catalog.snapshot'), { force: true });
    peer = await settledPeer(t, folders, { background });
    app = await met();
    // The other person asks first this time, which exposes an answer that is kept for the wrong person.
    if (!t.strictSame(warm, await answers(PEOPLE.toReversed()), `round ${round}`)) break;
  }
});
