// The tests of a backup disk's extras, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../backup-disks/extras.ts';
