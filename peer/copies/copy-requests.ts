// Answers the computer that plans the copies: reports how much room there is here, and queues the songs that it assigns.
import { PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { FencingToken } from '../../lib/protocol/roles.ts';
import { machinesOf } from '../../storage/library/song-view.ts';
import type { Handler } from '../transport/stream/connection.ts';
import type { FileIds, TakenOver } from '../verification/verify-request.ts';
import type { CopiesOptions } from './options.ts';
import type { Copying } from './copying.ts';
import type { Director } from './director.ts';
import type { Machines } from './machines.ts';
import {
  COPY_METHOD,
  type CopyRequest,
  encodeRefused,
  encodeRoom,
  MORE_COPIES_METHOD,
  MORE_ROOM_METHOD,
  parseCopyParams,
  type Refused,
  type Room,
  ROOM_METHOD,
} from './messages.ts';
import { readEncodings } from './read-encodings.ts';

interface CopyRequestsOptions extends CopiesOptions {
  readonly machines: Machines;
  readonly copying: Copying;
  readonly director: Director;
  /** The computers of this LAN that can take copies. */
  readonly staying: () => readonly PeerId[];
  readonly onMoreRoom: () => void;
}

const notification =
  (listener: () => void): Handler =>
  async () => {
    listener();
    return { kind: 'value', value: null };
  };

export class CopyRequests {
  readonly #options: CopyRequestsOptions;

  constructor(options: CopyRequestsOptions) {
    this.#options = options;
  }

  handlers(): ReadonlyMap<string, Handler> {
    const { machine, machines, director, onMoreRoom } = this.#options;
    const room: Handler = async (_params, { peer }) => {
      // A lost mount can go unnoticed for an hour, and a computer that is leaving is about to be switched off.
      const missing = machines.leaves(peer) ? await machine.lookForFolders() : machine.folderMissing();
      return { kind: 'value', value: encodeRoom(await this.roomFor(peer, missing)) };
    };

    const copy: Handler = async (params, { peer }) => {
      const refused = await this.take(parseCopyParams(params), peer);
      return { kind: 'value', value: encodeRefused(refused) };
    };

    return new Map([
      [ROOM_METHOD, room],
      [COPY_METHOD, copy],
      [MORE_COPIES_METHOD, notification(() => director.low())],
      [MORE_ROOM_METHOD, notification(onMoreRoom)],
    ]);
  }

  /** Reports this computer's space and queue. `folderMissing` is whether one of its music folders is missing. */
  async roomFor(asker: PeerId, folderMissing: boolean | undefined): Promise<Room> {
    const { self, cache, ownRegisters, replica, machine, machines, copying, otherStores } = this.#options;
    const roomFor = await cache.measureRoom();
    // Until lost songs are marked as unreadable, the log can't be relied on, just as with a missing folder.
    const missing = this.#options.hasUnannouncedLosses() || folderMissing;
    const { busy, slots } = copying;
    // Spares give way to any other copy, so no space is set aside for them.
    const jobs = copying.jobs.filter(({ why }) => why !== 'spare');

    // Copies that were dropped before the asker's departure was known must be in the log before it relies on that log.
    const isLogCurrent =
      machines.leaves(asker) && !machines.leaves(self) && !ownRegisters.leaving && ownRegisters.isSettled;

    const promised = jobs.reduce((sum, { payload, bytes }) => sum + (cache.has(payload) ? 0 : bytes), 0);
    const available = (bytes: number): number => (ownRegisters.leaving || busy ? 0 : Math.max(0, bytes - promised));
    const spareBytes = Math.max(roomFor('trash'), otherStores.roomBytes());
    // These songs have their space already, but still count as lacking.
    const reserved = jobs.reduce((sum, { bytes }) => sum + bytes, 0) - promised;

    return {
      roomBytes: available(spareBytes),
      surplusBytes: available(roomFor('redundantTrash')),
      space: {
        spareBytes: spareBytes + reserved,
        favouriteBytes: available(roomFor('ordinary')),
        limitBytes: cache.bytesMax,
        diskFreeBytes: cache.diskFreeBytes,
      },
      // The program's uptime, unlike the time in this network, shows how long the computer tends to be on.
      uptimeMs: process.uptime() * 1_000,
      // Playback can hold up the queue for hours, so other computers should fetch those songs.
      payloads: busy ? [] : copying.payloads,
      busy,
      slots,
      scanning: machine.scanning(),
      // The log still lists the songs of a missing folder, which this computer can't provide.
      log: isLogCurrent && missing === false ? replica.hashes.get(self) : undefined,
      missing,
      isAlone: this.#options.staying().every((peer) => peer === self),
      plans: this.#options.director.plans,
    };
  }

  /** Queues the assigned songs. It returns the positions of those that aren't known yet or don't fit into the queue
   *  (`unknown`), and of those that it won't take (`refused`). */
  async take({ token, songs }: CopyRequest, from: PeerId): Promise<Refused> {
    const { self, catalog, ownRegisters, otherStores, machines, members, copying, director } = this.#options;
    this.#admit(token, from);

    const unknown: number[] = [];
    const refused: number[] = [];
    const ids = songs.map(({ song }) => song);
    const encodings = await readEncodings(catalog, ids);

    for (const [index, { song: id, file: fileId }] of songs.entries()) {
      const song = encodings[index];
      const file = song?.files.find(({ description }) => description.file === fileId);
      if (song?.owners.includes(self)) continue;
      if (!song || !file) {
        unknown.push(index);
        continue;
      }
      if (ownRegisters.leaving) {
        refused.push(index);
        continue;
      }

      const bytes = sizeOf(file.description);
      // A backup disk here has room for the song and fetches it by itself, so the cache needn't.
      if (bytes < otherStores.roomBytes()) continue;
      const { payload } = file.description;
      const why = [...machinesOf(song)].some((peer) => machines.isExpected(peer)) ? 'copy' : 'leaving';
      if (copying.takes(payload, why)) copying.want({ payload, song: id, file: fileId, why, bytes });
      // Unknown songs are assigned again when the queue has room.
      else if (copying.isFull(why)) unknown.push(index);
      else refused.push(index);
    }

    copying.whenLow(() => {
      if (from === self) director.low();
      // If this request is lost, the director hands out more in its next round.
      else members.ask(from, MORE_COPIES_METHOD, []).catch(() => undefined);
    });
    return { unknown, refused };
  }

  /** Copies a leaving computer's file into the cache if there is space, even if a backup disk here has it. */
  async takeOver({ payload, file }: FileIds): Promise<TakenOver> {
    const { cache, catalog, copying } = this.#options;
    const [song] = await readEncodings(catalog, catalog.audiosOf(payload));
    if (cache.filesOf(payload).includes(file)) return 'cached';

    const description = song?.files.find((each) => each.description.file === file)?.description;
    if (!song || !description) return 'refused';
    const bytes = sizeOf(description);
    if (!cache.has(payload) && !cache.fits(bytes, 'trash', payload)) return 'refused';

    // The leaving computer keeps asking, so a file that has to wait is queued later.
    if (copying.busy || copying.isFull('leaving')) return 'copying';
    if (!copying.takes(payload, 'leaving')) return 'refused';
    copying.want({ payload, song: song.id, file, why: 'leaving', bytes });
    return 'copying';
  }

  /** @throws PeerError ROLE_UNAVAILABLE for an outdated token, or a computer that doesn't hold the role */
  #admit(token: FencingToken, from: PeerId): void {
    const { members, roles } = this.#options;
    // Another subnet of this home has its own elections, so its tokens can't be compared with those here.
    if (members.distantLinks.isFast(from)) return;
    // A claim from a damaged disk may be higher than all others, so only the known holder's token counts.
    if (roles.holder('music')?.peer !== from)
      throw new PeerError('ROLE_UNAVAILABLE', 'that computer does not currently hold the music role');
    roles.admit('music', token);
  }
}
