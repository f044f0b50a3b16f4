// The page survives the computer that served it, but a reload doesn't. This offers an address that works.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { isConnected } from '../../api/connection.ts';
import { handover, machines } from '../../api/machines.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { showError } from '../../components/toast.tsx';
import { movedBanner as words } from '../../locales/texts.ts';
import { moveTo } from '../../state/player/move.ts';

const CHECK_MS = 5_000;

export function MovedBanner(): VNode | null {
  const [current] = machines.value;
  const hasMoved = handover.value !== null && current !== undefined && current.url !== location.origin;
  const isOffline = useSignal(false);
  useEffect(() => {
    if (!hasMoved) return undefined;
    // The computer may come back, and spotify-peer.local moves to another one by itself.
    const check = (): void =>
      void fetch('/healthz', { signal: AbortSignal.timeout(CHECK_MS) }).then(
        () => (isOffline.value = false),
        () => (isOffline.value = true),
      );
    check();
    return pollWhileVisible(check, CHECK_MS);
  }, [hasMoved]);
  if (!hasMoved || !isOffline.value || !isConnected.value) return null;
  return (
    <div class="network-banner progress-banner" role="status">
      <strong>{words.title}</strong> {words.more}
      <button type="button" onClick={() => void moveTo(current.url).catch(showError)}>
        {words.move(current.name)}
      </button>
    </div>
  );
}
