// The line in `status` about audio analysis and loudness.
import t from 'tap';
import { statusText } from '../../fixtures/parts/printed-status.ts';
import { colorsFor } from '../../../bin/output/table.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import { STATUS } from '../../fixtures/parts/example-json.ts';

t.test('one line shows both analyses and why they wait, until both are done', async (t) => {
  const sounds = { described: 9, working: false, resting: null, unsupported: 0 };
  const done = { ...STATUS, catalog: { ...STATUS.catalog, songs: 9 }, sounds };
  const shown = (status: Partial<StatusJson>): string =>
    statusText({ ...done, ...status }, { width: 200, colors: colorsFor({ isTTY: false }) });
  const loudness = { remaining: 4, waitingFor: 'scan' } as const;
  t.match(shown({ loudness }), '9 of 9 songs analysed, 4 left to measure for loudness, waiting for the scan');
  t.match(shown({ loudness, sounds: { ...sounds, described: 2, working: true } }), /2 of 9 .*loudness, in progress/);
  t.notMatch(shown({ loudness: { remaining: 0, waitingFor: null } }), 'analysed');
  t.notMatch(shown({}), 'analysed', 'older releases send no loudness');
});
