// Reads from the database which computers this one met in earlier runs, for commands that work without a running peer.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { AddressBook } from '../../discovery/address-book.ts';
import { type Network, networkHash } from '../../lib/crypto/network-key.ts';
import { hex, type PeerId } from '../../lib/ids.ts';
import { Known, type KnownMachine } from '../../peer/transport/known-peers.ts';
import { openDatabase } from '../../storage/database.ts';

/** @returns a row for each address; no rows if the database is missing or can't be opened, as when a peer uses it */
export async function rememberedMachines(
  folder: string,
  { network, self }: { readonly network: Network; readonly self: PeerId },
): Promise<readonly KnownMachine[]> {
  if (!existsSync(join(folder, 'db'))) return [];
  const database = await openDatabase(folder).catch(() => undefined);
  if (!database) return [];
  try {
    const known = await Known.open(database);
    const book = new AddressBook({ self });
    book.take(await known.addresses(hex(networkHash(network))), 'remembered');
    return book
      .remember()
      .map(([peer, host, port]) => ({ peer, name: known.nameOf(peer) ?? '', address: { host, port } }));
  } finally {
    await database.close();
  }
}
