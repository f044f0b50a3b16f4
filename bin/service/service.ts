// The interface that each way of starting with the computer implements.
import type { Job } from './job.ts';

/** A service as it is installed on this computer. */
export interface Installation {
  /** The unit, property list or script. */
  readonly file: string;
  /** The data folder of the peer that it starts. */
  readonly data: string;
  /** The path of Node or the script, if the file names one that no longer exists. */
  readonly missing?: string | undefined;
}

export interface Activity {
  /** False for a service that is waiting to retry. */
  readonly running: boolean;
  /** Why the last start failed. */
  readonly problem?: string | undefined;
}

export type StartsAt = 'boot' | 'login' | 'never';

export interface Service {
  readonly kind: 'systemd-user' | 'systemd-system' | 'launchd' | 'windows-logon';
  /** How messages refer to it. */
  readonly title: string;
  /** The file that `install` writes. */
  readonly file: string;
  /** The text of the file that `install` would write. */
  render(job: Job): string;
  find(): Promise<Installation | undefined>;
  /** @throws PeerError if the service can't be installed or removed from here */
  checkAccess(): Promise<void>;
  /** Replaces any earlier installation, without starting it. */
  install(job: Job): Promise<Installation>;
  /** Asks the system to start the service at boot rather than at login. A refusal is not an error. */
  tryStartingAtBoot?(): Promise<unknown>;
  /** Removes the service without stopping it. */
  uninstall(): Promise<void>;
  start(installation: Installation): Promise<void>;
  /** Also cancels a pending restart. */
  stop(installation: Installation): Promise<void>;
  activity(installation: Installation): Promise<Activity>;
  /** When the service manager intends to start it. Show users `nextStart`, which also notices a missing program. */
  startsAt(): Promise<StartsAt>;
  /** The path of the log, or the command that shows it. */
  logs(installation: Installation): string;
}

export interface Installed {
  readonly service: Service;
  readonly installation: Installation;
}
