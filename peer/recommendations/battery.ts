// Detects whether this computer is running on battery power.
import { execFile } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type PowerShell, runPowerShell } from '../../lib/system/powershell.ts';
import { type Millis, systemClock } from '../../lib/time.ts';

const POWER_LINE_STATUS =
  'Add-Type -AssemblyName System.Windows.Forms; [System.Windows.Forms.SystemInformation]::PowerStatus.PowerLineStatus';
/** Starting PowerShell every few seconds would itself drain the battery. */
const WINDOWS_CACHE_MS: Millis = 120_000;

export interface PowerSystem {
  readonly platform: NodeJS.Platform;
  /** The folder in which Linux lists batteries and chargers. */
  readonly supplies: string;
  readonly powerShell: PowerShell;
  readonly now: () => Millis;
}

const thisSystem: PowerSystem = {
  platform: process.platform,
  supplies: '/sys/class/power_supply',
  powerShell: runPowerShell,
  now: () => systemClock.now(),
};

/** @returns a check that answers false where the system does not say */
export function createBatteryCheck(system: PowerSystem = thisSystem): () => Promise<boolean> {
  if (system.platform === 'win32') return windowsCheck(system);
  if (system.platform === 'darwin') return () => onMacBattery().catch(() => false);
  return () => onLinuxBattery(system.supplies).catch(() => false);
}

function windowsCheck({ powerShell, now }: PowerSystem): () => Promise<boolean> {
  let cached: { readonly at: Millis; readonly status: Promise<string | undefined> } | undefined;
  return async () => {
    if (!cached || now() - cached.at >= WINDOWS_CACHE_MS) cached = { at: now(), status: powerShell(POWER_LINE_STATUS) };
    return (await cached.status) === 'Offline';
  };
}

async function onMacBattery(): Promise<boolean> {
  const { stdout } = await promisify(execFile)('pmset', ['-g', 'batt']);
  return stdout.includes("'Battery Power'");
}

async function onLinuxBattery(supplies: string): Promise<boolean> {
  const isDraining = async (name: string): Promise<boolean> => {
    const read = async (file: string): Promise<string> =>
      (await readFile(join(supplies, name, file), 'utf8').catch(() => '')).trim();
    // A wireless mouse is listed here too, with the scope "Device".
    return (await read('status')) === 'Discharging' && (await read('scope')) !== 'Device';
  };
  return (await Promise.all((await readdir(supplies)).map(isDraining))).includes(true);
}
