// Describes what a service runs, independently of the service manager.

export interface Job {
  /** Node, its flags and this program's script. */
  readonly command: readonly string[];
  readonly data: string;
  /** The options of `start` that the peer doesn't remember. */
  readonly args: readonly string[];
  /** The PATH on which the peer looks for ffmpeg and mpv. */
  readonly path: string;
}

const LABEL = 'spotify-peer data folder: ';

/** A comment that lets later commands tell which data folder a unit belongs to. The encoding makes it safe in every unit
 *  format, including XML, where a comment must not contain two hyphens in a row. */
export const dataNote = (data: string): string =>
  LABEL + encodeURIComponent(data).replaceAll('%2F', '/').replaceAll('--', '-%2D');

export function dataFromNote(unit: string): string | undefined {
  const [, encoded] = new RegExp(`${LABEL}(\\S+)`).exec(unit) ?? [];
  return encoded === undefined ? undefined : decodeURIComponent(encoded);
}
