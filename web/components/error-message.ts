// Turns an error into a sentence for the user.
import { ApiError } from '../api/client.ts';
import { NoResponseError } from '../api/machines.ts';
import { common } from '../locales/texts.ts';
import { errorText } from '../locales/error-text.ts';

export function errorMessage(error: unknown): string {
  if (error instanceof ApiError) return errorText(error);
  return error instanceof NoResponseError ? common.nobodyAnswered : common.wentWrong;
}
