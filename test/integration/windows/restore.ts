// The tests of restoring, under Windows' file rules.
import '../../fixtures/windows-rules.ts';
import '../recovery/restore-from.ts';
