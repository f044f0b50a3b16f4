// Recognises how a computer refuses a route or an option that its release doesn't have.

/** Commands and the web app only send requests that their own release knows, so that computer needs an update. */
export function isUnknownRequest({
  code,
  message = '',
}: {
  readonly code?: string;
  readonly message?: string;
}): boolean {
  if (code === 'NOT_FOUND') return message === 'not found';
  return code === 'BAD_USAGE' && message.startsWith('unknown parameter ');
}
