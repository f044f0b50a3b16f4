// The password with which music apps log in until there are accounts. Every machine computes the same one from the
// network, so nothing has to be exchanged.
//
// On an open network it has two words and hides nothing from neighbours, who may listen anyway. It keeps websites out:
// an app's calls can come from any page that somebody opens, and some of them change things. One word would be guessed
// within minutes. On a closed network it is as long as the network's key, which it does not reveal.
import { idToBytes, type NetworkId } from '../ids.ts';
import { deriveFrom, KEY_BYTES, type Network } from './network-key.ts';
import { wordsOf } from './proquint.ts';

const OPEN_BYTES = 4;

/** Every request of an app needs the passwords, and deriving one takes longer than most requests. */
const derived = new WeakMap<Network, Map<NetworkId, string>>();

function passwordOf(network: Network, id: NetworkId): string {
  const known = derived.get(network) ?? new Map<NetworkId, string>();
  if (!known.has(id)) {
    const bytes = deriveFrom(network, 'apps', network.open ? OPEN_BYTES : KEY_BYTES, idToBytes(id));
    derived.set(network, known.set(id, wordsOf(bytes).join('-')));
  }
  return known.get(id) as string;
}

/** @param ids the network's ids. It has several after a merge, and apps with the password of any of them keep working.
 *  @returns a password for each id, sorted by id so that computers agree on the first, which is the one to show */
export const appPasswordsOf = (network: Network, ids: Iterable<NetworkId>): readonly string[] =>
  [...ids].sort().map((id) => passwordOf(network, id));

/** The same password as people may type it: with spaces or nothing between the words, and with the capital that a
 *  phone's keyboard begins with. An app that sends only a hash of what was typed leaves no other way to be lenient. */
export function spellingsOf(password: string): readonly string[] {
  const separated = ['-', ' ', ''].map((between) => password.split('-').join(between));
  return separated.flatMap((text) => [text, text[0]?.toUpperCase() + text.slice(1)]);
}
