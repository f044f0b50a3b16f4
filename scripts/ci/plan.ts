// Chooses the slow tests of a CI run. A test runs unless LEFT_OUT gives a reason.
import { balance, isRecorded, secondsOf } from '../test-runner/durations.ts';
import { filesMatching, SLOW_SUITES } from '../test-runner/suites.ts';

/** Files or folders, each with the reason why CI can't run it. */
export const LEFT_OUT: Readonly<Record<string, string>> = {
  'test/audio/': 'it records sound in real time, which needs an idle computer; `npm run release:check` runs it',
  'test/package/': 'it downloads Node and operating systems; `npm run release:check` runs it',
  'test/internet/': 'it asks real services; `npm run test:internet` runs it',
};

/** These never wait for their shard's turn. They guard data and privacy, or cover a main path. */
export const IN_EVERY_RUN: readonly string[] = [
  'test/integration/http/contract.ts',
  'test/integration/http/permissions.ts',
  'test/integration/http/privacy.ts',
  'test/integration/http/scope-sweep.ts',
  'test/integration/project/household.ts',
  'test/integration/project/released-data.ts',
  'test/integration/project/upgrade-path.ts',
  'test/integration/recovery/last-copies.ts',
  'test/integration/recovery/lost-songs.ts',
  'test/integration/recovery/restore-songs.ts',
  'test/integration/storage/scanner/tag-record.ts',
  'test/browser/bad-day.ts',
  'test/browser/closed-phone.ts',
  'test/browser/library-lists.ts',
  'test/browser/logging-in.ts',
  'test/browser/moving-in.ts',
  'test/browser/own-requests.ts',
  'test/browser/uploading.ts',
  'test/lab/scenarios/abandoned-reload.ts',
  'test/lab/scenarios/backup-disk.ts',
  'test/lab/scenarios/closed-network.ts',
  'test/lab/scenarios/coordination.ts',
  'test/lab/scenarios/copies.ts',
  'test/lab/scenarios/five-hosts.ts',
  'test/lab/scenarios/full-disk-book.ts',
  'test/lab/scenarios/full-disk-extras.ts',
  'test/lab/scenarios/full-disk-scan.ts',
  'test/lab/scenarios/going-private.ts',
  'test/lab/scenarios/hung-share.ts',
  'test/lab/scenarios/lost-disks.ts',
  'test/lab/scenarios/new-laptops.ts',
  'test/lab/scenarios/readme.ts',
  'test/lab/scenarios/replication.ts',
  'test/lab/scenarios/second-peer.ts',
];

/** Integration tests up to this recorded duration never wait either. They are nearly half of the files. */
const QUICK_SECONDS = 10;

/** Add a shard if a run takes more than 45 minutes. */
export const SHARD_COUNT = 8;

export interface Plan {
  readonly everyRun: readonly string[];
  readonly shards: readonly (readonly string[])[];
}

const isListed = (file: string, paths: readonly string[]): boolean => paths.some((path) => file.startsWith(path));

export const isLeftOut = (file: string): boolean => isListed(file, Object.keys(LEFT_OUT));

const isQuick = (file: string): boolean => file.startsWith('test/integration/') && secondsOf([file]) <= QUICK_SECONDS;

/** A new file is in every run until its duration is recorded, so that adding one moves no other to another shard. */
export function planCi(): Plan {
  const files = filesMatching(SLOW_SUITES).filter((file) => !isLeftOut(file));
  const takesTurns = (file: string): boolean => isRecorded(file) && !isQuick(file) && !isListed(file, IN_EVERY_RUN);
  return {
    everyRun: files.filter((file) => !takesTurns(file)),
    shards: balance(files.filter(takesTurns), SHARD_COUNT),
  };
}
