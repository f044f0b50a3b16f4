// The tests of uploads, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../uploads/uploading.ts';
