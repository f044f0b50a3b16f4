// The slow files that every `.ci/run` runs. `npm run test:plan` prints them with their estimated time.
import { select, slowFiles } from '../test-runner/suites.mjs';

/** Every integration file that is quicker than this belongs to the set. */
export const THRESHOLD_SECONDS = 15;
/** A unit test fails if the set is estimated to take longer. Then shorten a test, or lower the threshold. */
export const BUDGET_SECONDS = 18 * 60;

/** The tests of who may see and do what. They are never rerun, because a leak may show only now and then. */
export const PERMISSION_TESTS = [
  'test/integration/core/exposure.ts',
  'test/integration/http/app-passwords.ts',
  'test/integration/http/computer-login.ts',
  'test/integration/http/going-private.ts',
  'test/integration/http/http-access.ts',
  'test/integration/http/invitations.ts',
  'test/integration/http/party-guests.ts',
  'test/integration/http/permissions.ts',
  'test/integration/http/privacy.ts',
  'test/integration/http/private-listening.ts',
  'test/integration/http/private-playlists.ts',
  'test/integration/http/subsonic-access.ts',
  'test/integration/http/web-logins.ts',
  'test/integration/imports/import-privacy.ts',
  'test/integration/user-data/privacy-apart.ts',
  'test/lab/scenarios/closed-network.ts',
];

/** These belong to the set however long they take. They may only use the tools that `.ci/tools` installs by default. */
export const NAMED_TESTS = [
  ...PERMISSION_TESTS,

  // The data of every release, and a network of old and new computers.
  'test/integration/project/released-data.ts',
  'test/integration/project/released.ts',

  'test/integration/backup-disks/files.ts',
  'test/integration/backup-disks/taking-turns.ts',
  'test/integration/core/background-work.ts',
  'test/integration/windows/files.ts',

  'test/browser/away-table.ts',
  'test/browser/logging-in.ts',
  'test/browser/playing.ts',
  'test/browser/setup.ts',
  'test/browser/uploading.ts',

  'test/lab/scenarios/backup-disk.ts',
  'test/lab/scenarios/coordination.ts',
  'test/lab/scenarios/copies.ts',
  'test/lab/scenarios/five-hosts.ts',
  'test/lab/scenarios/hung-share.ts',
  'test/lab/scenarios/lost-disks.ts',
  'test/lab/scenarios/replication.ts',
];

/** @param {import('../test-runner/durations.mjs').Durations} durations */
export function fixedSet(durations) {
  /** @param {string} file */
  const isQuick = (file) => file.startsWith('test/integration/') && (durations[file] ?? Infinity) < THRESHOLD_SECONDS;
  return select(slowFiles().filter((file) => NAMED_TESTS.includes(file) || isQuick(file))).selected;
}
