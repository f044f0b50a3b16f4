// The next entry of a queue, with hidden songs and Repeat.
import t, { type Test } from 'tap';
import type { QueueUpdate } from '../../../lib/api/playback.ts';
import { snapshotOf } from '../../../lib/playback/homecoming.ts';
import {
  firstIndex,
  nextIndex,
  playableIn,
  previousIndex,
  songsToQueue,
  upcomingIn,
} from '../../../lib/playback/next.ts';
import { type JukeboxAction, jukeboxChange } from '../../../peer/playback/jukebox.ts';
import { queuePageJson } from '../../../peer/playback/queue-json.ts';
import type { HouseQueue } from '../../../peer/playback/remote.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { Viewer } from '../../../peer/user-data/viewer.ts';
import { anna, annasQueue, song as songNamed, songs } from '../../fixtures/parts/annas-queue.ts';
import { PHONE } from '../../fixtures/parts/house-in-memory.ts';

/** Capitals are hidden, and a dash is unavailable. */
const entriesOf = (names: string) => [...names].map((song, id) => ({ id, song, isAdded: false }));
const isHidden = (song: string): boolean => /[A-Z]/.test(song);
const rules = {
  isAvailable: ({ song }: { song: string }) => song !== '-',
  isHidden: ({ song }: { song: string }) => isHidden(song),
};

t.test('hidden and unavailable songs are skipped in both directions, and on repeat', async (t) => {
  const list = { entries: entriesOf('Ab-CdE-fG'), index: 4 };
  const canPlay = playableIn(list, rules);
  t.equal(nextIndex(list, { canPlay, repeat: 'off' }), 7);
  t.equal(previousIndex(list, canPlay), 1);
  t.equal(nextIndex(list, { canPlay, repeat: 'one' }), 4);
  t.equal(nextIndex(list, { canPlay, repeat: 'one', isAsked: true }), 7);
  t.equal(nextIndex({ ...list, index: 7 }, { canPlay, repeat: 'off' }), undefined);
  t.equal(nextIndex({ ...list, index: 7 }, { canPlay, repeat: 'all' }), 1);

  const shown = (repeat: 'all' | 'off' | 'one') =>
    Object.values(upcomingIn(list, { canPlay, repeat })).map((some) => some.map(({ song }: any) => song).join(''));
  t.same(
    [shown('off'), shown('all'), shown('one')],
    [
      ['f', ''],
      ['f', 'bd'],
      ['f', 'd'],
    ],
  );
});

t.test('a list with nothing but hidden songs plays, whatever was added to it', async (t) => {
  const entries = [
    ...entriesOf('AB-'),
    { id: 7, song: 'c', isAdded: true },
    { id: 8, song: 'D', isAdded: false, reason: { kind: 'rest' as const } },
  ];
  t.same(entries.map(playableIn({ entries, index: -1 }, rules)), [true, true, false, true, false]);
  t.same(songsToQueue([...'AB'], isHidden), { songs: [...'AB'], at: undefined });
  t.same(songsToQueue([...'AbCD'], isHidden, 2), { songs: [...'bC'], at: 1 });
  t.equal(
    firstIndex(entriesOf('A-BcD'), rules, () => undefined),
    3,
  );
});

t.test('finding the next song looks at few of 10,000 entries', async (t) => {
  let looks = 0;
  const list = { entries: entriesOf('aBc'.repeat(3_400)), index: 6_000 };
  const canPlay = playableIn(list, { isHidden: ({ song }) => ((looks += 1), isHidden(song)) });
  t.equal(nextIndex(list, { canPlay, repeat: 'all' }), 6_002);
  t.ok(looks < 10);
});

