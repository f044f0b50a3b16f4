// Turns this computer's speaker on and off as its settings change.
import { messageOf } from '../../../lib/errors.ts';
import type { Log } from '../../../lib/log.ts';
import { findMpv } from '../../../lib/programs.ts';
import type { Peer } from '../../peer.ts';

/** A speaker that can't start is only a warning: the computer still shares its music.
 *  @returns a function that stops the speaker for good */
export function followSpeakerSettings(
  peer: Peer,
  { data, log }: { readonly data: string; readonly log: Log },
): () => Promise<void> {
  const { computer } = peer.core;
  let stop: (() => Promise<void>) | undefined;
  let switching = Promise.resolve();
  let isEnded = false;

  const onTrouble = (why: string): void => {
    log('trouble', { what: 'speaker', why });
    computer.reportSpeakerProblem(why);
  };
  const apply = async (): Promise<void> => {
    const stopping = stop?.();
    stop = undefined;
    await stopping;
    const { speaker } = computer;
    if (speaker === undefined || isEnded) return;
    const { startSpeaker } = await import('./start-speaker.ts');
    stop = await startSpeaker(peer, { ...speaker, data, program: await findMpv(), onTrouble });
  };
  const applyInTurn = (): Promise<void> =>
    (switching = switching.then(apply).catch((error: unknown) => onTrouble(messageOf(error))));

  computer.onSpeakerChange = applyInTurn;
  void applyInTurn();
  return () => {
    isEnded = true;
    return applyInTurn();
  };
}
