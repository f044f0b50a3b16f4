// While the page's computer is new and still fetching the house's data, the page gets that data from the computer that
// is sending it. Requests about the page's own computer stay there.
import { batch } from '@preact/signals';
import { type Output, prepare } from '../../lib/api/request.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { apiHere, send } from './client.ts';
import { changes } from './live.ts';
import { accessToken, fetchWithFailover, fetchWithoutFailover, learnMachines, machines, standIn } from './machines.ts';
import { SIGN } from './requests.ts';
import { joining, openSession, session } from './session.ts';

type Session = Output<'GET /api/session'>;

const POLL_MS = 1_000;
const STATUS = prepare('GET /api/status').path;

/** The session of the page's own computer. Undefined if that is offline. */
const readOwnSession = (): Promise<Session | undefined> =>
  (send({ method: 'GET', path: SIGN }, undefined, fetchWithoutFailover) as Promise<Session>).catch(() => undefined);

/** The session of another computer. Undefined unless it responds, and has all the data itself. */
async function readCompleteSession(url: string): Promise<Session | undefined> {
  const response = await fetchWithFailover(SIGN, { preferred: url, needsComputer: true });
  const theirs = (await response.json()) as Session;
  return response.ok && !theirs.joining && !theirs.refused ? theirs : undefined;
}

/** Passes a login that was made on the other computer to this one, which could not check it until now. */
async function bringLoginHome(token: string): Promise<void> {
  const { path, body } = prepare('POST /api/login-link/own', { query: { sameBrowser: true } });
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const response = await fetchWithoutFailover(path, { method: 'POST', headers, body });
  if (response.ok) await fetch(((await response.json()) as Output<'POST /api/login-link/own'>).url);
}

/** Completes a session of the page's own computer. @returns the session, and the computer that stands in for it */
export async function completeSession(own: Session): Promise<[session: Session, standIn?: string]> {
  if (!own.joining) {
    const token = accessToken.peek();
    if (own.open || own.user !== null || token === null) return [own];
    await bringLoginHome(token);
    return [await apiHere('GET /api/session')];
  }

  void followProgress();
  const { source } = own.joining;
  if (source === undefined) return [own];
  if (machines.peek().every(({ url }) => url !== source.url)) learnMachines([...machines.peek(), source]);
  const theirs = await readCompleteSession(source.url).catch(() => undefined);
  if (theirs === undefined) return [own];
  if (own.open) return [own, source.url];

  // The computer's own login counts for nothing over there, so a person has to log in too.
  const { user } = theirs;
  return [{ ...own, user, owner: own.machine ?? theirs.owner, needsPerson: own.machine && user === null }, source.url];
}

/** The status of the page's own computer, such as its scan, with the size of the whole library. */
export async function completeStatus(theirs: StatusJson): Promise<StatusJson> {
  const own = (await send({ method: 'GET', path: STATUS }, undefined, fetchWithoutFailover).catch(
    () => theirs,
  )) as StatusJson;
  return { ...own, catalog: { ...own.catalog, songs: theirs.catalog.songs, indexingPercent: null } };
}

let isFollowing = false;

/** Polls the page's own computer until the fetch is over, because the page follows the other computer's events. */
async function followProgress(): Promise<void> {
  if (isFollowing) return;
  isFollowing = true;

  do {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    const own = await readOwnSession();
    if (own === undefined) continue;

    if (!own.joining || own.joining.source?.url !== standIn.peek()) await openSession().catch(console.warn);
    else
      batch(() => {
        joining.value = own.joining;
        if (session.peek()?.machine) changes.scan.value += 1;
      });
  } while (joining.peek());
  isFollowing = false;
}
