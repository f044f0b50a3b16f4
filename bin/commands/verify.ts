// Checks this computer's originals and copies against their hashes.
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { FAILED } from '../exit.ts';
import { followJob } from '../follow-job.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { print } from '../output/print.ts';
import { verifiedText, verifyingText } from '../output/verification.ts';
import { chooseSongs, SONGS_MAX } from '../resolve/songs.ts';

export interface VerifyOptions extends DataOptions {
  readonly all?: boolean;
  readonly repair?: boolean;
  readonly accept?: boolean;
  readonly cancel?: boolean;
  readonly json?: boolean;
}

export async function verify(
  words: readonly string[],
  { all, repair, accept, cancel, json, ...options }: VerifyOptions,
): Promise<void> {
  if ([words.length > 0, all, cancel].filter(Boolean).length > 1)
    throw new PeerError('BAD_USAGE', 'specify only one of search terms, --all and --cancel');
  if ([repair, accept, cancel].filter(Boolean).length > 1)
    throw new PeerError('BAD_USAGE', 'specify only one of --repair, --accept and --cancel');
  if (accept && words.length === 0 && !all)
    throw new PeerError('BAD_USAGE', 'name the songs whose changes you want to keep, or add --all');

  const client = await Client.local(dataFolder(options));
  if (cancel) {
    const wasRunning = (await client.api('GET /api/verify'))?.state === 'running';
    const stopped = await client.api('POST /api/verify/cancel');
    return print(json ? JSON.stringify(stopped) : wasRunning ? 'Stopped verifying.' : 'Nothing is being verified.');
  }

  const songs = words.length > 0 ? (await chooseSongs(client, words, { all: true })).map(({ id }) => id) : undefined;
  if (songs && songs.length >= SONGS_MAX)
    throw new PeerError('BAD_USAGE', 'too many songs match; add search terms, or use --all');

  const started = accept
    ? await client.api('POST /api/verify/accept', { body: { songs, all } })
    : await client.api(repair ? 'POST /api/verify/repair' : 'POST /api/verify', { body: { songs } });
  const result = await followJob(started, {
    read: () => client.api('GET /api/verify'),
    cancel: () => client.api('POST /api/verify/cancel'),
    textOf: verifyingText,
    isQuiet: json === true,
  });

  const isDiskMissing = !json && result.damaged > 0 && (await client.status()).copiesDiskMissing === true;
  print(json ? JSON.stringify(result) : verifiedText(result, { isDiskMissing }));
  if (result.state !== 'done' || result.damaged + result.unreadable > 0) process.exitCode = FAILED;
}
