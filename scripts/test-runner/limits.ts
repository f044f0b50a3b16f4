// The only time limits that tests have. They catch hangs, and say nothing about speed.

export interface Limits {
  readonly fileSeconds: number;
  /** For one wait, such as `until` or a click in the browser. */
  readonly waitSeconds: number;
}

/** @param isLong for the long form of a test, and for suites that download or emulate */
export const limitsOf = (isLong: boolean): Limits => ({
  fileSeconds: Number(process.env['TAP_TIMEOUT'] ?? (isLong ? 3_600 : 900)),
  waitSeconds: Number(process.env['PATIENCE_SECONDS'] ?? (isLong ? 600 : 180)),
});
