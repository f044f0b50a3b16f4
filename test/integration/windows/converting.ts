// The tests of converting a backup disk, under Windows' file rules.
import '../../fixtures/faults/windows-rules.ts';
import '../backup-disks/converting.ts';
