// A join record lets an owner add a computer with their password, which the OPAQUE protocol (RFC 9807) checks without
// sending it. Like an invitation, the record uses a prefix that is kept out of the log, backups and other
// networks. Each record has its own OPAQUE server setup, so that computers that write records while they are apart
// can't invalidate each other's.
import { deriveFrom, type Network } from '../../../lib/crypto/network-key.ts';
import { opaque } from '../../../lib/crypto/opaque.ts';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, halfIdPart } from '../../../lib/records/keys.ts';
import { defineValue } from '../../../lib/records/values.ts';
import type { Change } from '../../replication/transaction.ts';
import type { AccountId } from './account-records.ts';

const BINDING_BYTES = 16;

export const JOIN_KEY = defineKey('app-day', { account: halfIdPart<AccountId>() }, { ending: 'join' });

export const JOIN_RECORD = defineValue({
  binding: codec.checked((wire) => codec.check.bytes(wire, { exactly: BINDING_BYTES })),
  serverSetup: codec.text(VALUE_BYTES_MAX),
  registrationRecord: codec.text(VALUE_BYTES_MAX),
});

export type JoinRecord = codec.Decoded<typeof JOIN_RECORD>;

/** Ties a record to one key and one password, because an older release can change either without replacing it. */
export const bindingOf = (network: Network, passwordHash: Uint8Array): Buffer =>
  deriveFrom(network, 'joining', BINDING_BYTES, passwordHash);

export async function newJoinRecord(account: AccountId, password: string, binding: Uint8Array): Promise<Change> {
  const { serverSetup, registrationRecord } = await opaque('register', { password, userIdentifier: account });
  return { key: JOIN_KEY.of({ account }), value: JOIN_RECORD.encode({ binding, serverSetup, registrationRecord }) };
}
