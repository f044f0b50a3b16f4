// The refusal of a request that a computer doesn't know, and the advice that the requester makes of it.
import { PeerError } from '../../../lib/errors.ts';

/** Handlers use UNSUPPORTED for other refusals too, so only these words tell them apart. They are part of the protocol.
 *  The second form is for a method of a role's service. */
const UNKNOWN = /^(?:this computer does not support|there is no method) /;

export const unknownRequest = (method: string): PeerError =>
  new PeerError('UNSUPPORTED', `this computer does not support ${method}; it may be running an older version`);

/** Turns the refusal of an unknown request into advice that names the computer. Any other error stays as it is. */
export function withUpdateAdvice(error: PeerError, computer: string): PeerError {
  if (error.code !== 'UNSUPPORTED' || !UNKNOWN.test(error.message)) return error;
  return new PeerError(
    'UNSUPPORTED',
    `${computer} runs an older version that can't do this; update spotify-peer there`,
    {
      reason: 'needsUpdate',
      values: { computers: computer },
    },
  );
}
