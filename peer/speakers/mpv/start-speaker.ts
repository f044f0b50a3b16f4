// Starts the loudspeaker of this machine, beside its peer.
import type { Peer } from '../../peer.ts';
import { speakerIdOf } from '../../playback/open-devices.ts';
import { Client } from '../../../bin/client.ts';
import { mpvSpeaker } from './mpv-speaker.ts';

export interface SpeakerOptions {
  readonly data: string;
  /** Path of mpv. */
  readonly program: string;
  /** Sound card, as `mpv --audio-device=help` names it. */
  readonly soundCard?: string | undefined;
  readonly onTrouble: (why: string) => void;
}

/** @returns a function that ends the loudspeaker */
export async function startSpeaker(
  peer: Peer,
  { data, program, soundCard, onTrouble }: SpeakerOptions,
): Promise<() => Promise<void>> {
  const speaker = mpvSpeaker({
    client: await Client.local(data),
    device: speakerIdOf(peer.core.id),
    program,
    ...(soundCard !== undefined && { arguments: [`--audio-device=${soundCard}`] }),
    now: () => peer.core.house.time.now(),
    onTrouble,
  });
  const end = new AbortController();
  const ended = speaker.run(end.signal);
  return () => {
    end.abort();
    return ended;
  };
}
