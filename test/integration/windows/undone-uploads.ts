// The tests of undoing an upload, under Windows' file rules.
import '../../fixtures/windows-rules.ts';
import '../uploads/undo.ts';
