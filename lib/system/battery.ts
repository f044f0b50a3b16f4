// Detects whether this computer has a battery, and whether it is running on it.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { outputOf } from '../launcher/spawn.ts';
import { type PowerShell, runPowerShell } from './powershell.ts';
import { type Millis, systemClock } from '../time.ts';

const POWER_LINE_STATUS =
  'Add-Type -AssemblyName System.Windows.Forms; [System.Windows.Forms.SystemInformation]::PowerStatus.PowerLineStatus';
/** Windows lists a UPS as a battery too, so this asks for the kind of computer: 2 is a laptop, and 8 a tablet. */
const SYSTEM_TYPE = '(Get-CimInstance Win32_ComputerSystem).PCSystemTypeEx';
const PORTABLE_TYPES = new Set(['2', '8']);
const PMSET_TIMEOUT_MS: Millis = 5_000;
/** Starting PowerShell every few seconds would itself drain the battery. */
const WINDOWS_CACHE_MS: Millis = 120_000;

export interface PowerSystem {
  readonly platform: NodeJS.Platform;
  /** The folder in which Linux lists batteries and chargers. */
  readonly supplies: string;
  readonly powerShell: PowerShell;
  /** Returns the power sources as macOS lists them. */
  readonly pmset: () => Promise<string>;
  readonly now: () => Millis;
}

const thisSystem: PowerSystem = {
  platform: process.platform,
  supplies: '/sys/class/power_supply',
  powerShell: runPowerShell,
  pmset: () => outputOf('pmset', ['-g', 'batt'], PMSET_TIMEOUT_MS),
  now: () => systemClock.now(),
};

/** @returns a check that answers false where the system does not say */
export function createBatteryCheck(system: PowerSystem = thisSystem): () => Promise<boolean> {
  if (system.platform === 'win32') return windowsCheck(system);
  if (system.platform === 'darwin') return () => onMacBattery(system).catch(() => false);
  return () => onLinuxBattery(system.supplies).catch(() => false);
}

/** Whether a battery is built in, charging or not. If Windows or macOS fails to answer, the result is true: a desktop
 *  is then asked a needless question, whereas a laptop would trust a network unasked. */
async function hasBuiltInBattery(system: PowerSystem = thisSystem): Promise<boolean> {
  if (system.platform === 'win32') {
    const type = await system.powerShell(SYSTEM_TYPE);
    return type === undefined || PORTABLE_TYPES.has(type);
  }
  if (system.platform === 'darwin') {
    const sources = await system.pmset().catch(() => undefined);
    return sources === undefined || sources.includes('InternalBattery');
  }

  // A UPS has a type of its own.
  const supplies = await linuxSupplies(system.supplies).catch(() => []);
  return supplies.some(({ type }) => type === 'Battery');
}

/** A container, the demo and the tests may see the battery of the computer that runs them, which is not theirs. */
export async function isLaptop(
  env: NodeJS.ProcessEnv = process.env,
  system: PowerSystem = thisSystem,
): Promise<boolean> {
  return !env['SPOTIFY_PEER_CONTAINER'] && !env['SPOTIFY_PEER_SIMULATED_COMPUTER'] && hasBuiltInBattery(system);
}

function windowsCheck({ powerShell, now }: PowerSystem): () => Promise<boolean> {
  let cached: { readonly at: Millis; readonly status: Promise<string | undefined> } | undefined;
  return async () => {
    if (!cached || now() - cached.at >= WINDOWS_CACHE_MS) cached = { at: now(), status: powerShell(POWER_LINE_STATUS) };
    return (await cached.status) === 'Offline';
  };
}

async function onMacBattery({ pmset }: PowerSystem): Promise<boolean> {
  return (await pmset()).includes("'Battery Power'");
}

/** A USB-C port also says "Discharging" while it powers a disk, and so may a full battery beside its charger. */
async function onLinuxBattery(folder: string): Promise<boolean> {
  const supplies = await linuxSupplies(folder);
  const hasCharger = supplies.some(
    ({ type, isOnline, isDischarging }) => type !== 'Battery' && isOnline && !isDischarging,
  );
  return !hasCharger && supplies.some(({ type, isDischarging }) => type === 'Battery' && isDischarging);
}

interface Supply {
  readonly type: string;
  readonly isOnline: boolean;
  readonly isDischarging: boolean;
}

/** Lists the batteries and chargers that belong to the computer itself. */
async function linuxSupplies(folder: string): Promise<Supply[]> {
  const describe = async (name: string): Promise<Supply[]> => {
    const read = async (file: string): Promise<string> =>
      (await readFile(join(folder, name, file), 'utf8').catch(() => '')).trim();
    // Linux also lists a wireless mouse, and the empty battery socket of a board.
    if ((await read('scope')) === 'Device' || (await read('present')) === '0') return [];

    const isOnline = Number(await read('online')) > 0;
    return [{ type: await read('type'), isOnline, isDischarging: (await read('status')) === 'Discharging' }];
  };
  return (await Promise.all((await readdir(folder)).map(describe))).flat();
}
