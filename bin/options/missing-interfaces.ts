// Reports network interfaces that `--interface` names but this machine doesn't currently have.
import { networkInterfaces } from 'node:os';

/**
 * @param here the names of the available interfaces
 * @returns a one-line message, or undefined if none is missing
 */
export function missingInterfaces(
  named: readonly string[],
  here: readonly string[] = Object.keys(networkInterfaces()),
): string | undefined {
  const missing = named.filter((name) => !here.includes(name));
  if (missing.length === 0) return undefined;
  return `waiting for network interface ${missing.join(' or ')}, which was not found (available: ${here.join(', ') || 'none'})`;
}
