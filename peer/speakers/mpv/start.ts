// Turns this computer's speaker on and off as its settings change.
import { messageOf } from '../../../lib/errors.ts';
import { findMpv } from '../../../lib/programs.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { speakerIdOf } from '../../playback/open-devices.ts';
import type { RunningOutput, SpeakerHost } from '../outputs.ts';

export function start(host: SpeakerHost): RunningOutput {
  const { core, log } = host;
  const switches = new SerialQueue();
  let running: { readonly end: AbortController; readonly ended: Promise<void> } | undefined;
  let isClosed = false;

  const onTrouble = (why: string): void => {
    log('trouble', { what: 'speaker', why });
    core.computer.reportSpeakerProblem(why);
  };

  const apply = async (): Promise<void> => {
    const previous = running;
    running = undefined;
    previous?.end.abort();
    await previous?.ended;

    const settings = core.computer.speaker;
    if (settings === undefined || isClosed) return;

    // Most computers are not speakers, so this code is only loaded when it is needed.
    const { mpvSpeaker } = await import('./mpv-speaker.ts');
    const speaker = mpvSpeaker({
      host,
      device: speakerIdOf(core.id),
      program: await findMpv(),
      arguments: settings.soundCard === undefined ? [] : [`--audio-device=${settings.soundCard}`],
      now: () => core.house.time.now(),
      onTrouble,
    });

    const end = new AbortController();
    running = { end, ended: speaker.run(end.signal) };
  };

  const applyInTurn = (): Promise<void> => switches.run(apply).catch((error: unknown) => onTrouble(messageOf(error)));

  core.computer.onSpeakerChange = applyInTurn;
  void applyInTurn();
  return {
    close() {
      isClosed = true;
      return applyInTurn();
    },
  };
}
