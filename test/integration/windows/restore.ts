// The tests of restoring, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../recovery/restore-from.ts';
