// Keeps the computer from falling asleep for lack of use. A closed lid still puts it to sleep.
import { spawn } from '../launcher/spawn.ts';
import { powerShellCommand } from './powershell.ts';
import { type Clock, type Millis, systemClock } from '../time.ts';

/** Asks the system to stay awake. @returns a function that ends this */
export type Inhibit = () => () => void;

/** The extra time to stay awake after a song's length. Players fetch a song while the one before it is playing, and
 *  then ask for nothing. */
export const BETWEEN_SONGS_MS: Millis = 5 * 60_000;
/** The most of a song's length to stay awake for. Players read longer recordings in parts, and briefly playing an
 *  audiobook must not cost a night's battery. */
const BUFFERED_MS_MAX: Millis = 30 * 60_000;

const REASON = 'Playing or transferring music';
/** The number is ES_CONTINUOUS | ES_SYSTEM_REQUIRED. */
const WINDOWS_SCRIPT = [
  "$import = '[DllImport({0}kernel32.dll{0})] public static extern uint SetThreadExecutionState(uint f);' -f [char]34",
  '$power = Add-Type -MemberDefinition $import -Name Power -PassThru',
  '$power::SetThreadExecutionState(2147483649)',
  '[Console]::In.ReadToEnd()',
].join('; ');

/** Each command runs until its input closes, which also happens when this process is killed. */
const COMMANDS: Partial<Record<NodeJS.Platform, readonly (readonly [string, ...string[]])[]>> = {
  linux: [
    // A `sleep` lock needs a login session, and can block the lid on desktops that handle it themselves.
    ['systemd-inhibit', '--what=idle', '--who=spotify-peer', `--why=${REASON}`, 'cat'],
    // GNOME ignores systemd's idle locks.
    ['gnome-session-inhibit', '--inhibit', 'suspend', '--app-id', 'spotify-peer', '--reason', REASON, 'cat'],
  ],
  darwin: [['/usr/bin/caffeinate', '-i', '/bin/cat']],
  win32: [powerShellCommand(WINDOWS_SCRIPT)],
};

/** A tool that is missing or refuses is ignored. */
export const inhibitSleep: Inhibit = () => {
  const commands = process.env['SPOTIFY_PEER_ALLOW_SLEEP'] ? [] : (COMMANDS[process.platform] ?? []);
  const children = commands.flatMap(([program, ...args]) => {
    try {
      const child = spawn(program, args, { stdio: ['pipe', 'ignore', 'ignore'], windowsHide: true });
      child.on('error', () => {}).unref();
      return child;
    } catch {
      return [];
    }
  });
  return () => children.forEach(({ stdin }) => stdin?.destroy());
};

/** Holds one inhibitor for all of a peer's reasons to stay awake. */
export class StayAwake {
  readonly #inhibit: Inhibit;
  readonly #clock: Clock;
  readonly #holds = new Set<object>();
  #release: (() => void) | undefined;
  #until: Millis = 0;
  #cancelTimer: (() => void) | undefined;
  #isStopped = false;

  constructor(inhibit: Inhibit = () => () => {}, clock: Clock = systemClock) {
    this.#inhibit = inhibit;
    this.#clock = clock;
  }

  /** @returns a function that ends the hold */
  hold(): () => void {
    const hold = {};
    this.#holds.add(hold);
    this.#update();
    return () => {
      this.#holds.delete(hold);
      this.#update();
    };
  }

  /** Stays awake until a player that has just been served should have asked for more. */
  served(songMs: Millis = 0): void {
    this.#until = Math.max(this.#until, this.#clock.now() + Math.min(songMs, BUFFERED_MS_MAX) + BETWEEN_SONGS_MS);
    if (!this.#cancelTimer) this.#update();
  }

  stop(): void {
    this.#isStopped = true;
    this.#update();
  }

  readonly #update = (): void => {
    const leftMs = this.#isStopped ? 0 : this.#until - this.#clock.now();
    this.#cancelTimer?.();
    this.#cancelTimer = leftMs > 0 ? this.#clock.after(leftMs, this.#update, { ref: false }) : undefined;
    if (leftMs > 0 || (this.#holds.size > 0 && !this.#isStopped)) {
      this.#release ??= this.#inhibit();
    } else {
      this.#release?.();
      this.#release = undefined;
    }
  };
}
