// The page survives the computer that served it, but a reload doesn't. This offers an address that works.
import type { VNode } from 'preact';
import { shownName } from '../../api/computer-names.ts';
import { isConnected } from '../../api/connection.ts';
import { isAtOwnAddress, machines, ownAddressState } from '../../api/machines.ts';
import { showError } from '../../components/toast.tsx';
import { movedBanner as words } from '../../locales/texts.ts';
import { moveTo } from '../../state/player/move.ts';

export function MovedBanner(): VNode | null {
  const [current] = machines.value;
  const isOwnOffline = !isAtOwnAddress.value && ownAddressState.value === 'offline';
  if (!current || !isOwnOffline || !isConnected.value) return null;
  return (
    <div class="network-banner progress-banner" role="status">
      <strong>{words.title}</strong> {words.more}
      <button type="button" onClick={() => void moveTo(current.url).catch(showError)}>
        {words.move(shownName(current))}
      </button>
    </div>
  );
}
