// Reports this page's offset from the queue's position while several devices are playing in sync.
import { OffsetThrottle } from '../../../lib/playback/follower.ts';
import { api } from '../../api/client.ts';
import { device } from '../../api/this-device.ts';

const throttle = new OffsetThrottle();

/** @param lateSeconds undefined while this page is playing alone */
export function reportSyncError(lateSeconds: number | undefined): void {
  const offMs = lateSeconds === undefined ? undefined : -lateSeconds * 1000;
  if (throttle.shouldReport(offMs, performance.now()))
    api('POST /api/devices/:id/step', { params: { id: device }, body: { offMs } }).catch(() => undefined);
}
