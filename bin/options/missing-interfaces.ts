// Network interfaces that `--interface` names and this machine does not have now.
import { networkInterfaces } from 'node:os';

/** One line for a person, or undefined when all are there.
 *  @param here names of those that there are */
export function missingInterfaces(
  named: readonly string[],
  here: readonly string[] = Object.keys(networkInterfaces()),
): string | undefined {
  const missing = named.filter((name) => !here.includes(name));
  if (missing.length === 0) return undefined;
  return `waiting for network interface ${missing.join(' or ')}, which was not found (available: ${here.join(', ') || 'none'})`;
}
