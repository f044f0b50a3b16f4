// The tests of putting songs back, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../recovery/put-back.ts';
