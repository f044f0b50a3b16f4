// What peers show of what people made, and when they show the same. A digest says that the same operations won; the views are
// looked at beside it, because a wrong index shows wrong things under a right digest.
import type { Test } from 'tap';
import type { CorrectionsJson } from '../../lib/api/corrections.ts';
import type { HiddenJson } from '../../lib/api/hidden.ts';
import { type Api, Refusal } from './api.ts';
import { until } from './until.ts';

export interface View {
  /** By id, with the items in order. */
  readonly playlists: readonly {
    readonly id: string;
    readonly name: string;
    readonly owner: string;
    readonly items: readonly { readonly id: string; readonly song: string }[];
  }[];
  /** Songs by profile, the last one first. */
  readonly stars: { readonly [profile: string]: readonly string[] };
  readonly hidden: { readonly [profile: string]: readonly string[] };
  /** Titles that people put right, by song. */
  readonly titles: { readonly [song: string]: string };
}

/** The first version knows neither hidden songs nor corrections. */
const known = <T>(answer: Promise<T>): Promise<T | undefined> =>
  answer.catch((error: unknown) => {
    if (error instanceof Refusal && error.code === 'NOT_FOUND') return undefined;
    throw error;
  });

export async function viewOf(api: Api, profiles: readonly string[]): Promise<View> {
  const playlists = await Promise.all((await api.playlists()).map(({ id }) => api.playlist(id)));
  return {
    playlists: playlists
      .map(({ id, name, owner, items }) => ({ id, name, owner, items: items.map(({ id, songId }) => ({ id, song: songId })) }))
      .sort((a, b) => (a.id < b.id ? -1 : 1)),
    stars: Object.fromEntries(await Promise.all(profiles.map(async (profile) => [profile, await api.stars(profile)] as const))),
    hidden: Object.fromEntries(await Promise.all(profiles.map(async (profile) => [profile, (await known(api.get<HiddenJson>(`/api/hidden?profile=${profile}`)))?.songs ?? []] as const))),
    titles: Object.fromEntries((await known(api.get<CorrectionsJson>('/api/corrections')))?.corrections.map(({ songId, song }) => [songId, song?.title ?? '']).sort() ?? []),
  };
}

/** Waits until all digests are equal. @returns milliseconds */
export async function sameDigest(peers: readonly Api[]): Promise<number> {
  const { ms } = await until(
    `${peers.length} peers have one digest`,
    async () => Object.fromEntries(await Promise.all(peers.map(async (peer) => [peer.host.name, await peer.digest().catch(String)] as const))),
    (digests) => new Set(Object.values(digests)).size === 1,
  );
  return ms;
}

/** Claims that all peers show the same: what people made, and the log of it. @returns what */
export async function claimSameView(t: Test, peers: readonly [Api, ...Api[]], profiles: readonly string[]): Promise<View> {
  const [first, ...others] = peers;
  // views follow the operations by a moment
  const view = await viewOf(first, profiles);
  for (const other of others)
    t.same(await viewOf(other, profiles), view, `${other.host.name} shows what ${first.host.name} shows`);

  // A role can be handed over between two readings, which adds an event.
  const readLogs = (): Promise<string[]> => Promise.all(peers.map(async (peer) => gist(await peer.log()).join('\n')));
  await t.resolves(until('the logs are equal', readLogs, (logs) => new Set(logs).size === 1), 'all have the same log');
  return view;
}

/** Whether an event is settled, and how its origin is called, depends on who looks. */
const gist = (events: Awaited<ReturnType<Api['log']>>): string[] =>
  events.map(({ lamport, origin, epoch, seq, key, deleted }) => [lamport, origin, epoch, seq, key, deleted === true].join(' '));
