// The OPAQUE record with which an owner adds a computer. Like an invitation, it uses a prefix that older releases keep
// out of the log, backups and other networks. Each record has its own server setup, so that computers that write
// records while they are apart can't invalidate each other's.
//
// `app-day/<account>/join` -> [binding 16, server setup, registration record, …]
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { deriveFrom, type Network } from '../../../lib/crypto/network-key.ts';
import { opaque } from '../../../lib/crypto/opaque.ts';
import { isHalfId } from '../../../lib/ids.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { Change } from '../../replication/transaction.ts';
import type { AccountId, AccountKeyParts } from './account-records.ts';

export interface JoinRecord {
  readonly binding: Uint8Array;
  readonly serverSetup: string;
  readonly registrationRecord: string;
}

export const JOIN_PART = 'join';
const BINDING_BYTES = 16;

const check = checker('BAD_OPERATION');
const joinKey = (account: AccountId): string => `app-day/${account}/${JOIN_PART}`;

/** Ties a record to one key and one password, because an older release can change either without replacing it. */
export const bindingOf = (network: Network, passwordHash: Uint8Array): Buffer =>
  deriveFrom(network, 'joining', BINDING_BYTES, passwordHash);

export function parseJoinKey(key: string): AccountKeyParts | undefined {
  const account = key.split('/')[1] as AccountId;
  return key === joinKey(account) && isHalfId(account) ? { account, part: JOIN_PART } : undefined;
}

export async function newJoinRecord(account: AccountId, password: string, binding: Uint8Array): Promise<Change> {
  const { serverSetup, registrationRecord } = await opaque('register', { password, userIdentifier: account });
  return { key: joinKey(account), value: encode([binding, serverSetup, registrationRecord]) };
}

/** @throws PeerError BAD_OPERATION */
export function decodeJoinRecord(value: Value): JoinRecord {
  const [binding, setup, record] = decodeTuple(value, 3);
  return {
    binding: check.bytes(binding, { exactly: BINDING_BYTES }),
    serverSetup: check.text(setup, VALUE_BYTES_MAX),
    registrationRecord: check.text(record, VALUE_BYTES_MAX),
  };
}
