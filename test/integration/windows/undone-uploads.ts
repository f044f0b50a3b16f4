// The tests of undoing an upload, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../uploads/undo.ts';
