// Reads whether Windows Firewall keeps other machines from reaching this program. Windows may deliver a program's own
// multicasts even then, so the echo test that works on Linux is not enough. Nothing here changes a setting.
import { type PowerShell, quotePowerShell, runPowerShell } from '../../lib/system/powershell.ts';

export interface BlockedNetwork {
  /** The name of the interface, as Node lists it. */
  readonly name: string;
  /** Windows treats the network as public, where the rules that we suggest do not apply. */
  readonly isPublic: boolean;
  /** A rule blocks node.exe. Dismissing the firewall's prompt creates one, and it overrides every allow rule. */
  readonly hasBlockRule: boolean;
}

interface FirewallState {
  /** The profiles in which the firewall is on. */
  readonly enabled: readonly number[];
  readonly networks: readonly { readonly name: string; readonly category: string }[];
  /** The enabled inbound rules for this program. `profiles` is a bit mask. */
  readonly rules: readonly { readonly action: number; readonly profiles: number }[];
}

/** NET_FW_PROFILE_TYPE2, by network category. */
const PROFILES: Readonly<Record<string, number>> = { DomainAuthenticated: 1, Private: 2, Public: 4 };
/** NET_FW_ACTION_BLOCK and NET_FW_RULE_DIR_IN. */
const BLOCK = 0;
const INBOUND = 1;

/** Uses the firewall's COM interface, which is much faster than Get-NetFirewallRule. */
const stateScript = (program: string): string =>
  [
    '$policy = New-Object -ComObject HNetCfg.FwPolicy2',
    `$enabled = @(${Object.values(PROFILES).join(', ')} | Where-Object { $policy.FirewallEnabled($_) } | ForEach-Object { [int]$_ })`,
    '$networks = @(Get-NetConnectionProfile | ForEach-Object { @{ name = $_.InterfaceAlias; category = [string]$_.NetworkCategory } })',
    `$ours = @($policy.Rules | Where-Object { $_.ApplicationName -eq ${quotePowerShell(program)} -or $_.Name -eq 'spotify-peer' })`,
    `$rules = @($ours | Where-Object { $_.Enabled -and $_.Direction -eq ${INBOUND} } | ForEach-Object { @{ action = $_.Action; profiles = $_.Profiles } })`,
    'ConvertTo-Json -Compress -Depth 3 @{ enabled = $enabled; networks = $networks; rules = $rules }',
  ].join('; ');

/** @param program the path of node.exe
 *  @returns the networks on which the firewall blocks it; none if Windows does not say */
export async function blockedNetworks(
  program: string,
  run: PowerShell = runPowerShell,
): Promise<readonly BlockedNetwork[]> {
  const output = await run(stateScript(program));
  try {
    return blockedIn(JSON.parse(output ?? '') as FirewallState);
  } catch {
    return [];
  }
}

function blockedIn({ enabled, networks, rules }: FirewallState): readonly BlockedNetwork[] {
  return networks.flatMap(({ name, category }) => {
    const profile = PROFILES[category] ?? 0;
    if (!enabled.includes(profile)) return [];
    const applying = rules.filter(({ profiles }) => (profiles & profile) !== 0);
    const isPublic = category === 'Public';
    const hasBlockRule = applying.some(({ action }) => action === BLOCK);
    // On a private network, having no rule proves nothing: the prompt may still be open, or the ports allowed by hand.
    return hasBlockRule || (isPublic && applying.length === 0) ? [{ name, isPublic, hasBlockRule }] : [];
  });
}
