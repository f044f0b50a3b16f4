// The party is stored and read as it was before its records were declared.
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import { PARTY_LINK, PARTY_LINK_KEY } from '../../../peer/user-data/party-records.ts';
import { party } from '../../../peer/user-data/party.ts';
import { earlier, needsHistory } from '../../fixtures/records/earlier.ts';
import { compareKinds, compareWrites } from '../../fixtures/records/kinds.ts';

const SONG = 'ab'.repeat(16);

t.test('the records of the party keep their keys and values', needsHistory, async (t) => {
  const before = await earlier('peer/user-data/party.ts', 'LINK_KEY', 'decodeLink');
  const kinds = { before: before.party, now: party };
  const samples = [
    [`party-song/${SONG}`, ['Anna', 5, true, 3, false]],
    [`party-vote/${SONG}/anna`, [5]],
    ['party-link/now', ['x'.repeat(64), 'y'.repeat(65), 'Anna']],
    ['party-link/now', ['party', 'key', 'Anna']],
    ['party-guest/anna', ['Anna', 'party', 3, true]],
  ] as const;
  compareKinds(t, samples, kinds);
  await compareWrites(t, kinds, async (actions) => {
    await actions.fill('', [SONG]);
    await actions.request('Anna', [SONG]);
    await actions.vote({ profile: 'a/b' }, SONG, true);
    await actions.vote({ profile: 'a/b' }, SONG, false);
    await actions.take([SONG]);
    await actions.putGuest({ name: 'A/b', party: 'party', songsMax: 3, isOut: true });
  });

  // The action that writes a link chooses a random key.
  const value = encode(['party', 'key', 'Anna']);
  t.equal(PARTY_LINK_KEY.of({}), before.LINK_KEY);
  t.same(PARTY_LINK.encode(before.decodeLink(value)), value);
});
