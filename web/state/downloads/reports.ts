// Sends plays and likes, and keeps them until a computer of their own network has them.
import { effect } from '@preact/signals';
import { api, ApiError } from '../../api/client.ts';
import { isConnected, reconnections } from '../../api/live.ts';
import { NoResponseError } from '../../api/machines.ts';
import { offline } from '../../api/offline.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { profile, session } from '../../api/session.ts';
import type { Report } from '../../storage/outbox.ts';
import { isAtHome, type Owner, owner } from './owner.ts';

const RETRY_MS = 30_000;
const TOO_MANY_REQUESTS = 429;

/** @param isLate whether a like has waited. Otherwise it gets the computer's time, as the phone's clock may be wrong. */
function send(report: Report, { networkTag }: Owner, isLate: boolean): Promise<unknown> {
  const [common, { at }] = [{ profile: profile.peek(), networkTag }, report];
  return 'song' in report
    ? api(`POST /api/${report.kind}`, {
        body: { ...common, song: report.song, listenedMs: report.listenedMs, at, once: true },
      })
    : api('POST /api/stars', {
        body: { ...common, [report.kind]: report.ids, starred: report.starred, ...(isLate && { at }) },
      });
}

/** Releases before 0.4 would count a repeated play twice. */
const isOlderComputer = (): boolean => session.peek()?.networkTags === undefined;

const canSend = async (who: Owner): Promise<boolean> => (await isAtHome(who)) && !isOlderComputer();

const sendWaiting = oneAtATime(async () => {
  const who = owner.peek();
  if (!who?.outbox.all().length || !isConnected.peek() || !(await canSend(who))) return;
  for (const report of who.outbox.all()) {
    if (owner.peek() !== who) return;
    await send(report, who, true).catch(async (error: unknown) => {
      // What the right network refuses, such as a like of a deleted song, must not hold up the rest.
      const isRefused = error instanceof ApiError && error.status < TOO_MANY_REQUESTS;
      if (!isRefused || !(await canSend(who))) throw error;
    });
    who.outbox.remove(report);
  }
});

offline.report = async (report) => {
  const who = owner.peek();
  if (!who || (isConnected.peek() && isOlderComputer())) return false;
  if (isConnected.peek() && who.outbox.all().length === 0) {
    try {
      await send(report, who, false);
      return true;
    } catch (error) {
      if (error instanceof ApiError && error.message.startsWith('unknown parameter')) return false;
      if (!(error instanceof NoResponseError) && 'ids' in report) throw error;
    }
  }
  who.outbox.add(report);
  sendWaiting();
  return true;
};

effect(() => {
  void [owner.value, reconnections.value];
  sendWaiting();
});
setInterval(sendWaiting, RETRY_MS);
