// Turns the key given to `start` into a network. A misread key is still a valid passphrase, for a network that nobody else is
// in, so anything doubtful gets a warning.
import { isUtf8 } from 'node:buffer';
import { type Network, networkFromText, passphraseWarning } from '../../../lib/crypto/network-key.ts';
import { readUnicode, utf16OrderOf } from '../../../lib/text/unicode.ts';

export interface KeyContext {
  /** The network's name, which a passphrase doesn't include. */
  readonly name: string;
  readonly warn: (line: string) => void;
}

const USE_THE_CODE = "use the code from the command 'house show'";

/** @throws PeerError BAD_CODE */
export async function networkFromTypedKey(text: string, { name, warn }: KeyContext): Promise<Network> {
  const network = await networkFromText(text, { name });
  const warning = passphraseWarning(text);
  if (warning !== undefined) warn(warning);
  return network;
}

/** @param context.current the network of the last start
 *  @throws PeerError BAD_CODE */
export async function networkFromKeyFile(
  bytes: Uint8Array,
  context: KeyContext & { readonly current: Network | undefined },
): Promise<Network> {
  const { name, warn, current } = context;
  const asUtf8 = Buffer.from(bytes).toString().trim();
  if (utf16OrderOf(bytes) === undefined) {
    if (isUtf8(bytes)) return networkFromTypedKey(asUtf8, context);
    // Guessing the code page of a few words could give a different key on each computer.
    warn(
      `the key file is not UTF-8, so typing its text leads to a different house; on other computers, ${USE_THE_CODE}`,
    );
    return networkFromText(asUtf8, { name });
  }

  // Earlier versions read UTF-16 as UTF-8. A house that was set up that way must not be split by an upgrade.
  const misread = await networkFromText(asUtf8, { name }).catch(() => undefined);
  if (misread && current && isSameNetwork(misread, current)) {
    warn(
      `an earlier version misread this UTF-16 key file, so your house doesn't use the key in it. This computer stays in that house. To add another computer, ${USE_THE_CODE}`,
    );
    return current;
  }
  const network = await networkFromTypedKey(readUnicode(bytes).trim(), context);
  if (!current || !isSameNetwork(network, current)) {
    warn(
      `the key file is UTF-16. If your other computers don't appear, an older version may have misread it; ${USE_THE_CODE} on one of them`,
    );
  }
  return network;
}

const isSameNetwork = (a: Network, b: Network): boolean => a.name === b.name && Buffer.compare(a.key, b.key) === 0;
