// Notifications about new music and about problems in the network.
import { effect } from '@preact/signals';
import type { ApiEventKind } from '../../../lib/api/events.ts';
import type { AlbumJson } from '../../../lib/api/library.ts';
import type { SafeJson } from '../../../lib/api/copies.ts';
import { api, askComputer } from '../../api/client.ts';
import { changes } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { hasAccess, profile, session } from '../../api/session.ts';
import { nameOf, status } from '../../api/status.ts';
import { store, stored, storedJson } from '../../api/stored.ts';
import { queueToast } from '../../components/toast.tsx';
import { uploadersOf } from '../../state/uploads/uploaders.ts';
import { isWanted } from './choice.ts';
import { firstVisit, type Known, learnAlbums, learnTroubles } from './known.ts';
import { folders as folderWords, notices as words } from '../../locales/later-texts.ts';
import { withLink } from '../settings/settings-link.tsx';

const STORED = 'notices';
const STORED_LEFT_OUT = 'noticed-left-out';
const KINDS: readonly ApiEventKind[] = ['catalog', 'members', 'scan'];
/** Changes that say nothing of music. But nobody tells when a disk is pulled out, so these are a reason to look too. */
const OTHER_KINDS: readonly ApiEventKind[] = ['cache', 'userData'];
/** Albums come one by one while a machine reads them. They are told together, when nothing has changed for so long. */
const QUIET_MS = 2_000;
const SELDOM_MS = 60_000;
/** Two windows hear of a change together. The one that looks first writes down that it was told. */
const WINDOWS_MS = 500;
/** New songs are on one computer until copies are made. */
const COPYING_MS = 10 * 60_000;
/** Albums of one answer. More are asked for if all of these are new. */
const SOME = 50;
const ALL = 10_000;
const ALONE = 'alone';

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const albumsBy = async (limit: number): Promise<readonly AlbumJson[]> =>
  (await askComputer('GET /api/albums', { query: { order: 'newest', limit } })).albums;

function unsafeOnOneComputer({ songs, protection }: SafeJson): number {
  return Math.min(songs['1'] ?? 0, protection ? protection.total - protection.songs : Infinity);
}

/** The current problems, each with its grace period. */
function troublesIn(safe: SafeJson): ReadonlyMap<string, number> {
  const troubles = new Map(safe.foldersMissing.map(({ id }) => [id, 0]));
  // Other machines that are on could hold these songs.
  return safe.toDo > 0 && unsafeOnOneComputer(safe) > 0 ? troubles.set(ALONE, COPYING_MS) : troubles;
}

/** Combines albums that arrived together into one message. */
async function musicOf(albums: readonly AlbumJson[]): Promise<string> {
  const uploads = await api('GET /api/uploads').catch(() => undefined);
  const sources = new Set(
    albums.flatMap(({ id, addedBy }) => uploadersOf(id, uploads)[0] ?? nameOf(addedBy ?? '') ?? []),
  );
  return words.added(
    [...sources],
    albums.map(({ name }) => name),
  );
}

const known = (): Readonly<Record<string, Known>> => storedJson(STORED) ?? {};

let timer: ReturnType<typeof setTimeout> | undefined;
let nextAt = Infinity;

function lookIn(ms: number): void {
  clearTimeout(timer);
  nextAt = performance.now() + ms;
  timer = setTimeout(() => {
    nextAt = Infinity;
    look();
  }, ms);
}

/** Looks after some time, unless it looks earlier anyway. */
function lookWithin(ms: number): void {
  if (performance.now() + ms < nextAt) lookIn(ms);
}

function tellLeftOut(): void {
  const leftOut = status.value?.trash?.leftOut;
  if (!leftOut || !session.value?.owner || leftOut.atMs <= Number(stored(STORED_LEFT_OUT))) return;
  store(STORED_LEFT_OUT, String(leftOut.atMs));
  queueToast(withLink(folderWords.newlyLeftOut(leftOut.songs), 'music'));
}

const look = oneAtATime(async () => {
  if (document.hidden || !hasAccess.value) return;

  const person = profile.value;
  const safe = await api('GET /api/safe');
  let albums = await albumsBy(SOME);
  const before = known()[person];
  if (before !== undefined && learnAlbums(before, albums).added.length === SOME) albums = await albumsBy(ALL);

  await sleep(Math.random() * WINDOWS_MS);
  // No other window can come between the next lines.
  tellLeftOut();

  const all = known();
  const mine = all[person];
  const troubles = troublesIn(safe);
  if (mine === undefined) {
    // The first music is no news either.
    if (!safe.scanning)
      store(STORED, JSON.stringify({ ...all, [person]: firstVisit(albums, troubles.keys(), Date.now()) }));
    return;
  }

  const { known: knowsAlbums, added } = learnAlbums(mine, albums);
  const { known: knowsAll, due, nextMs } = learnTroubles(knowsAlbums, troubles, Date.now());
  store(STORED, JSON.stringify({ ...all, [person]: knowsAll }));
  if (nextMs !== undefined) lookWithin(nextMs);

  if (added.length > 0 && isWanted('music')) queueToast(await musicOf(added));
  if (due.includes(ALONE) && isWanted('alone')) queueToast(words.alone(unsafeOnOneComputer(safe)));
  const folders = safe.foldersMissing.filter(({ id }) => due.includes(id));
  if (folders.length > 0 && isWanted('folder')) queueToast(words.folder(folders.map(({ name }) => name)));
});

let isFirst = true;
effect(() => {
  void profile.value;
  for (const kind of KINDS) void changes[kind].value;
  if (!hasAccess.value) return;
  lookIn(isFirst ? 0 : QUIET_MS);
  isFirst = false;
});

effect(() => {
  for (const kind of OTHER_KINDS) void changes[kind].value;
  if (hasAccess.value) lookWithin(SELDOM_MS);
});
