// Runs Windows PowerShell, for the few facts about Windows that Node has no API for.
import { execFile } from 'node:child_process';
import { win32 } from 'node:path';
import { promisify } from 'node:util';
import type { Millis } from '../time.ts';

/** PowerShell takes a few seconds to start on a slow computer. */
const TIMEOUT_MS: Millis = 10_000;

/** @returns what the script printed, or undefined if it failed or PowerShell is unavailable */
export type PowerShell = (script: string) => Promise<string | undefined>;

/** The script must not contain double quotes, which do not survive the Windows command line reliably. */
export function powerShellCommand(script: string): [program: string, ...args: string[]] {
  // The full path, because Windows would look in the current folder first.
  const program = win32.join(
    process.env['SystemRoot'] ?? 'C:\\Windows',
    'System32/WindowsPowerShell/v1.0/powershell.exe',
  );
  const command = `$ErrorActionPreference = 'Stop'; [Console]::OutputEncoding = [Text.Encoding]::UTF8; ${script}`;
  return [program, '-NoProfile', '-NonInteractive', '-Command', command];
}

export const runPowerShell: PowerShell = async (script) => {
  const [program, ...args] = powerShellCommand(script);
  try {
    const running = promisify(execFile)(program, args, {
      timeout: TIMEOUT_MS,
      windowsHide: true,
      // PowerShell 7 passes on a path to modules that Windows PowerShell can't load.
      env: Object.fromEntries(Object.entries(process.env).filter(([name]) => name.toLowerCase() !== 'psmodulepath')),
    });
    running.child.stdin?.end();
    return (await running).stdout.trim();
  } catch {
    return undefined;
  }
};

/** A PowerShell string literal. PowerShell also treats typographic single quotes as quotes. */
export const quotePowerShell = (text: string): string => `'${text.replace(/['\u2018-\u201b]/g, '$&$&')}'`;
