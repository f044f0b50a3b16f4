// Audio that keeps playing when the session restarts. A source reads through the connections of its own session, so
// the rest of the song has to come from the next one.
import type { SongId } from '../../lib/ids.ts';
import type { Clock } from '../../lib/time.ts';
import type { AudioSource } from '../streaming/audio-source.ts';
import type { AudioOptions } from '../streaming/audio.ts';
import type { Session } from './session/session.ts';

/** After this computer has adopted another network id, a song is missing from the library until its owner has announced
 *  it again. */
const LOOKING = { tries: 100, everyMs: 100 };

interface Host {
  readonly clock: Clock;
  readonly session: () => Promise<Session>;
}

/** @returns null if there is no such song */
export async function resumableAudio(host: Host, id: SongId, options: AudioOptions): Promise<AudioSource | null> {
  const askedAt = host.clock.now();
  const session = await host.session();
  const source = await session.streaming.audio(id, { ...options, askedAt });
  if (!source) return null;
  const { etag } = source;

  /** Opens the same bytes in the next session. Undefined if the session hasn't changed, or they can't be found. */
  const reopen = async (from: number, signal: AbortSignal): Promise<AudioSource | undefined> => {
    for (let i = 0; i < LOOKING.tries && !signal.aborted; i++) {
      const next = await host.session();
      // The listener may have no access to a house with another key.
      if (next === session || next.network !== session.network) break;
      const rest = await resumableAudio(host, id, { ...options, etag, from, signal });
      if (rest?.etag === etag) return rest;
      await new Promise<void>((resolve) => host.clock.after(LOOKING.everyMs, resolve));
    }
    return undefined;
  };

  return {
    ...source,
    async *read(start, end, signal, how) {
      let at = start;
      try {
        for await (const part of source.read(start, end, signal, how)) {
          at += part.byteLength;
          yield part;
        }
      } catch (error) {
        const rest = await reopen(at, signal);
        if (!rest) throw error;
        yield* rest.read(at, end, signal, how);
      }
    },
  };
}
