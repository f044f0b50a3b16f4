// The address that a peer's web server listens on.

export const HTTP_PORT_DEFAULT = 7700;

export interface HttpAddress {
  /** Default: every address of the machine. */
  readonly host?: string;
  /** 0 means any free port. */
  readonly port: number;
}

/** The fragment with which the web app opens after a login link has failed. */
export const EXPIRED_LINK = '#expired-link';
/** Tells the web app that it was opened with the code of "Allow another device". */
export const ALLOWED_PHONE = '#allowed';

/** The page of the web app that accepts an invitation. The secret follows in the fragment, which browsers never send. */
export const INVITATION_PAGE = '/invitation';
