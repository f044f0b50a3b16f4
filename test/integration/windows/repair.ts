// The tests of repairs, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../verification/repair.ts';
