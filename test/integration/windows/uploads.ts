// The tests of uploads, under Windows' file rules.
import '../../fixtures/windows-rules.ts';
import '../uploads/uploading.ts';
