// Datagrams as lines for people, and as objects for programs.
import { passedWords } from '../output/coordination-words.ts';
import { plural } from '../output/text.ts';
import type { NameOf } from './coordination-text.ts';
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

/** Sender of an entry: its name, or its address where no name can be known. */
export const senderName = ({ said, from }: Entry, nameOf: NameOf): string =>
  'sender' in said && said.sender ? nameOf(said.sender.peer) : from;

export function entryText({ said, overtaken }: Entry, nameOf: NameOf): string {
  if (said.kind === 'names') return namesText(said.packet);
  if (said.kind !== 'message') return rejectionReason(said) as string;
  const late = overtaken > 0 ? ` (arrived after ${plural(overtaken, 'newer operation')})` : '';
  return messageText(said.message, said.sender.peer, nameOf) + late;
}

/** JSON of one datagram. Scripts rely on these fields: new ones may come, and none goes. */
export function entryJson({ at, place, from, size, said, news, overtaken }: Entry): JsonFields {
  const sender = 'sender' in said && said.sender ? { peer: said.sender.peer, counter: said.sender.counter } : {};
  return {
    at: Math.round(at),
    group: place,
    from,
    bytes: size,
    ...sender,
    ...saidFacts(said),
    ...(news.length > 0 && { news }),
    ...(overtaken > 0 && { overtaken }),
  };
}

function saidFacts(said: DatagramContent): JsonFields {
  switch (said.kind) {
    case 'message':
      return messageJson(said.message);
    case 'names':
      return namesJson(said.packet);
    case 'unknown':
      return { kind: said.kind };
    case 'malformed':
      return { kind: said.kind, why: said.why };
    case 'dropped': {
      const { reason, version, elsewhere } = said;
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
