// The songs of undone uploads on all computers, which the trash lists beside deleted songs. Each computer announces
// its changes, and its last list is remembered while it is offline.
import { codeOf } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { within } from '../recovery/long-requests.ts';
import type { UploadHost } from './host.ts';
import type { KeptSong, Receiver } from './requests.ts';

/** A computer that has just died must not hold up the trash. */
const PATIENCE_MS: Millis = 3_000;
/** An announcement may get lost. */
const FRESH_MS: Millis = 60_000;

export interface TrashedSong extends KeptSong {
  readonly computer: PeerId;
}

export class TrashedUploads {
  readonly #host: UploadHost;
  readonly #receiverOf: (peer: PeerId) => Promise<Receiver>;
  readonly #lists = new Map<PeerId, readonly TrashedSong[]>();
  readonly #asked = new Map<PeerId, { readonly atMs: Millis; readonly answer: Promise<unknown> }>();

  constructor(host: UploadHost, receiverOf: (peer: PeerId) => Promise<Receiver>) {
    this.#host = host;
    this.#receiverOf = receiverOf;
  }

  /** As last heard, without waiting. */
  get known(): TrashedSong[] {
    return [...this.#lists.values()].flat();
  }

  /** Call this when some computer's list has changed. */
  refresh(): void {
    this.#asked.clear();
    // This only fails while spotify-peer is stopping.
    this.list().catch(() => undefined);
  }

  /** Each song once, from a computer that is online if possible. */
  async list(): Promise<TrashedSong[]> {
    const { members } = await this.#host.core.session();
    const online = await this.#computers();
    for (const peer of this.#asked.keys()) if (!online.includes(peer)) this.#asked.delete(peer);
    for (const peer of this.#lists.keys()) if (!members.knows(peer)) this.#lists.delete(peer);
    await Promise.all(online.map((peer) => this.#ask(peer)));
    const rank = ({ computer }: TrashedSong): number => Number(online.includes(computer));
    return [...new Map(this.known.sort((a, b) => rank(a) - rank(b)).map((song) => [song.id, song])).values()];
  }

  /** A computer that is offline learns of it from the emptied deletions. @returns those that were in the trash */
  async discard(songs: readonly SongId[] | 'all'): Promise<SongId[]> {
    const listed = await this.list();
    const chosen = new Set(songs === 'all' ? listed.map(({ id }) => id) : songs);
    const online = await this.#computers();
    const discarded: SongId[] = [];
    for (const [peer, list] of this.#lists) {
      const ids = list.flatMap(({ id }) => (chosen.has(id) ? id : []));
      if (ids.length === 0) continue;
      if (online.includes(peer)) await (await this.#receiverOf(peer)).discard(ids);
      this.#lists.set(
        peer,
        list.filter(({ id }) => !chosen.has(id)),
      );
      discarded.push(...ids);
    }
    return discarded;
  }

  async #computers(): Promise<PeerId[]> {
    const { core } = this.#host;
    const { members } = await core.session();
    return [...new Set([core.id, ...members.online()])];
  }

  #ask(peer: PeerId): Promise<unknown> {
    const { core, clock } = this.#host;
    const earlier = this.#asked.get(peer);
    if (earlier && peer !== core.id && clock.now() - earlier.atMs < FRESH_MS) return earlier.answer;
    const listed = this.#receiverOf(peer).then((receiver) => receiver.kept());
    const stored = listed.then(
      (songs) => {
        const isOvertaken = peer !== core.id && this.#asked.has(peer) && this.#asked.get(peer) !== asked;
        if (isOvertaken) return this.#asked.get(peer)?.answer;
        return this.#lists.set(
          peer,
          songs.map((song) => ({ ...song, computer: peer })),
        );
      },
      // An older release has no undone uploads, and needn't be asked again at once.
      (error: unknown) => codeOf(error) === 'UNSUPPORTED' || this.#asked.delete(peer),
    );
    const asked: { atMs: Millis; answer: Promise<unknown> } = {
      atMs: clock.now(),
      answer: within(PATIENCE_MS, stored),
    };
    this.#asked.set(peer, asked);
    return asked.answer;
  }
}
