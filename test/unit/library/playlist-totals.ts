// The totals that lists of playlists keep, compared with totals that are added up from nothing.
import { isDeepStrictEqual } from 'node:util';
import t, { type Test } from 'tap';
import { contentId, type PeerId, type PlaylistId, randomHalfId, type SongId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { PlaylistTotals, type Totals } from '../../../peer/library/playlist-totals.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { ITEM, ITEM_KEY } from '../../../peer/user-data/playlists/playlist-records.ts';
import type { Playlist } from '../../../peer/user-data/playlists/playlist.ts';
import type { Position } from '../../../peer/user-data/playlists/position.ts';
import { SmartLists } from '../../../peer/library/smart-lists.ts';
import type { Correction } from '../../../storage/library/correction.ts';
import { mergedAs, splitAs } from '../../../storage/library/manual-grouping.ts';
import { effort, oneOf, seeded } from '../../fixtures/effort.ts';
import { audioNamed, deleted, deleteSong, emptyLibrary, file, putFiles } from '../../fixtures/parts/library.ts';
import { peopleInMemory } from '../../fixtures/parts/people.ts';

const anna = profileNamed('Anna');
const ben = profileNamed('Ben');
const OTHER = 'b'.repeat(32) as PeerId;
const PLAYED = { all: [{ field: 'plays', op: 'atLeast', value: 1 }] };
const IN_FIRST = { all: [{ field: 'playlist', op: 'is', value: 'First' }] };

function house(t: Test) {
  const corrections = new Map<SongId, Correction>();
  const library = emptyLibrary({ of: ({ ids }) => ids.map((id) => corrections.get(id)).find(Boolean) });
  const catalog = { library: async () => library, soFar: async () => library, settled: async () => undefined };
  const { people, says } = peopleInMemory({
    knowsSong: () => true,
    recordings: () => library.recordings,
    onChange: () => smartLists.changed(),
    onError: (error) => t.error(error),
  });
  const newSmartLists = (): SmartLists => new SmartLists({ people, catalog, wall: () => 1e12, patienceMs: 60_000 });
  const smartLists = newSmartLists();
  const totals = new PlaylistTotals({ people, catalog, smartLists });
  const read = async (): Promise<ReadonlyMap<PlaylistId, Totals>> => {
    await people.settled();
    return totals.of(people.playlists.all());
  };
  return { corrections, library, people, says, smartLists, newSmartLists, totals, read };
}

async function addedUp(
  { library, people, newSmartLists }: ReturnType<typeof house>,
  { id, rules }: Playlist,
): Promise<Totals> {
  const items = await people.playlists.items(id);
  const songs = rules === null ? items.map(({ track }) => track) : await newSmartLists().songs(id);
  const present = songs.flatMap((song) => library.song(song) ?? []);
  return {
    songs,
    missing: items.filter((item) => !library.song(item.track)).length,
    durationMs: present.reduce((sum, { durationMs }) => sum + durationMs, 0),
    covers: [...new Set(present.flatMap((song) => song.cover || song.album?.of.facts.cover || []))].slice(0, 4),
    adders: [...new Set(items.flatMap(({ adder }) => adder ?? []))],
    lastAddedAt: Math.max(0, ...items.map(({ addedAt }) => addedAt)),
  };
}

t.test('kept totals equal computed ones through edits, deleted songs and merges', async (t) => {
  const random = seeded(t);
  const below = (count: number): number => Math.floor(random() * count);
  for (let round = 0; round < effort({ short: 1, long: 100 }); round++) {
    const made = house(t);
    const { corrections, library, people, says, smartLists, totals, read } = made;
    const { playlists } = people;
    const lists = [
      (await playlists.create(anna, { name: 'First' })).id,
      (await playlists.create(ben, { name: 'Second' })).id,
    ];
    await playlists.create(anna, { name: 'Played', rules: PLAYED });
    await playlists.create(ben, { name: 'Copy', rules: IN_FIRST });
    const audio = (): string => `${below(16)}`;
    const song = (): SongId => audioNamed(audio());
    const cover = (): string => contentId<string>('cover', `${below(6)}`);
    const files = new Map<string, FileDescription>();
    // Two audios with the same tags become one track, and the same title on another album one recording.
    const put = (name: string, track: number): void => {
      const tags = { title: `Song ${track}`, track, album: `Album ${below(3)}`, durationMs: 180_000 + below(900) };
      const picture = below(3) === 0 && { cover: { id: cover(), place: 'tags' as const } };
      files.set(name, file(name, { ...tags, ...picture, bitrate: 128_000 + 1_000 * below(99) }));
      announce(name);
    };
    const announce = (name: string, change = (one: FileDescription) => one): void => {
      const described = files.get(name);
      if (described) putFiles(library, audioNamed(name), [change(described)]);
      smartLists.changed();
    };
    const correct = (correction: Correction): void => {
      const name = audio();
      corrections.set(audioNamed(name), correction);
      announce(name);
    };
    const changes: Record<string, (list: PlaylistId) => unknown> = {
      add: (list) => playlists.add(list, { songs: [song(), song()], at: 0, by: oneOf(random, [anna, ben]) }),
      import: (list) => playlists.add(list, { songs: [{ artist: 'A', title: audio(), album: '', durationMs: 1 }] }),
      remove: (list) =>
        playlists.storedItems(list).length > 0 &&
        playlists.remove(list, [oneOf(random, playlists.storedItems(list)).id]),
      move: (list) =>
        playlists.storedItems(list).length > 0 &&
        playlists.move(list, { item: oneOf(random, playlists.storedItems(list)).id, to: 0 }),
      'add elsewhere': (list) => {
        const item = { song: song(), position: 'a1' as Position, addedAt: 1e12 + below(1_000), rest: [] };
        says(OTHER, ITEM_KEY.of({ playlist: list, item: randomHalfId() }), ITEM.encode(item));
      },
      play: () => people.plays.played(anna, song(), { listenedMs: 1 }),
      'new song': () => put(`${files.size}`, 10 + files.size),
      'new song elsewhere': () => put(`other ${files.size}`, 10 + files.size),
      retag: () => put(audio(), 1 + below(3)),
      delete: () => announce(audio(), deleted),
      forget: () => (deleteSong(library, song()), smartLists.changed()),
      return: () => announce(audio()),
      'correct the cover': () => correct({ cover: cover() }),
      'correct the tags': () => correct({ title: 'Song 1', track: 1, album: 'Album 0' }),
      merge: () => correct({ recording: mergedAs(audioNamed('one')) }),
      split: () => correct({ recording: splitAs(`Take ${below(2)}`) }),
      'undo a correction': () => correct({}),
    };
    for (let step = 0; step < 100; step++) {
      const [name, change] = oneOf(random, Object.entries(changes));
      await change(oneOf(random, lists));
      const kept = await read();
      for (const playlist of playlists.all()) {
        const found = kept.get(playlist.id) as Totals;
        const wanted = await addedUp(made, playlist);
        const recordings = new Set(wanted.songs.map((id) => library.recordings.idOf(id)));
        const both = [
          [found, totals.recordingsOf(found, library)],
          [wanted, recordings],
        ];
        if (!isDeepStrictEqual(both[0], both[1]))
          return void t.strictSame(both[0], both[1], `${playlist.name} after "${name}", round ${round}, step ${step}`);
      }
    }
  }
  t.pass('no difference');
});

t.test('a play, a rename, a new song or an edit of another playlist leaves the totals in place', async (t) => {
  const { library, people, read } = house(t);
  const songs = [audioNamed('one')];
  putFiles(library, audioNamed('one'), [file('one')]);
  const { id } = await people.playlists.create(anna, { name: 'First', songs });
  await people.plays.played(ben, audioNamed('one'), { listenedMs: 1 });
  const smart = await people.playlists.create(ben, { name: 'Played', rules: PLAYED });
  const other = await people.playlists.create(ben, { name: 'Other' });
  const before = await read();
  await people.plays.played(anna, audioNamed('one'), { listenedMs: 1 });
  await people.profiles.rename(anna, 'Annie');
  await people.playlists.add(other.id, { songs });
  putFiles(library, audioNamed('two'), [file('two', { track: 2 })]);
  const after = await read();
  t.equal(after.get(id), before.get(id));
  t.equal(after.get(smart.id), before.get(smart.id));
  t.strictSame(after.get(other.id)?.songs, songs);
});
