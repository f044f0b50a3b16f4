// The real speaker of a computer, on a simulated sound card.
import type { Core } from '../../../peer/core/core.ts';
import { speakerIdOf } from '../../../peer/playback/open-devices.ts';
import type { Output, OutputEvent } from '../../../peer/speakers/output.ts';
import { createQueueControl } from '../../../peer/speakers/queue-control.ts';
import { Speaker } from '../../../peer/speakers/speaker.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import type { Computer } from './computer.ts';
import { type Person, type Song, songWith } from './music.ts';
import { type Ears, Sound } from './sound.ts';

function outputOf(sound: Sound, emit: (event: OutputEvent) => void): Output<Song> {
  function set(state: Partial<Sound>): void {
    sound.set(state);
    if (sound.isPlaying) emit({ kind: 'playing' });
  }

  return {
    toleranceSeconds: 0.5,
    play(song, { atSeconds, paused }) {
      sound.next = undefined;
      set({ song, positionMs: atSeconds * 1_000, isPlaying: !paused });
    },
    next: (song) => void (sound.next = song),
    pause: () => sound.stop('stopped'),
    resume: () => set({ isPlaying: true }),
    seek: (seconds) => set({ positionMs: seconds * 1_000 }),
    place: async () => sound.song && { seconds: sound.positionMs / 1_000, atMs: performance.now() },
    close: async () => sound.stop('stopped'),
  };
}

export class KitchenSpeaker {
  readonly name = 'the speaker';
  readonly id;
  readonly computer: Computer;
  /** The owner of the queue that it follows. */
  person: Person = 'Anna';
  sound: Sound | undefined;
  #crash = (): void => undefined;

  constructor(computer: Computer) {
    this.computer = computer;
    this.id = speakerIdOf(computer.id);
  }

  start(ears: Ears, onTrouble: (why: string) => void): void {
    const { computer } = this;
    const { timers } = computer;
    const queues = createQueueControl({
      id: computer.id,
      remote: computer.remote,
      songs: computer.songs,
      people: computer.people,
      person: async (name: string) => profileNamed(name),
      emit: computer.emit.bind(computer),
      onEvent: computer.onEvent.bind(computer),
      house: { devices: { open: computer.connect.bind(computer) } },
    } as unknown as Core);

    let emit = (_: OutputEvent): void => undefined;
    const onOver = (hasNext: boolean): void => emit({ kind: hasNext ? 'next' : 'ended' });
    const sound = (this.sound = new Sound({ timers, now: () => performance.now(), ears, onOver }));

    const speaker = new Speaker<Song>({
      queues: {
        ...queues,
        playingOn: async (device) => {
          const queue = timers.hasEnded ? undefined : await queues.playingOn(device);
          if (!queue || queue.person === this.person) return queue;

          this.person = queue.person as Person;
          sound.set({});
          return queue;
        },
        update: async (...update) => timers.hasEnded || queues.update(...update),
      },
      device: this.id,
      source: {
        open: async (onEvent) => outputOf(sound, (emit = onEvent)),
        trackOf: async ({ id }) => songWith(id),
      },
      now: computer.houseNow,
      onTrouble,
    });

    const stopWatching = queues.watchForAbsence();
    const running = new AbortController();
    void speaker.run(running.signal);
    this.#crash = () => {
      sound.stop('cut');
      stopWatching();
      running.abort();
    };
  }

  /** Call this after its computer has crashed. */
  crash(): void {
    this.#crash();
  }
}
