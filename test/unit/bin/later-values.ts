// A newer computer may answer with words that this release doesn't know.
import t from 'tap';
import { checkOutcome } from '../../../bin/output/obstacles.ts';
import { restoredText } from '../../../bin/output/recovery.ts';
import { resultLines } from '../../../bin/output/upload.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { openapiOf } from '../../../peer/http/openapi.ts';

t.test('a word that a table lacks has no entry, even if every object has such a property', async (t) => {
  const table = { offline: 'is offline' };
  const words: any[] = ['offline', 'flooded', 'constructor'];
  t.same(
    words.map((word) => entryFor(table, word)),
    ['is offline', undefined, undefined],
  );
});

t.test('a restore lists files with an unknown reason after the others', async (t) => {
  const problems = [
    { path: 'Owl.flac', reason: 'flooded', computers: [] },
    { path: 'Pier.flac', reason: 'no-copy', computers: [] },
  ];
  const restore: any = { state: 'done', to: '/music', shared: true, songs: 2, restored: 0, existing: 0, problems };
  t.match(
    restoredText(restore),
    /no copy was found:\n {2}Pier\.flac\n\nCheck these files \(flooded\):\n {2}Owl\.flac$/,
  );
});

t.test('an unknown obstacle is still an error, and an unknown reason for skipping a file is shown', async (t) => {
  const outcome: any = { obstacle: { reason: 'flooded', computer: 'cellar' } };
  t.throws(() => checkOutcome(outcome), { code: 'CANCELLED', message: /^cellar could not finish/ });
  const upload: any = { results: [{ path: 'Owl.flac', outcome: 'skipped', reason: 'flooded' }] };
  t.same(resultLines(upload), ['Skipped Owl.flac (flooded)']);
});

t.test('the OpenAPI description marks the lists that may grow, and explains the mark', async (t) => {
  const { info, paths }: any = openapiOf('0');
  const { properties } = paths['/api/restore'].get.responses[200].content['application/json'].schema.anyOf[0];
  t.equal(properties.problems.items.properties.reason['x-extensible'], true);
  t.equal(properties.state['x-extensible'], undefined);
  t.match(info.description, 'x-extensible');
});
