// The deleted files and the songs of undone uploads that any computer keeps, which the trash lists beside deleted
// songs. Each computer announces its changes, and its last list is remembered while it is offline.
import type { PeerId, SongId } from '../../../lib/ids.ts';
import { type Millis, systemClock, within } from '../../../lib/time.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { UndoneSong } from '../../recovery/undone-uploads.ts';
import type { UploadContext } from './context.ts';
import type { KeptSong, Receiver } from './requests.ts';

/** A computer that has just died must not hold up the trash. */
const PATIENCE_MS: Millis = 3_000;
/** A computer's list is requested again after this long, because the announcement of a change may get lost. */
const FRESH_MS: Millis = 60_000;

interface TrashedSong extends KeptSong {
  readonly computer: PeerId;
}

/** Whether the library has a file of the song other than the one that the undo removed. The library still lists the
 *  removed file until the next scan. */
async function isInLibrary({ id, changedMs }: KeptSong, catalog: Catalog): Promise<boolean> {
  if (!catalog.current?.holders.filesOf(id).length) return false;
  return (await catalog.holdingsOf(id)).some(
    ({ forgotten, description: { goneAtMs, excerpt, details } }) =>
      !forgotten && !excerpt && goneAtMs === undefined && details.changedMs !== changedMs,
  );
}

export class TrashedUploads {
  readonly #context: UploadContext;
  readonly #receiverOf: (peer: PeerId) => Promise<Receiver>;
  readonly #lists = new Map<PeerId, readonly TrashedSong[]>();
  readonly #asked = new Map<PeerId, { readonly atMs: Millis; readonly answer: Promise<unknown> }>();

  constructor(context: UploadContext, receiverOf: (peer: PeerId) => Promise<Receiver>) {
    this.#context = context;
    this.#receiverOf = receiverOf;
  }

  /** Lists the songs from the computers' last answers, without asking again. Uploaded songs that are in the library
   *  are left out, but a deleted file is always listed. Each id appears once, from an online computer if
   *  possible. */
  async known(): Promise<UndoneSong[]> {
    const { catalog } = await this.#context.core.session();
    const online = await this.#computers();
    const kept = [...this.#lists.values()].flat();
    const isHidden = await Promise.all(kept.map(async (song) => !song.fileOf && isInLibrary(song, catalog)));
    const rank = ({ computer }: TrashedSong): number => Number(online.includes(computer));
    const songs = kept
      .filter((_, i) => !isHidden[i])
      .sort((a, b) => rank(a) - rank(b) || a.deletedAtMs - b.deletedAtMs);
    return [...new Map(songs.map(({ changedMs: _, ...song }) => [song.id, song])).values()];
  }

  /** Call this when some computer's list has changed. */
  refresh(): void {
    this.#asked.clear();
    // This only fails while spotify-peer is stopping.
    this.#update().catch(() => undefined);
  }

  async list(): Promise<UndoneSong[]> {
    await this.#update();
    return this.known();
  }

  async #update(): Promise<void> {
    const { members } = await this.#context.core.session();
    const online = await this.#computers();
    for (const peer of this.#asked.keys()) if (!online.includes(peer)) this.#asked.delete(peer);
    for (const peer of this.#lists.keys()) if (!members.knows(peer)) this.#lists.delete(peer);
    await Promise.all(online.map((peer) => this.#ask(peer)));
  }

  /** Deletes songs for good. A computer that is offline does so later, when it sees that they were emptied from the
   *  trash. In an open house, only this computer's own are deleted.
   *  @returns the songs that have left the trash */
  async discard(songs: readonly SongId[] | 'all'): Promise<SongId[]> {
    await this.#update();
    const chosen = new Set(songs === 'all' ? [...this.#lists.values()].flat().map(({ id }) => id) : songs);
    const { core } = this.#context;
    const online = await this.#computers();
    const discarded: SongId[] = [];
    for (const [peer, list] of this.#lists) {
      const ids = list.flatMap(({ id }) => (chosen.has(id) ? id : []));
      if (ids.length === 0 || (core.open && peer !== core.id)) continue;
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
    const { core } = this.#context;
    const { members } = await core.session();
    return [...new Set([core.id, ...members.online()])];
  }

  #ask(peer: PeerId): Promise<unknown> {
    const { core, clock } = this.#context;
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
      () => this.#asked.delete(peer),
    );
    const asked: { atMs: Millis; answer: Promise<unknown> } = {
      atMs: clock.now(),
      answer: within(systemClock, PATIENCE_MS, stored),
    };
    this.#asked.set(peer, asked);
    return asked.answer;
  }
}
