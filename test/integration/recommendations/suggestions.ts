// What to hear next, asked of a real peer in a house with a made-up history. Each reason is compared with what the test
// itself had people do.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { ReasonJson, SuggestionJson } from '../../../lib/api/recommendations.ts';
import type { SongId } from '../../../lib/ids.ts';
import { integerBetween, type Random, seededRandom } from '../../../lib/random.ts';
import type { Peer } from '../../../peer/peer.ts';
import { type Profile, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { wav } from '../../fixtures/audio.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const ARTISTS = 8;
const SONGS_EACH = 4;
const DAY_MS = 86_400_000;
const SONG_MS = 200_000;
const ANNA = profileNamed('Anna');
const PEOPLE = [ANNA, profileNamed('Ben'), profileNamed('Cleo')];

/** Songs that people heard or kept together, as lists. */
interface Done {
  readonly sittings: { readonly person: string; readonly songs: readonly SongId[] }[];
  readonly playlists: { readonly person: string; readonly songs: readonly SongId[] }[];
  readonly loved: { readonly person: string; readonly songs: readonly SongId[] }[];
}

async function houseOf(
  t: Test,
  { artists = ARTISTS } = {},
): Promise<{ readonly peer: Peer; readonly songs: readonly SongId[] }> {
  const { music, data } = await home(t);
  const files = Array.from({ length: artists * SONGS_EACH }, (_, i) => {
    const artist = `Artist ${i % artists}`;
    const tags = { title: `Song ${i}`, artist, album: `Album of ${artist}`, genre: i % 2 === 0 ? 'Folk' : 'Jazz' };
    return writeFile(join(music, `${i}.wav`), wav({ seconds: 1, frequency: 200 + 10 * i, tags }));
  });
  await Promise.all(files);
  const peer = await settledPeer(t, { music, data });
  while ((await songsOf(peer)).length < files.length) await new Promise((resolve) => setTimeout(resolve, 50));
  return { peer, songs: (await songsOf(peer)).map(({ id }) => id as SongId) };
}

const draw = <T>(items: readonly T[], count: number, random: Random): T[] =>
  [...items].sort(() => random() - 0.5).slice(0, count);

/** Lets people play, love and gather songs by chance. */
async function live(peer: Peer, songs: readonly SongId[], random: Random): Promise<Done> {
  const done: Done = { sittings: [], playlists: [], loved: [] };
  for (const [i, who] of PEOPLE.entries()) {
    const favourites = draw(songs, 8, random);
    for (let day = 1; day <= 12; day++) {
      const some = draw(favourites, integerBetween(random, 2, 5), random);
      const began = Date.now() - day * DAY_MS;
      for (const [j, song] of some.entries())
        await peer.core.people(({ plays }) =>
          plays.played(who, song, { at: began + j * SONG_MS, listenedMs: SONG_MS }),
        );
      done.sittings.push({ person: who.name, songs: some });
    }
    const listed = draw(songs, 5, random);
    await peer.core.people(({ playlists }) => playlists.create(who, { name: `List ${i}`, songs: listed }));
    done.playlists.push({ person: who.name, songs: listed });
    const loved = draw(songs, 4, random);
    await peer.core.people(({ stars }) =>
      stars.star(
        who,
        loved.map((id) => ({ what: 'song', id })),
      ),
    );
    done.loved.push({ person: who.name, songs: loved });
  }
  return done;
}

/** Whether a reason is true, by a plain count of what people did. */
function isTrue(
  { kind, song, times, person, genre, year }: ReasonJson,
  suggested: SuggestionJson['song'],
  done: Done,
): boolean {
  const both = (lists: Done['sittings']) =>
    lists.filter(({ songs }) => songs.includes(suggested.id as SongId) && songs.includes(song as SongId));
  const counted = (lists: Done['sittings']): boolean => {
    const found = both(lists);
    const most = Math.max(...PEOPLE.map(({ name }) => found.filter((one) => one.person === name).length));
    return found.length === times && found.filter((one) => one.person === person).length === most;
  };
  switch (kind) {
    case 'played':
      return counted(done.sittings) && (times ?? 0) >= 2;
    case 'playlists':
      return counted(done.playlists);
    case 'loved':
      return counted(done.loved);
    case 'genre':
      return suggested.genre[0] === genre && suggested.year === year;
    default:
      return kind === 'artist' || kind === 'rest';
  }
}

t.test('a house with a history', async (t) => {
  const { peer, songs } = await houseOf(t);
  const nobody = await (await peer.core.session()).suggestions.mixes(profileNamed('Nobody').profile);
  t.ok(nobody.mixes.length > 0, 'before it has one, there are mixes too');
  const done = await live(peer, songs, seededRandom(Number(process.env['SEED'] ?? 22)));

  await t.test('each reason is true', async (t) => {
    const kinds = new Map<string, number>();
    for (const id of songs) {
      for (const { song, why, reason } of await (await peer.core.session()).suggestions.similar(id, { limit: 10 })) {
        kinds.set(reason.kind, (kinds.get(reason.kind) ?? 0) + 1);
        if (!isTrue(reason, song, done)) t.fail(`${song.title}: ${why}`, { reason });
        if (song.id === id) t.fail('a song is not like itself');
      }
    }
    for (const kind of ['played', 'playlists', 'loved', 'genre'])
      t.ok(kinds.get(kind), `${kinds.get(kind)} times ${kind}`);
  });

  await t.test('mixes show their songs, without those that a listener has hidden since', async (t) => {
    const { day, mixes } = await (await peer.core.session()).suggestions.mixes(ANNA.profile);
    t.match(day, /^\d{4}-\d\d-\d\d$/);
    t.equal(mixes[0]?.kind, 'artist', 'an artist of this week');
    const first = await (await peer.core.session()).suggestions.mix(ANNA.profile, '0');
    t.equal(first?.suggestions.length, mixes[0]?.songs);
    t.equal(await (await peer.core.session()).suggestions.mix(ANNA.profile, '9'), undefined);
    const id = first?.suggestions[0]?.song.id as SongId;
    await peer.core.people(({ hidden }) => hidden.hide(ANNA, [{ what: 'song', id }]));
    const left = await (await peer.core.session()).suggestions.mix(ANNA.profile, '0');
    t.notOk(left?.suggestions.some(({ song }) => song.id === id));
    await peer.core.people(({ hidden }) => hidden.unhide(ANNA, [{ what: 'song', id }]));
  });

  await t.test('a listener hears different artists, and never a hidden song', async (t) => {
    const [hidden, from] = songs as [SongId, SongId];
    const {
      song: { artists: [artist] = [] },
    } = (await (await peer.core.session()).suggestions.similar(from, { limit: 1 }))[0] as SuggestionJson;
    await peer.core.people(({ hidden: marks }) =>
      marks.hide(ANNA, [
        { what: 'song', id: hidden },
        { what: 'artist', id: artist?.id ?? '', name: artist?.name ?? '' },
      ]),
    );
    const profile: Profile = ANNA.profile;
    const asked = { liked: [], skipped: [], far: 0.3, profile, heard: [] };
    const radio = await (await peer.core.session()).suggestions.radio({ ...asked, from: [from], limit: 24 });
    const lists = [radio, await (await peer.core.session()).suggestions.similar(from, { limit: 24, profile })];
    for (const list of lists) {
      t.notOk(
        list.some(({ song }) => song.id === hidden || song.artists?.some(({ id }) => id === artist?.id)),
        'nothing hidden',
      );
      const names = list.map(({ song }) => song.artist);
      // where few artists are left, they have to come more often
      for (let i = 0; i + 10 <= 12; i++) {
        const row = names.slice(i, i + 10);
        t.ok(
          row.every((name) => row.filter((other) => other === name).length <= 2),
          row.join(', '),
        );
      }
    }
  });
});

t.test('a person can keep their history out of it, and clear it', async (t) => {
  const {
    peer,
    songs: [one, two, three],
  } = await houseOf(t);
  const play = (song: SongId | undefined, at: number) =>
    peer.core.people(({ plays }) => plays.played(ANNA, song as SongId, { at, listenedMs: SONG_MS }));
  for (const day of [1, 2, 3])
    for (const [i, song] of [one, two].entries()) await play(song, Date.now() - day * DAY_MS + i * SONG_MS);
  const whyTwo = async (): Promise<string | undefined> =>
    (await (await peer.core.session()).suggestions.similar(one as SongId, { limit: 20 })).find(
      ({ song }) => song.id === two,
    )?.reason.kind;
  const charted = async (): Promise<number> =>
    (await (await peer.core.session()).suggestions.charts({ from: 0, to: Date.now(), limit: 9 })).plays;
  t.same([await whyTwo(), await charted()], ['played', 6]);

  await peer.core.people(({ plays }) => plays.setCounts(ANNA, false));
  t.not(await whyTwo(), 'played', 'what she hears does not count');
  t.equal(await charted(), 0);
  t.equal(await peer.core.people(({ plays }) => plays.timesOf(one as SongId, ANNA.profile)), 3, 'it is still her own');

  await peer.core.people(({ plays }) => plays.setCounts(ANNA, true));
  t.equal(await whyTwo(), 'played', 'and counts again when she wants');

  await peer.core.people(({ plays }) => plays.skipped(ANNA, three as SongId, { listenedMs: 2_000 }));
  await peer.core.people(({ plays }) => plays.clear(ANNA));
  t.equal(await peer.core.people(({ plays }) => plays.skipsOf(ANNA.profile).size), 0, 'also no skips');
  t.not(await whyTwo(), 'played');
  t.same(await peer.core.people(({ plays }) => plays.of(ANNA.profile)), [], 'nothing is left');
  const { events } = await peer.core.eventLog.read({ kind: 'last', count: 100 });
  t.notOk(
    events.some(({ kind }) => kind === 'play'),
    'also not in the log',
  );
  await play(three, Date.now() + 1);
  t.match(
    await peer.core.people(({ plays }) => plays.of(ANNA.profile)),
    [{ song: three, times: 1 }],
    'what she plays later counts',
  );
});

t.test('a radio does not end, and learns from skips', async (t) => {
  const { peer, songs } = await houseOf(t, { artists: 3 });
  const [from] = songs as [SongId];
  const heard: SongId[] = [];
  const skipped: SongId[] = [];
  for (let i = 0; i < 3 * songs.length; i++) {
    const [next] = await (
      await peer.core.session()
    ).suggestions.radio({ from: [from], heard, liked: [], skipped, far: 0.3, limit: 1 });
    if (next === undefined) throw new Error(`it ended after ${i} songs`);
    const id = next.song.id as SongId;
    if (i === 0) t.equal(id, from, 'it begins with its song');
    if (id === heard.at(-1)) t.fail('the same song twice in a row');
    if (skipped.includes(id) && heard.length < songs.length - 1)
      t.fail('a skipped song came back while others were left');
    if (i % 5 === 1) skipped.push(id);
    heard.push(id);
  }
  t.equal(new Set(heard.slice(0, songs.length)).size, songs.length, 'every song was heard before one came again');
  await t.rejects(
    (await peer.core.session()).suggestions.radio({
      from: ['f'.repeat(32)],
      heard,
      liked: [],
      skipped,
      far: 0,
      limit: 1,
    }),
    {
      code: 'NOT_FOUND',
    },
  );
});
