// Smart playlists follow changes without another pass over the library, and a preview agrees with its playlist.
import { isDeepStrictEqual } from 'node:util';
import t from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { inTurns } from '../../../lib/async/in-turns.ts';
import type { Listening } from '../../../peer/library/smart-facts.ts';
import { findMatches, type Matches } from '../../../peer/library/smart-matches.ts';
import { findPreview } from '../../../peer/library/smart-preview.ts';
import { decodeRules } from '../../../peer/user-data/playlists/smart/rules.ts';
import { effort, seeded } from '../../fixtures/effort.ts';
import { audioNamed, deleteSong, emptyLibrary, file, putFiles } from '../../fixtures/parts/library.ts';

const RECORDING = '7d1c2f4e-93ab-4c55-8e10-5b6a0f2d9c31';
const RULES = [
  { all: [{ field: 'plays', op: 'is', value: 0 }], order: [{ by: 'random' }], limit: { percent: 50 } },
  { all: [{ field: 'starred', op: 'is', value: true }], order: [{ by: 'plays', descending: true }] },
  { all: [{ field: 'albumPlays', op: 'atLeast', value: 2 }], order: [{ by: 'artistPlays' }], limit: { songs: 9 } },
  { any: ['albumStarred', 'artistStarred'].map((field) => ({ field, op: 'is', value: true })) },
  { all: [{ field: 'year', op: 'is', value: 2001 }] },
  { all: [{ field: 'files', op: 'is', value: 1 }], order: [{ by: 'title', descending: true }], limit: { songs: 20 } },
];

for (const stored of RULES) {
  t.test(`an updated playlist equals a new one and its preview: ${JSON.stringify(stored)}`, async (t) => {
    const random = seeded(t);
    const below = (count: number): number => Math.floor(random() * count);
    const library = emptyLibrary();
    const rules = decodeRules(stored);
    const none = new Map<SongId, never>();
    const groups = { stars: new Set<string>(), ratings: none };
    let listening: Listening = { plays: none, stars: none, skips: none, ratings: none, playlists: none, groups };
    let added = 0;
    const put = (number: number, title: string): void => {
      const tags = { title, artist: `Artist ${below(3)}`, album: `Album ${below(3)}`, year: 2000 + below(2) };
      putFiles(library, audioNamed(`${number}`), [
        file(`${number}`, { ...tags, albumArtist: tags.artist, durationMs: 180_000 + number }),
      ]);
    };
    const some = (): SongId => library.recordings.idOf(audioNamed(`${below(added)}`));
    const cheap = [
      () => put(added, `Song ${added++}`),
      () => (listening = { ...listening, plays: new Map(listening.plays).set(some(), [1, 2].slice(below(2))) }),
      () => (listening = { ...listening, stars: new Map([...listening.stars].slice(-8)).set(some(), 1) }),
    ];
    const changes = [
      ...cheap,
      ...cheap,
      () => put(added++, 'Twice'),
      () => put(below(added), 'Retagged'),
      () => deleteSong(library, some()),
      () => {
        const song = library.song(some());
        const stars = new Set([song?.album?.of.id ?? '', song?.artists[0]?.of.id ?? '']);
        if (song) listening = { ...listening, groups: { ...groups, stars } };
      },
    ];
    const passes = t.capture(library, 'glanceAtTracks', library.glanceAtTracks);
    let before: Matches | undefined;
    const wrong: string[] = [];
    for (let step = 0; step < effort({ short: 200, long: 500 }); step++) {
      const change = changes[below(changes.length)] as (typeof cheap)[number];
      change();
      const search = { library, listening, rules, now: 1e12, seed: 'list' };
      passes();
      before = await inTurns(findMatches(search, before));
      if (passes().length > 0 && step > 0 && cheap.includes(change)) wrong.push(`a whole pass at ${step}`);
      const { songs } = before;
      if (songs.join() !== (await inTurns(findMatches(search))).songs.join()) wrong.push(`songs at ${step}`);

      const shown = below(12);
      const { counts, ...preview } = await inTurns(findPreview(search, shown));
      const durationMs = songs.reduce((sum, id) => sum + library.song(id)!.durationMs, 0);
      const expected = { total: songs.length, durationMs, songs: songs.slice(0, shown) };
      if (!isDeepStrictEqual(preview, expected) || counts.fitting < songs.length) wrong.push(`preview at ${step}`);
    }
    t.strictSame(wrong, []);
    t.ok(before?.songs.length);
  });
}

t.test('a preview lists a recording once, on its first album, from the moment that a second has it', async (t) => {
  const library = emptyLibrary();
  const none = new Map<SongId, never>();
  const groups = { stars: new Set<string>(), ratings: none };
  const listening = { plays: none, stars: none, skips: none, ratings: none, playlists: none, groups };
  const albums = async (descending: boolean): Promise<unknown> => {
    const rules = decodeRules({ all: [{ field: 'plays', op: 'is', value: 0 }], order: [{ by: 'album', descending }] });
    const { songs } = await inTurns(findPreview({ library, listening, rules, now: 1e12, seed: '' }, 6));
    return songs.map((id) => library.song(id)?.albumName);
  };

  putFiles(library, audioNamed('a'), [file('a', { title: 'Tide', album: 'Reeds', recording: RECORDING })]);
  t.strictSame(await albums(false), ['Reeds']);
  putFiles(library, audioNamed('b'), [file('b', { title: 'Tide', album: 'Hits', recording: RECORDING })]);
  t.strictSame([await albums(false), await albums(true)], [['Hits'], ['Reeds']]);
});
