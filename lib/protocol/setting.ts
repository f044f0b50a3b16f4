// What a person decides for a whole network: `setting/<name>`. The newest word of any machine counts.
import { COPIES_MAX } from '../limits.ts';
import * as codec from '../records/codecs.ts';
import { defineValue } from '../records/values.ts';
import { compareStamps, type Operation } from './operation.ts';

/** On how many machines each song is to be, the owner's included. 1 makes no copies. */
export const COPIES_SETTING = 'setting/copies';
/** One machine may be switched off at any moment. */
export const COPIES_DEFAULT = 2;
/** When the trash was last emptied; see peer/copies/trash/emptyings.ts. */
export const TRASH_SETTING = 'setting/trash';

export const COPIES = defineValue({ machines: codec.between(1, COPIES_MAX) }, { bytesMax: 64 });

/** @param winners of COPIES_SETTING, one for each origin. What cannot be read is as if it were not there. */
export function mergeCopies(winners: Iterable<Operation>): number {
  let newest: { readonly operation: Operation; readonly machines: number } | undefined;
  for (const operation of winners) {
    if (newest && compareStamps(operation, newest.operation) < 0) continue;
    try {
      newest = { operation, machines: operation.value ? COPIES.decode(operation.value).machines : COPIES_DEFAULT };
    } catch {
      continue;
    }
  }
  return newest?.machines ?? COPIES_DEFAULT;
}
