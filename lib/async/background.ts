// Work that a peer starts by itself passes through here, so that a test can hold it back or wait until it has finished.

export type BackgroundKind = 'backups' | 'copies' | 'copy-planning' | 'scan' | 'verification';

export interface Background {
  /** Work that is being held back rejects, without starting, when `signal` aborts. */
  run<T>(kind: BackgroundKind, work: () => Promise<T>, signal?: AbortSignal): Promise<T>;
}

export const unrestricted: Background = { run: (_kind, work) => work() };
