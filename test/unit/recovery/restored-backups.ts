// Which backups on a disk a house has the data of, for the warning before they are deleted.
import t from 'tap';
import { hasDataOf } from '../../../peer/recovery/backup/included-series.ts';

const AFTER_RESTORING_THE_FIFTH = 100_005;

t.ok(hasDataOf({ backup: 5, included: 6 }), 'one that it saved itself');
t.ok(hasDataOf({ backup: 5, included: AFTER_RESTORING_THE_FIFTH }), 'the one that it restored');
t.notOk(hasDataOf({ backup: 13, included: AFTER_RESTORING_THE_FIFTH }), 'a later one on another disk');
t.notOk(hasDataOf({ backup: 0, included: -1 }), "another house's");
