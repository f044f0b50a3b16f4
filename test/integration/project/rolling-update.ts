// A house of 0.10 is updated one computer at a time, while a song plays and people keep using every computer.
import t from 'tap';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { PROGRAM } from '../../fixtures/command.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { GROUP, type Home, home, networkOf, tags } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

/** In the order of their updates. */
const NAMES = ['attic', 'hall', 'porch'] as const;
type Name = (typeof NAMES)[number];

/** More than sockets and players buffer, so each part needs a computer that is running at the time. */
const PART_BYTES = 12e6;
const LONG_SONG = wav(tags('Long'), 'long', 4 * PART_BYTES);
/** One round comes before the updates, and two come with each. */
const ROUNDS = 1 + 2 * NAMES.length;

const titleOf = (name: Name, round: number): string => `${name} ${round}`;
const songOf = (title: string): Buffer => wav(tags(title), title, 100_000);

/** Plays a song at the pace of its caller, and keeps the bytes. */
class Player {
  readonly chunks: Uint8Array[] = [];
  #position = 0;
  #reader: ReadableStreamDefaultReader<Uint8Array> | undefined;

  /** Requests the rest of the song, as an app does when it has lost its computer. */
  async connect(url: string): Promise<void> {
    const response = await fetch(url, { headers: { range: `bytes=${this.#position}-` } });
    this.#reader = response.body!.getReader();
  }

  disconnect(): Promise<void> {
    return this.#reader!.cancel();
  }

  /** @returns false if the response ended first */
  async play(bytes: number): Promise<boolean> {
    const end = this.#position + bytes;
    while (this.#position < end) {
      const { value } = await this.#reader!.read();
      if (!value) return false;
      this.chunks.push(value);
      this.#position += value.length;
    }
    return true;
  }
}

t.test('a house of 0.10 is updated one computer at a time', { skip: releasedMissing() }, async (t) => {
  const start = async (name: Name, program: string, { music, data }: Home) => {
    // Without a cache, a song of another computer always comes over the network.
    const options = [
      '--name',
      name,
      '--cache',
      '0',
      '--network',
      networkOf(t),
      '--group',
      `${GROUP.host}:${GROUP.port}`,
    ];
    const started = await startProgram(t, program, [music, '--data', data, ...options]);
    return { ...started, name, music, data, api: new Listener(started.http, { music, data }) };
  };
  const install = async (name: Name) => {
    const folders = await home(t);
    const titles = Array.from({ length: ROUNDS }, (_, round) => titleOf(name, round));
    await fill(folders.music, Object.fromEntries(titles.map((title) => [`${title}.wav`, songOf(title)])));
    if (name !== 'porch') await fill(folders.music, { 'Long.wav': LONG_SONG });
    return start(name, releasedProgram(TENTH), folders);
  };
  let [attic, hall, porch] = await Promise.all([install('attic'), install('hall'), install('porch')]);
  type Running = typeof attic;

  for (const { api } of [attic, hall, porch])
    await eventually(async () => (await api.get('search')).total, NAMES.length * ROUNDS + 1);
  const { songs } = await porch.api.get('search?limit=100');
  const idOf = (title: string): string => songs.find((song: any) => song.title === title).id;
  const audioUrl = ({ http }: Running, title: string): string => `${http}/api/songs/${idOf(title)}/audio?original=1`;

  const shared = await attic.api.act('playlists', { name: 'Shared' });
  const chosen: string[] = [];
  const sortedTitles = (entries: any[]): string[] => entries.map(({ song }) => song?.title).sort();
  const seenOn = async ({ api }: Running) => ({
    likes: sortedTitles((await api.get('stars?profile=Anna')).stars),
    playlists: (await api.get('playlists')).map(({ name }: any) => name).sort(),
    shared: sortedTitles((await api.get(`playlists/${shared.id}`)).items),
    deletedSongs: (await api.get('trash')).total,
  });
  const expected = () => {
    const titles = chosen.toSorted();
    return { likes: titles, playlists: ['Shared', ...titles], shared: titles, deletedSongs: 0 };
  };

  let round = 0;
  /** Each computer likes a song, makes a playlist and adds to the shared one. The others must see and play it. */
  async function useComputers(when: string, ...running: Running[]): Promise<void> {
    for (const one of running) await eventually(() => seenOn(one), expected());

    for (const { api, name } of running) {
      const title = titleOf(name, round);
      await api.act('stars', { songs: [idOf(title)], starred: true });
      await api.act('playlists', { name: title });
      await api.post(`playlists/${shared.id}/add`, { songs: [idOf(title)] });
      chosen.push(title);
    }

    for (const one of running) {
      t.strictSame(...(await eventually(() => seenOn(one), expected())), `${one.name} has every change ${when}`);
      for (const title of chosen.slice(-running.length)) {
        const bytes = Buffer.from(await (await fetch(audioUrl(one, title))).arrayBuffer());
        t.ok(bytes.equals(songOf(title)), `${one.name} plays ${title} ${when}`);
      }
    }
    round += 1;
  }

  await useComputers('before the updates', attic, hall, porch);
  const { peer, members } = await porch.api.get('status');
  t.hasStrict(
    [peer, ...members],
    NAMES.map(() => ({ version: TENTH })),
    'the house runs the release',
  );

  const player = new Player();
  await player.connect(audioUrl(porch, 'Long'));
  await player.play(PART_BYTES / 2);

  // One request to the porch outlasts the updates of both computers that have the song.
  await attic.stop();
  t.ok(await player.play(PART_BYTES), 'the song plays on from the hall, which is not updated');
  await useComputers('while the attic is off', hall, porch);
  attic = await start('attic', PROGRAM, attic);
  await useComputers('after the first update', attic, hall, porch);

  await hall.stop();
  t.ok(await player.play(PART_BYTES), 'and from the updated attic');
  await useComputers('while the hall is off', attic, porch);
  hall = await start('hall', PROGRAM, hall);
  await useComputers('after the second update', attic, hall, porch);

  await player.disconnect();
  await porch.stop();
  await player.connect(audioUrl(hall, 'Long'));
  t.ok(await player.play(PART_BYTES / 2), 'and through the updated hall');
  await useComputers('while the porch is off', attic, hall);
  porch = await start('porch', PROGRAM, porch);
  await useComputers('after the last update', attic, hall, porch);

  await player.disconnect();
  await player.connect(audioUrl(porch, 'Long'));
  await player.play(Infinity);
  t.ok(Buffer.concat(player.chunks).equals(LONG_SONG), 'the song has played without a wrong byte');
});
