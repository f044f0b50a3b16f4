// Restarts a peer from every state in which a kill could leave Delete file and Put back.
import t from 'tap';
import { recordSteps } from '../../fixtures/clients/deleting.ts';

t.test(
  'after a kill at any step, each file is in its folder or can be put back, and nothing is left over',
  async (t) => {
    const { deleting, returning, checkRestartFrom } = await recordSteps(t);
    for (const state of [...deleting, ...returning]) await checkRestartFrom(state);
  },
);
