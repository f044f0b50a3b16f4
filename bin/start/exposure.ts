// Watches the house's exposure (who can reach it, and from which LANs), for the output of `start`.
import type { Millis } from '../../lib/time.ts';
import type { Core } from '../../peer/core/core.ts';
import { exposureOf } from '../../peer/core/networks/exposure.ts';
import type { Exposure } from '../../lib/problems/network.ts';
import { exposureNotices } from '../output/exposure.ts';

/** Long enough to hear from the other computers after a change of network, so that they aren't listed as offline. */
const SETTLE_MS: Millis = 1_500;

/** Calls back whenever the notices about exposure change. */
export function onExposure(core: Core, tell: (exposure: Exposure) => void): void {
  let told = '';
  let timer: NodeJS.Timeout | undefined;
  const look = async (): Promise<void> => {
    timer = undefined;
    const session = await core.session();
    const exposure = { open: session.network.open, ...exposureOf(session, core.lans) };
    const notices = String(exposureNotices(exposure));
    // A computer on an untrusted LAN also loses its notices when it merely disconnects. That isn't reported, because
    // it has not returned to a trusted LAN.
    if (notices === told || (notices === '' && exposure.open && exposure.lans.length === 0)) return;
    told = notices;
    tell(exposure);
  };
  // It only fails while the peer is stopping.
  const lookSafely = (): void => void look().catch(() => undefined);
  core.onEvent(({ kind }) => {
    if (kind === 'network' || kind === 'members') timer ??= setTimeout(lookSafely, SETTLE_MS).unref();
  });
  lookSafely();
}
