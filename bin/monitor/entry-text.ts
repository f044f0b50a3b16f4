// Formats datagrams as text and as JSON.
import { electionWords, handOverWords, passedWords, wonWords } from '../output/coordination-words.ts';
import { plural } from '../output/text.ts';
import type { NameOf } from './coordination-text.ts';
import type { ElectionEvent } from './election-log.ts';
import type { Entry } from './traffic-log.ts';
import type { ClusterEvent } from './machines.ts';
import { type JsonFields, messageJson, messageText } from './message-text.ts';
import { namesJson, namesText } from './names-text.ts';
import type { DatagramContent } from './datagram-decoder.ts';
import { rejectionReason } from './rejections.ts';

export function clusterEventText(news: ClusterEvent, nameOf: NameOf): string {
  if (news.kind === 'coordinates') return `${nameOf(news.peer)} is now the coordinator, term ${news.term}`;
  return passedWords([news.role], { from: news.from && nameOf(news.from), to: nameOf(news.peer) });
}

export function electionEventText(event: ElectionEvent, nameOf: NameOf): string {
  if (event.kind === 'step') return messageText(event.message, event.sender, nameOf, true);

  if (event.kind === 'victory') {
    const { peer, term, before, reason } = event;
    const won = wonWords(nameOf(peer), term);
    return reason === undefined ? won : `${won}: ${electionWords(reason, before && nameOf(before))}`;
  }

  const { roles, to, reason } = event;
  const from = event.from && nameOf(event.from);
  const moved = passedWords(roles, { from, to: nameOf(to), again: event.from === to });
  return reason === undefined ? moved : `${moved}: ${handOverWords(reason, from)}`;
}

/** The name of an entry's sender, or its address if the datagram doesn't identify it. */
export const senderName = ({ content, from }: Entry, nameOf: NameOf): string =>
  'sender' in content && content.sender ? nameOf(content.sender.peer) : from;

export function entryText({ content, overtaken }: Entry, nameOf: NameOf, isTerminal: boolean): string {
  if (content.kind === 'names') return namesText(content.packet);
  if (content.kind !== 'message') return rejectionReason(content) as string;
  const late = overtaken > 0 ? ` (arrived after ${plural(overtaken, 'newer operation')})` : '';
  return messageText(content.message, content.sender.peer, nameOf, isTerminal) + late;
}

/** The JSON for one datagram. Scripts rely on these fields, so fields may be added but never removed. */
export function entryJson({ at, place, from, size, content, news, overtaken }: Entry): JsonFields {
  const sender =
    'sender' in content && content.sender ? { peer: content.sender.peer, counter: content.sender.counter } : {};
  return {
    at: Math.round(at),
    group: place,
    from,
    bytes: size,
    ...sender,
    ...contentJson(content),
    ...(news.length > 0 && { news }),
    ...(overtaken > 0 && { overtaken }),
  };
}

function contentJson(content: DatagramContent): JsonFields {
  switch (content.kind) {
    case 'message':
      return messageJson(content.message);
    case 'names':
      return namesJson(content.packet);
    case 'unknown':
      return { kind: content.kind };
    case 'malformed':
      return { kind: content.kind, why: content.why };
    case 'dropped': {
      const { reason, version, elsewhere } = content;
      return { dropped: reason, ...(version !== undefined && { version }), ...(elsewhere && { elsewhere }) };
    }
  }
}

/** Time of day, in this machine's zone. */
export function clockText(at: number, digits = 3): string {
  const date = new Date(at);
  const local = new Date(at - date.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(11, digits > 0 ? 20 + digits : 19);
}
