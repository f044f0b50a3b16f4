// A restore reports what it left out, and only claims that the library had everything when it did.
import t from 'tap';
import type { MergedJson } from '../../../lib/api/recovery.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../lib/limits.ts';
import { anna } from '../../fixtures/parts/annas-queue.ts';
import { backupOf, computer, heron, linesOf, punt, restore, thing } from '../../fixtures/backups/backups.ts';

const skipsOf = ({ skipped }: MergedJson) =>
  Object.fromEntries(Object.entries(skipped).filter(([, count]) => count > 0));

t.test('cleared plays, and everything that has changed since, are reported as skipped', async (t) => {
  const here = computer(t);
  const { plays, ratings, bookmarks, corrections, playlists, privacy } = here.people;
  const { id } = await playlists.create(anna, { name: 'Marsh', songs: [heron] });
  const set = async (value: 1 | 2): Promise<void> => {
    await ratings.rate(anna, thing(heron), value);
    await bookmarks.save(anna, heron, { positionMs: value });
    await corrections.correct(anna, [heron], { year: 2000 + value });
    await playlists.changeDetails(id, { comment: `Take ${value}` });
  };
  await set(1);
  await plays.played(anna, heron, { listenedMs: 60_000 });
  await plays.skipped(anna, punt, { listenedMs: 1_000 });
  const backup = await backupOf(here);
  t.equal((await restore(here, backup)).hadEverything, true);

  await set(2);
  await plays.clear(anna);
  await privacy.setListeningPrivate(anna, true);
  const merged = await restore(here, backup);
  t.strictSame(skipsOf(merged), { clearedPlays: 2, changedSince: 4, lessPrivate: 1 });
  t.strictSame([merged.hadEverything, merged.keys], [false, []]);
});

t.test("entries that don't fit into a playlist are reported", async (t) => {
  const here = computer(t);
  const { id, items } = await here.people.playlists.create(anna, { name: 'Marsh', songs: [heron, heron, heron] });
  const backup = await backupOf(here);
  await here.people.playlists.remove(id, items);
  await here.people.playlists.add(id, { songs: Array(PLAYLIST_ITEMS_MAX - 1).fill(punt) });
  t.strictSame(skipsOf(await restore(here, backup)), { playlistFull: 2 });
});

t.test('records of an unknown type, and added records without a number of their own, are reported', async (t) => {
  const here = computer(t);
  const [header] = linesOf(await backupOf(here));
  const fileWith = (record: object): Buffer =>
    Buffer.from([header, record, { type: 'end', records: 1 }].map((line) => JSON.stringify(line)).join('\n'));
  t.match(await restore(here, fileWith({ type: 'hologram' })), { skipped: { unsupported: 1 }, hadEverything: false });
  const tags = { artist: 'Nobody', title: 'Later', album: '', durationMs: 0 };
  const like = fileWith({ type: 'lateLike', profile: 'anna', tags, atMs: 1 });
  t.match(await restore(here, like), { addedOther: 1, hadEverything: false });
  t.match(await restore(here, like), { addedOther: 0, hadEverything: true });
});
