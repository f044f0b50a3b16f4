// Reports this page's sync error while it plays together with other devices.
import { api } from '../../api/client.ts';
import { device } from '../../api/this-device.ts';

const EVERY_MS = 2_000;
const NEVER = -Infinity;
let toldAt = NEVER;

/** @param late seconds; undefined while this page plays for itself */
export function reportSyncError(late: number | undefined): void {
  const now = performance.now();
  const isOver = late === undefined;
  if (isOver ? toldAt === NEVER : now - toldAt < EVERY_MS) return;
  toldAt = isOver ? NEVER : now;
  api('POST /api/devices/:id/step', { params: { id: device }, body: isOver ? {} : { offMs: -late * 1000 } }).catch(
    () => undefined,
  );
}
