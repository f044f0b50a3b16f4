// What a running peer leaves in its data folder, so that commands find it.

export const RUNNING_FILE = 'running.json';
export const STARTING_FILE = 'starting.pid';

export interface Running {
  readonly pid: number;
  /** Missing up to release 0.9. */
  readonly version?: string;
  /** An address that works from this machine. */
  readonly http: string;
  /** Multicast address and port of the groups. Missing in the first version. */
  readonly group?: string;
  /** Names of the interfaces that were chosen; empty for all. */
  readonly interfaces?: readonly string[];
}
