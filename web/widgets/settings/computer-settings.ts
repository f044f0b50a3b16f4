// The permission to open a computer's settings, and their address.
import { computed } from '@preact/signals';
import { machines } from '../../api/machines.ts';
import { isGuest, session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { FORMER_ADVANCED, THIS_COMPUTER } from '../../state/settings-sections.ts';

export const mayOpenComputerSettings = computed(() => !isGuest.value || session.value?.machine === true);

/** Returns the link to a page of the app on one computer, or undefined if this browser doesn't know its address. */
export function addressOn(id: string, path: string): string | undefined {
  const [current] = machines.value;
  // The list has no ids until it has loaded.
  const isCurrent = current?.id === undefined && id === status.value?.peer.id;
  const url = (isCurrent ? current : machines.value.find((machine) => machine.id === id))?.url;
  if (url === location.origin) return path;
  // Another computer may run a release that only has the former address.
  return url && url + path.replace(THIS_COMPUTER, FORMER_ADVANCED);
}
