// Turns an error into a sentence for the user.
import { Refusal } from '../api/client.ts';
import { NoAnswer } from '../api/machines.ts';
import { common } from '../locales/texts.ts';
import { errorText } from '../locales/error-text.ts';

export function reasonOf(error: unknown): string {
  if (error instanceof Refusal) return errorText(error);
  return error instanceof NoAnswer ? common.nobodyAnswered : common.wentWrong;
}
