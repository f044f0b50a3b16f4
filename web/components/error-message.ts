// Turns an error into a sentence for the user.
import { Refusal } from '../api/client.ts';
import { NoAnswer } from '../api/machines.ts';
import { common } from '../i18n/common.ts';
import { errorText } from '../i18n/errors.ts';

export function reasonOf(error: unknown): string {
  if (error instanceof Refusal) return errorText(error);
  return error instanceof NoAnswer ? common.nobodyAnswered : common.wentWrong;
}
