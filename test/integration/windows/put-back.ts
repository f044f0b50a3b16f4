// The tests of putting songs back, under Windows' file rules.
import '../../fixtures/windows-rules.ts';
import '../recovery/put-back.ts';
