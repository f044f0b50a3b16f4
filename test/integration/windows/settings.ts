// The tests of settings, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../core/computer-settings.ts';
