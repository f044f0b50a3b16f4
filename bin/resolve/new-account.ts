// Settles the name of a new account or invitation. A removed person's name still leads to their data, so it is only
// used for the same person.
import { PeerError } from '../../lib/errors.ts';
import { comparable, folded } from '../../lib/typed-names.ts';
import type { Client } from '../client.ts';
import { askForText, askYesOrNo } from '../confirm.ts';
import { printable } from '../output/text.ts';

export interface AccountName {
  readonly name: string;
  readonly samePerson?: true;
}

/** Asks whether a removed person's name means the same person, and otherwise for another name.
 *  @throws PeerError CANCELLED, or EXISTS without a terminal or --yes */
export async function nameForAccount(
  client: Client,
  name: string,
  { yes }: { readonly yes?: boolean },
): Promise<AccountName> {
  const former = (await client.api('GET /api/profiles')).find(
    (one) => one.formerAccount && comparable(one.name) === comparable(folded(name)),
  );
  if (former === undefined) return { name };
  if (yes) return { name, samePerson: true };

  const known = `${printable(former.name)} was in this house before`;
  const data = 'their playlists, likes and listening history, including private ones';
  if (!process.stdin.isTTY)
    throw new PeerError('EXISTS', `${known}; choose another name, or add --yes to give the same person ${data}`);

  if (await askYesOrNo(`${known}. Is this the same person? They would get ${data}.`)) return { name, samePerson: true };
  return nameForAccount(client, await askForText('Another name for the new person:'), {});
}
