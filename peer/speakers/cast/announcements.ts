// The mDNS packets with which Cast devices are found.
import dns, { type Answer } from 'dns-packet';
import { cleanName } from '../renderer-name.ts';
import type { CastDevice } from './connection.ts';

const SERVICE = '_googlecast._tcp.local';

/** The content of one record. A device may spread its records over several packets. */
export interface Announcement {
  readonly instance: string;
  readonly isGoodbye: boolean;
  readonly details: Partial<Pick<CastDevice, 'id' | 'name' | 'model' | 'port'>>;
}

export const SEARCH: Buffer = dns.encode({ type: 'query', questions: [{ type: 'PTR', name: SERVICE }] });

export const detailsQuery = (name: string): Buffer =>
  dns.encode({ type: 'query', questions: (['SRV', 'TXT'] as const).map((type) => ({ type, name })) });

/** Groups write their UUID with hyphens, and devices without. */
export const rendererIdOf = (uuid: string): string => `cast:${uuid.replaceAll('-', '').toLowerCase()}`;

function recordsOf(bytes: Buffer): Answer[] {
  // Most mDNS traffic is about other services, and isn't worth decoding.
  if (!bytes.includes('_googlecast')) return [];
  try {
    const { type, answers = [], additionals = [] } = dns.decode(bytes);
    return type === 'response' ? [...answers, ...additionals] : [];
  } catch {
    return [];
  }
}

function detailsOf(record: Answer): Announcement['details'] {
  if (record.type === 'SRV') return { port: record.data.port };
  const pairs = record.type === 'TXT' ? [record.data].flat().map(String) : [];
  const value = (key: string): string => pairs.find((pair) => pair.startsWith(`${key}=`))?.slice(key.length + 1) ?? '';
  const id = rendererIdOf(value('id'));
  if (!/^cast:\w{1,64}$/.test(id)) return {};
  return { id, name: cleanName(value('fn')), model: cleanName(value('md')) };
}

/** Ignores a packet that only names other addresses than its sender's, such as one repeated from another subnet. */
export function readAnnouncements(bytes: Buffer, sender: string): Announcement[] {
  const records = recordsOf(bytes);
  const addresses = records.flatMap((record) => (record.type === 'A' ? record.data : []));
  if (addresses.length > 0 && !addresses.includes(sender)) return [];
  return records.flatMap((record) => {
    if (record.type !== 'SRV' && record.type !== 'TXT' && !(record.type === 'PTR' && record.name === SERVICE))
      return [];
    const instance = record.type === 'PTR' ? record.data : record.name;
    const isGoodbye = record.ttl === 0;
    // A device may withdraw its former TXT record whenever its status changes.
    if (!instance.endsWith(`.${SERVICE}`) || (isGoodbye && record.type === 'TXT')) return [];
    return { instance, isGoodbye, details: detailsOf(record) };
  });
}
