// Starts the loudspeaker of this machine, beside its peer.
import { PeerError } from '../../lib/errors.ts';
import type { Peer } from '../../peer/peer.ts';
import { speakerIdOf } from '../../peer/playback/open-devices.ts';
import { Client } from '../client.ts';
import { findProgram, installLine } from '../../lib/programs.ts';
import { Loudspeaker } from './loudspeaker.ts';

/** @returns path of mpv. @throws PeerError NO_PLAYER with the line that installs it */
export async function findMpv(): Promise<string> {
  const mpv = await findProgram('mpv');
  if (mpv !== undefined) return mpv;
  // On Windows, installLine() installs ffplay, which cannot be a speaker.
  if (process.platform === 'win32')
    throw new PeerError('NO_PLAYER', '--speaker needs mpv; get it from https://mpv.io/installation/ and add the folder with mpv.exe to PATH');
  const line = await installLine();
  throw new PeerError('NO_PLAYER', `--speaker needs mpv${line ? `; install it with: ${line}` : ''}`);
}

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
  const speaker = new Loudspeaker({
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
