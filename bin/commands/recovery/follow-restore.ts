// Shows the progress of a restore in the running peer.
import type { RestoreJson } from '../../../lib/api/recovery.ts';
import type { Client } from '../../client.ts';
import { followJob } from '../../follow-job.ts';
import { progressText } from '../../output/recovery.ts';

export function followRestore(client: Client, started: RestoreJson, json?: boolean): Promise<RestoreJson> {
  return followJob(started, {
    read: () => client.api('GET /api/restore'),
    cancel: () => client.api('POST /api/restore/cancel'),
    textOf: progressText,
    isQuiet: json === true,
  });
}
