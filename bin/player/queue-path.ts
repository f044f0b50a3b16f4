// Address of a queue in the API.
import type { QueueJson } from '../../lib/api/playback.ts';

export const queuePath = ({ person, id }: Pick<QueueJson, 'id' | 'person'>): string =>
  `/api/queues/${encodeURIComponent(person)}/${id}`;
