// Builds the releases that slow tests run, unless they are built already. A test also builds one on first use, but lab
// scenarios can't reach the npm registry, and tests that run side by side would each do the same work.
import { RELEASES, releasedMissing, releasedProgram } from '../test/fixtures/released.ts';

// In a copy without the history, those tests are skipped.
if (!releasedMissing()) for (const release of RELEASES) releasedProgram(release);
