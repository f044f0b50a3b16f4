// Identifies a mix from one day to the next, and decides who may see it.
import type { MixJson } from '../../lib/api/recommendations.ts';
import { contentId } from '../../lib/ids.ts';
import type { Viewer } from '../user-data/viewer.ts';

/** A mix of the songs that two people both play reveals the other person's listening. */
export const seesMix = (viewer: Viewer, { kind, name }: MixJson['mix']): boolean =>
  kind !== 'together' || viewer.seesListeningOf(name);

export const mixKey = ({ kind, name }: MixJson['mix']): string => contentId('mix', `${kind} ${name}`);
