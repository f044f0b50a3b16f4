// Turns an error into a sentence for the user.
import { ApiError, isNotDownloaded, NeedsUpdateError } from '../api/client.ts';
import { NoResponseError, OwnComputerOfflineError } from '../api/machines.ts';
import { status } from '../api/status.ts';
import { common } from '../locales/texts.ts';
import { errorText } from '../locales/error-text.ts';

/** An error whose message is already a sentence in the person's language. */
export class ExplainedError extends Error {}

export function errorMessage(error: unknown): string {
  if (error instanceof ExplainedError) return error.message;
  if (isNotDownloaded(error)) return common.notDownloadedMore;
  if (error instanceof NeedsUpdateError) return common.needsUpdate(error.computer);
  if (error instanceof ApiError) return errorText(error, status.peek()?.peer.name);
  if (error instanceof OwnComputerOfflineError) return common.ownComputerOffline;
  return error instanceof NoResponseError ? common.nobodyAnswered : common.wentWrong;
}
