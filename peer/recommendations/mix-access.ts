// Decides who may see a mix.
import type { MixJson } from '../../lib/api/recommendations.ts';
import type { Viewer } from '../user-data/viewer.ts';

/** A mix of the songs that two people both play reveals the other person's listening. */
export const seesMix = (viewer: Viewer, { kind, name }: MixJson['mix']): boolean =>
  kind !== 'together' || viewer.seesListeningOf(name);
