// The line that lets others through this machine's firewall, by which firewall is there. Shown to a peer that nobody
// answers; never run by us.
import { realpath } from 'node:fs/promises';
import { quotePowerShell } from '../../lib/system/powershell.ts';
import { findProgram, type System, thisSystem } from '../../lib/programs.ts';

export interface Ports {
  readonly tcp: readonly number[];
  readonly udp: readonly number[];
}

export interface FirewallAdvice {
  readonly firewall: 'ufw' | 'firewalld' | 'windows' | 'macos';
  /** To be typed or pasted as it stands. */
  readonly line: string;
}

const ufw = ({ tcp, udp }: Ports): string =>
  `sudo ufw allow proto udp to any port ${udp.join(',')} && sudo ufw allow proto tcp to any port ${tcp.join(',')}`;

const firewalld = ({ tcp, udp }: Ports): string =>
  `sudo firewall-cmd ${[...udp.map((port) => `--add-port=${port}/udp`), ...tcp.map((port) => `--add-port=${port}/tcp`)].join(' ')} && sudo firewall-cmd --runtime-to-permanent`;

/** A block rule overrides every allow rule, so those for node.exe are disabled first. The ports are opened on private
 *  networks only, which keeps them closed on a café's Wi-Fi. */
function windows({ tcp, udp }: Ports, program: string): string {
  const unblock = [
    `Get-NetFirewallApplicationFilter -Program ${quotePowerShell(program)} -ErrorAction SilentlyContinue`,
    'Get-NetFirewallRule',
    "Where-Object { $_.Direction -eq 'Inbound' -and $_.Action -eq 'Block' }",
    'Disable-NetFirewallRule',
  ].join(' | ');
  const allow = (protocol: string, ports: readonly number[]): string =>
    `New-NetFirewallRule -DisplayName spotify-peer -Direction Inbound -Action Allow -Profile Private -Protocol ${protocol} -LocalPort ${ports.join(',')}`;
  return `${unblock}; ${allow('UDP', udp)}; ${allow('TCP', tcp)} # in PowerShell, as administrator`;
}

/** The path of Node as a firewall sees it. Version managers start Node through a link. */
export const nodePath = (): Promise<string> => realpath(process.execPath).catch(() => process.execPath);

/** Apple's firewall knows programs, not ports. */
const macos = (program: string): string => {
  const tool = '/usr/libexec/ApplicationFirewall/socketfilterfw';
  return `sudo ${tool} --add '${program}' && sudo ${tool} --unblockapp '${program}'`;
};

/** @returns undefined where no firewall that we know is in use */
export async function firewallAdvice(ports: Ports, system: System = thisSystem): Promise<FirewallAdvice | undefined> {
  if (system.platform === 'win32') return { firewall: 'windows', line: windows(ports, await nodePath()) };
  if (system.platform === 'darwin') return { firewall: 'macos', line: macos(process.execPath) };
  // Both may be installed; ufw says in a file that everybody can read whether it is on.
  if (/^ENABLED=yes/m.test((await system.read('/etc/ufw/ufw.conf')) ?? ''))
    return { firewall: 'ufw', line: ufw(ports) };
  if ((await findProgram('firewall-cmd', system, { admin: true })) !== undefined)
    return { firewall: 'firewalld', line: firewalld(ports) };
  return undefined;
}
