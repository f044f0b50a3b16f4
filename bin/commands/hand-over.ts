// Hands over this computer's last copies before a command switches networks.
import { handOver } from '../../lib/hand-over.ts';
import type { Client } from '../client.ts';
import { plural } from '../output/text.ts';

export const handOverLastCopies = (client: Client): Promise<void> =>
  handOver({
    status: () => client.status(),
    setLeaving: (leaving) => client.api('POST /api/leave', { body: { leaving } }),
    onStart: (songs) =>
      void process.stderr.write(
        `Handing over the last copies of ${plural(songs, 'song')} to the computers that stay…\n`,
      ),
  });
