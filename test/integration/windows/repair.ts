// The tests of repairs, under Windows' file rules.
import '../../fixtures/windows-rules.ts';
import '../verification/repair.ts';
