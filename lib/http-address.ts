// The address that a peer's web server listens on.

export const HTTP_PORT_DEFAULT = 7700;

export interface HttpAddress {
  /** Default: every address of the machine. */
  readonly host?: string;
  /** 0 means any free port. */
  readonly port: number;
}
