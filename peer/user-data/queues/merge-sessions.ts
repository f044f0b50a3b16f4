// Merges the session records (session-record.ts) that different computers wrote for one queue.
import { compareStamps } from '../../../lib/protocol/operation.ts';
import { readable, type Winners } from '../base/merge.ts';
import { type ListRef, SESSION, type SessionRecord } from './session-record.ts';

/** Chooses the record that counts. It belongs to the latest list, because the pages of earlier lists get overwritten.
 *  Among that list's records, the one with the latest press of a button wins: a device that corrects its position may
 *  not have heard of that press yet. */
export function mergeSessions(winners: Winners): SessionRecord | undefined {
  const records = recordsSinceDeletion(winners);
  const candidates = recordsOfLatestList(records);

  // A record without devices has no time of a press to compare. If it is the newest, it wins whole, with its own timer.
  const [newest] = candidates;
  if (newest?.sounding === undefined) return newest;

  const latestPress = Math.max(...candidates.map(({ sounding }) => sounding?.pressed ?? 0));
  const winner = candidates.find(({ sounding }) => sounding?.pressed === latestPress);
  return winner && withLatestSleep(winner, records);
}

/** The readable records, newest first. Deleting the register cancels every record that was written before. */
function recordsSinceDeletion(winners: Winners): SessionRecord[] {
  const records: SessionRecord[] = [];
  for (const { origin, value } of winners.toSorted((a, b) => compareStamps(b, a))) {
    const isDeletion = value === null;
    if (isDeletion) break;
    const record = readable(value, SESSION.decode);
    if (record) records.push({ ...record, writer: origin });
  }
  return records;
}

const compareLists = (a: ListRef, b: ListRef): number => a.stamp - b.stamp || a.id - b.id;

/** @param records newest first */
function recordsOfLatestList(records: readonly SessionRecord[]): readonly SessionRecord[] {
  // A record without a cursor holds the whole queue itself. If the newest one does, no stored list applies.
  if (!records[0]?.cursor) return records;

  const lists = records.flatMap(({ cursor }) => cursor?.list ?? []);
  const latest = lists.sort(compareLists).at(-1);
  return records.filter(({ cursor }) => cursor?.list.id === latest?.id);
}

/** A sleep timer that runs out pauses the queue and removes itself. */
const mayHaveRunOut = ({ sleep, playing }: SessionRecord): boolean => sleep === undefined && !playing;

/** The sleep timer merges by itself, or it would be lost when a speaker starts the next song at the same moment. Its
 *  running out doesn't count as a change: if that pause loses against the next song, the timer has to fire again. */
function withLatestSleep(winner: SessionRecord, records: readonly SessionRecord[]): SessionRecord {
  const { sleep, sleepChanged } = records
    .filter((record) => !mayHaveRunOut(record))
    .reduce((latest, record) => ((record.sleepChanged ?? 0) > (latest.sleepChanged ?? 0) ? record : latest), winner);
  return { ...winner, sleep, sleepChanged };
}