function hidingQueue(t: Test) {
  const house = annasQueue(t);
  const shown = async () => (await house.remote.queues())[0] as HouseQueue;
  const nameOf = (song: string | undefined) => [...'abcdefxyz'].find((name) => songNamed(name) === song);
  const update = (change: object) => house.update(change as QueueUpdate);
  return {
    shown,
    update,
    hide: (names: string, who = anna) =>
      house.people.hidden.hide(
        who,
        songs(names).map((id) => ({ what: 'song', id })),
      ),
    /** Lets each song end, and names those that played. */
    async playToEnd(): Promise<string> {
      let played = '';
      for (let now = await shown(); now.place.playing; now = await shown()) {
        played += nameOf(now.queue.songs[now.queue.index]);
        await update({ ended: now.queue.entries[now.queue.index]?.id });
      }
      return played;
    },
  };
}

t.test("a queue skips what its owner has hidden, also later, and ignores other people's hiding", async (t) => {
  const { update, hide, shown, playToEnd } = hidingQueue(t);
  await hide('a');
  await hide('d', profileNamed('Ben'));
  await update({ songs: songs('abcde'), playing: true });
  t.equal((await shown()).next, 2);

  await hide('ce');
  t.equal((await shown()).next, 3, 'speakers preload another song');
  t.equal(await playToEnd(), 'bd');
  t.equal((await shown()).queue.index, 1, 'it returns to the first song that plays');
});

t.test('a hidden song plays if it was tapped or queued on its own', async (t) => {
  const { update, hide, playToEnd } = hidingQueue(t);
  await hide('abxy');
  await update({ songs: songs('abc'), index: 0, playing: true });
  await update({ insert: { songs: songs('x') } });
  await update({ insert: { songs: songs('yz') } });
  await update({ insert: { songs: songs('ab') } });
  t.equal(await playToEnd(), 'axzabc');
});

t.test("a jukebox's list skips hidden songs from its start, but not one that is added on its own", async (t) => {
  const { update, hide, shown, playToEnd } = hidingQueue(t);
  const act = async (action: JukeboxAction) =>
    update(jukeboxChange(action, { who: anna, speaker: PHONE, queue: await shown() })?.update ?? {});
  await hide('acx');
  await act({ kind: 'set', songs: songs('abc') });
  await act({ kind: 'skip', index: 0, starts: true });
  await act({ kind: 'add', songs: songs('x') });
  t.equal(await playToEnd(), 'bx');
});

t.test('a pick survives coming home', async (t) => {
  const { update, hide, playToEnd } = hidingQueue(t);
  await hide('xy');
  const entries = [...'axyzb'].map((name, id) => ({
    id,
    song: { id: songNamed(name) },
    isAdded: name >= 'x',
    isPicked: name === 'x',
  }));
  const source = { name: '', href: '', isLibrary: false, radio: null, isShuffled: false };
  for (const one of snapshotOf({ entries, index: 0, source }, [], () => false).updates) await update(one);
  await update({ playing: true });
  t.equal(await playToEnd(), 'axzb');
});

t.test('a hidden song never takes the place of a removed one', async (t) => {
  const { update, hide, shown } = hidingQueue(t);
  await hide('ce');
  await update({ songs: songs('abcde'), firstEntry: 0, index: 1, playing: true });
  await update({ remove: [1] });
  t.has(await shown(), { place: { index: 2, playing: true } });
  await update({ remove: [3] });
  t.has(await shown(), { place: { index: 0, playing: false } });
});

t.test("a page learns what is skipped, but not what a private listener's hidden songs are", async (t) => {
  const { update, hide, shown } = hidingQueue(t);
  await update({ songs: songs('abc'), playing: true });
  const library = { songs: { getPlayable: async (ids: readonly string[]) => ids.map((id) => ({ id })) as never } };
  const pageFor = async (sees: boolean) =>
    queuePageJson(library, await shown(), { viewer: { seesListeningOf: () => sees } as unknown as Viewer });

  const { version } = await pageFor(true);
  await hide('b');
  const page = await pageFor(true);
  t.not(page.version, version);
  t.same(
    page.entries?.map(({ isSkipped = false }) => isSkipped),
    [false, true, false],
  );
  t.has((await pageFor(false)).entries?.[1], { song: null, isSkipped: true });
});
