// The tests of backup disks, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../backup-disks/files.ts';
