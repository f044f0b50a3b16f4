// Decodes mDNS packets (RFC 6762), by which computers find each other's names, and formats them as text and as JSON.
import { type Answer, decode, type Packet } from 'dns-packet';
import type { JsonFields } from './message-text.ts';

/** Longest datagram that RFC 6762 allows (section 17). */
const BYTES_MAX = 9_000;
/** The most records, and the most questions, that are kept from one packet. A printer sends a dozen records. */
const RECORDS_MAX = 32;
/** The most questions and records that one line lists. */
const NAMED_MAX = 6;
/** Longest text of one record. */
const TEXT_MAX = 100;

export interface NamesRecord {
  readonly type: string;
  readonly name: string;
  /** The seconds for which the record is valid. 0 withdraws it. */
  readonly ttl: number;
  readonly data: string;
}

/** A datagram of mDNS. */
export interface NamesPacket {
  readonly kind: 'query' | 'response';
  readonly questions: readonly Pick<NamesRecord, 'type' | 'name'>[];
  /** Answers, then additional records. In a query, names that its sender would like to take. */
  readonly records: readonly NamesRecord[];
  /** The number of records and questions that were cut off by `RECORDS_MAX`. */
  readonly more: number;
}

/** @throws Error if the bytes are no DNS */
export function decodeNames(bytes: Uint8Array): NamesPacket {
  if (bytes.byteLength > BYTES_MAX) throw new Error(`packet too large for mDNS (${bytes.byteLength} bytes)`);
  const packet: Packet = decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength));
  const { questions = [], answers = [], authorities = [], additionals = [] } = packet;
  const isQuery = packet.type === 'query';
  // The answers in a query are those that its sender knows already.
  const records = (isQuery ? authorities : [...answers, ...additionals]).filter(
    ({ type }) => type !== 'OPT' && type !== 'NSEC',
  );
  return {
    kind: isQuery ? 'query' : 'response',
    questions: questions.slice(0, RECORDS_MAX).map(({ type, name }) => ({ type: String(type), name })),
    records: records.slice(0, RECORDS_MAX).map(recordOf),
    more: Math.max(0, records.length - RECORDS_MAX) + Math.max(0, questions.length - RECORDS_MAX),
  };
}

function recordOf(answer: Answer): NamesRecord {
  const { type, name } = answer;
  const { ttl = 0, data } = answer as { readonly ttl?: number; readonly data?: unknown };
  return { type, name, ttl, data: dataText(type, data).slice(0, TEXT_MAX) };
}

function dataText(type: string, data: unknown): string {
  if (typeof data === 'string') return data;
  if (type === 'TXT') return [data].flat().map(String).join(' ');
  if (type === 'SRV') {
    const { target, port } = data as { readonly target: string; readonly port: number };
    return `${target}:${port}`;
  }
  return '';
}

export const namesJson = ({ kind, questions, records, more }: NamesPacket): JsonFields => ({
  kind,
  questions,
  records,
  ...(more > 0 && { more }),
});

const short = (name: string): string => name.replace(/\.local(?=$|:)/, '');
/** The part of a service instance's name that people chose, which comes before the service type. */
const labelOf = (name: string): string => name.replace(/\._.*$/, '');

const asked = ({ type, name }: Pick<NamesRecord, 'type' | 'name'>): string =>
  type === 'PTR' ? `who offers ${short(name)}?` : `where is ${short(name)}?`;

function told({ type, name, ttl, data }: NamesRecord): string {
  const end = ttl === 0 ? ' (withdrawn)' : '';
  if (name.startsWith('_services.')) return `service available: ${short(data)}${end}`;
  if (type === 'PTR') return `${labelOf(short(data))} offers ${short(name)}${end}`;
  if (type === 'SRV') return `${labelOf(name)} is at ${short(data)}${end}`;
  if (type === 'A' || type === 'AAAA') return `${short(name)} is ${data}${end}`;
  return type === 'TXT' ? `${labelOf(name)} has TXT ${data}${end}` : `${type} of ${short(name)}`;
}

export function namesText({ kind, questions, records, more }: NamesPacket): string {
  // TXT records add little to a line that says where a service is, so they are only shown if there are no others.
  const main = records.filter(({ type }) => type !== 'TXT');
  const parts = [...(kind === 'query' ? questions.map(asked) : []), ...(main.length > 0 ? main : records).map(told)];
  const left = parts.length - NAMED_MAX + more;
  const named = [...parts.slice(0, NAMED_MAX), ...(left > 0 ? [`${left} more`] : [])].join('; ');
  return kind === 'query' && records.length > 0 ? `checking for name conflicts: ${named}` : named || 'nothing';
}
