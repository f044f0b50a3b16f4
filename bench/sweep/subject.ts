// Prepares a peer for the sweep, with the heavy listener's logins on its own copy of the private house.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Client } from '../../bin/client.ts';
import { toSubsonicSongId } from '../../peer/http/subsonic/ids.ts';
import type { Started } from '../program.ts';
import { download, untilQuiet } from '../scale/cost.ts';
import type { AppPath } from '../scale/requests.ts';
import { threadsCpuMs } from '../scale/usage.ts';
import { apiRequests } from './api-requests.ts';
import { appRequests } from './app-requests.ts';
import { type HeavyHouse, LISTENER, NAMES } from './heavy-house.ts';
import { type Answer, ask, type LeftOut, type SweepRequest } from './request.ts';
import { samplesOf } from './samples.ts';

/** The library to which each kind of person is limited. */
export const LIMITS = { owner: undefined, music: 'Music', kids: NAMES.library } as const;
export type Person = keyof typeof LIMITS;

const OTHER_OWNER = 'Olga';
const PASSWORD = 'seven red boats';
const IDLE_SECONDS_MAX = 90;

export interface Subject {
  readonly peer: Started;
  readonly data: string;
  readonly requests: readonly (SweepRequest | LeftOut)[];
  /** Makes a request, and adds the peer's CPU time to its answer. */
  costOf(name: string, call: number): Promise<Answer & { readonly ms: number }>;
  likeAndPlay(): Promise<void>;
}

/** Background work would be charged to the requests. */
async function untilIdle(client: Client): Promise<void> {
  for (let second = 0; second < IDLE_SECONDS_MAX; second++) {
    // Every song has been analysed already, but that task looks only a minute after the start.
    if ((await client.api('GET /api/work')).busy.every((task) => task === 'analysis')) return;
    await pause(1_000);
  }
}

async function addListener(computer: Client, limit: string | undefined): Promise<{ pass: string; app: AppPath }> {
  await computer.api('POST /api/users/add', { body: { name: OTHER_OWNER, password: PASSWORD, rank: 'owner' } });
  const owner = await computer.as(OTHER_OWNER, PASSWORD);
  const login = { name: LISTENER, password: PASSWORD };
  const account = { ...login, rank: limit ? 'member' : 'owner' } as const;
  // Release 0.10 refuses `samePerson`, and doesn't need it.
  await owner
    .api('POST /api/users/add', { body: { ...account, samePerson: true } })
    .catch(() => owner.api('POST /api/users/add', { body: account }));
  if (limit) await owner.api('POST /api/users/libraries', { body: { user: LISTENER, libraries: [limit] } });

  const { pass } = await computer.api('POST /api/login', { body: login });
  const listener = await computer.as(LISTENER, PASSWORD);
  const { password } = await listener.api('POST /api/users/app-password', { body: { user: LISTENER, label: 'Phone' } });
  const app: AppPath = (name, parameters) => {
    const all = { u: LISTENER, p: password, v: '1.16.1', c: 'bench', f: 'json', ...parameters };
    return `/rest/${name}?${new URLSearchParams(all)}`;
  };
  return { pass, app };
}

export async function subjectOf(peer: Started, { data, music }: HeavyHouse, person: Person): Promise<Subject> {
  const { child, http } = peer;
  const computer = await Client.local(data);
  const token = readFileSync(join(data, 'token'), 'utf8').trim();
  const samples = await samplesOf(computer, music, LIMITS[person] ?? LIMITS.music);
  const { pass, app } = await addListener(computer, LIMITS[person]);
  const requests = [...apiRequests(samples), ...appRequests(samples, app)];
  await untilIdle(computer);
  await untilQuiet(child);

  async function costOf(name: string, call: number): ReturnType<Subject['costOf']> {
    const request = requests.find((each) => each.name === name) as SweepRequest;
    const beforeMs = threadsCpuMs(child);
    const answer = await ask(http, request.needsComputer && person === 'owner' ? token : pass, request, call);
    if (!answer.isBusy) return { ...answer, ms: threadsCpuMs(child) - beforeMs };
    await pause(1_000);
    return costOf(name, call);
  }

  // A music app's calls don't count towards the limit on changes, which would otherwise set the sweep's pace.
  let changes = 0;
  async function likeAndPlay(): Promise<void> {
    const id = toSubsonicSongId(samples.songs[changes % samples.songs.length] as string);
    const isLiking = Math.floor(changes++ / samples.songs.length) % 2 === 0;
    await download(http + app(isLiking ? 'star' : 'unstar', { id }));
    await download(http + app('scrobble', { id }));
  }

  return { peer, data, requests, costOf, likeAndPlay };
}
