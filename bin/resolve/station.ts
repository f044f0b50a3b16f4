// Finds an internet radio station by its ID, its name or a part of its name.
import type { StationJson } from '../../lib/api/stations.ts';
import { PeerError } from '../../lib/errors.ts';
import { comparable } from '../../lib/typed-names.ts';
import type { Client } from '../client.ts';
import { commandFor } from '../output/advice.ts';
import { printable } from '../output/text.ts';

/** @throws PeerError BAD_USAGE, NOT_FOUND */
export async function findStation(client: Client, words: readonly string[]): Promise<StationJson> {
  const all = await client.api('GET /api/stations');
  const wanted = comparable(words.join(' ').trim());
  const exact = all.filter(({ id, name }) => id === wanted || comparable(name) === wanted);
  const found = exact.length > 0 ? exact : all.filter(({ name }) => wanted && comparable(name).includes(wanted));
  if (!found[0])
    throw new PeerError('NOT_FOUND', printable(`no station matches "${wanted}"; see: ${commandFor('station')}`));
  if (found.length === 1) return found[0];
  const choices = found.slice(0, 5).map(({ id, name }) => `${name} (${id})`);
  throw new PeerError('BAD_USAGE', printable(`several stations match; use a full name or ID: ${choices.join(', ')}`));
}
