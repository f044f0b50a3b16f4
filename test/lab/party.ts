// A computer's view of a party, as one line that a test can compare.
import type { PartyJson } from '../../lib/api/party.ts';
import type { Api } from './api.ts';

/** The song that plays, and those that wait, with their votes. */
export async function shown(api: Api): Promise<string> {
  const { songs: waiting, playing } = await api.get<PartyJson>('/api/party');
  return [playing?.title, ...waiting.map(({ song, votes }) => `${song?.title}: ${votes.join()}`)].join(' ');
}
