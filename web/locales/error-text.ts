// Chooses the text for an error from the server.
import type { ErrorJson } from '../../lib/api/fields.ts';
import type { ReasonTexts } from '../../lib/error-reasons.ts';
import type { ByCode } from './en/errors.ts';
import { language } from './language.ts';
import { sentenceText } from './sentence-text.ts';
import { errors, loginErrorReasons } from './texts.ts';

/** The server only speaks English, so other languages prefer their own, more general texts. */
export const showsServerMessages = language === 'en';

/** For these codes, only the server's message says which value or limit is the problem. */
const NEED_DETAIL = new Set(['BAD_USAGE', 'TOO_LARGE']);

/** For these codes, the server's message is more helpful than the general text, to someone who reads English. */
const BETTER_IN_DETAIL = new Set([...NEED_DETAIL, 'FORBIDDEN', 'INTERNET_FAILED', 'SPEAKER_FAILED', 'UNSUPPORTED']);

const reasonTexts: Partial<ReasonTexts> = { ...loginErrorReasons };

/** Most reasons belong to forms that load after the first screen, and their texts arrive with them. */
export const addErrorReasons = (texts: Partial<ReasonTexts>): void => void Object.assign(reasonTexts, texts);

export type CodedError = ErrorJson['error'];

/** @param computer the name of the computer that wrote the message, if it is known */
export function errorText({ code, message, parts, reason, values = {} }: CodedError, computer?: string): string {
  // A newer computer may send a reason that this page doesn't know.
  const text = Object.entries(reasonTexts).find(([known]) => known === reason)?.[1];
  if (text !== undefined) return typeof text === 'string' ? text : text(values as never);
  const general = (errors as ByCode)[code] ?? errors.INTERNAL;
  const named = parts ? sentenceText(parts, computer ?? 'the computer') : message;
  // A name keeps its own case.
  const detail =
    computer && named.startsWith(computer) ? `${named}.` : `${named.charAt(0).toUpperCase()}${named.slice(1)}.`;

  if (showsServerMessages) return BETTER_IN_DETAIL.has(code) ? detail : general;
  return NEED_DETAIL.has(code) ? `${general} (${detail})` : general;
}
