// Tells whether a queue still has the list that a page shows.
import { withoutVersion } from '../../../lib/playback/source-version.ts';
import { currentOf, isAutoplayed, type Queue, type Source } from './queue.ts';

/** Whether a queue is playing this list. A source without a version stands for all of them. */
export const isFrom = (queue: Queue, { href }: Source): boolean =>
  [queue.source.href, withoutVersion(queue.source)].includes(href) && !isAutoplayed(currentOf(queue), queue.source);
