// What is left to be done before this machine can be switched off. Nothing counts as being elsewhere because a register says so: the machine that
// is relied on has to have answered just now, to be able to read its music folders, to know that this one leaves, and to have said all that
// it dropped before it knew. Until then it may take this machine for the one that keeps the song, and drop its own copy for another.
import type { PeerId } from '../../lib/ids.ts';
import { type Millis, systemClock, within } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { playersOf } from '../../storage/library/earlier-files.ts';
import { type Holders, isStoredOn } from '../../storage/library/song-view.ts';
import type { Members } from '../members/members.ts';
import type { Replica } from '../replication/replica.ts';
import type { Keeper } from '../verification/departure-check.ts';
import { reliableHolders } from './holders/reliable.ts';
import type { RollCall } from './holders/roll-call.ts';
import { keptWithout, type View, withoutMountsOf } from './protection/rule.ts';
import type { Machines } from './machines.ts';
import { decodeRoom, type Room, ROOM_METHOD } from './messages.ts';
import type { Survey } from './survey.ts';
import type { Vanishing } from './vanishing.ts';

/** Who asks waits for a person's next look; a machine that takes longer counts for the one after it. */
export const ANSWER_MS: Millis = 2_000;

export interface Leaving {
  readonly leaving: boolean;
  /** Songs that are nowhere else, of those that are to stay. */
  readonly only: Vanishing;
  readonly isOnlyHere: (holders: Holders) => boolean;
  /** Songs that others have, of whom those that are relied on have not confirmed it. */
  readonly unconfirmed: number;
  /** Machines that stay; of these those that did not answer, those that play for so long that they take nothing, and those that hold all that was written here. */
  readonly others: number;
  readonly silent: number;
  readonly busy: number;
  /** Of those that stay: a music folder of theirs is missing, and they confirm nothing. */
  readonly foldersMissing: readonly PeerId[];
  readonly inSync: number;
  /** Changes that people made here since the start, and that no other machine confirmed in time. */
  readonly localOnly: number;
  /** Songs that others are fetching, from wherever. */
  readonly underWay: number;
  /** Does any of them take more? */
  readonly room: boolean;
  /** The computers that have confirmed that they will keep a song with these holders. */
  readonly keepersOf: (holders: Holders) => readonly Keeper[];
}

export interface DepartureOptions {
  readonly self: PeerId;
  readonly catalog: Pick<Catalog, 'settled'>;
  readonly machines: Pick<Machines, 'isDistant' | 'stays'>;
  readonly places: { readonly present: View };
  readonly survey: Pick<Survey, 'only' | 'count'>;
  readonly members: Pick<Members, 'ask' | 'online'>;
  readonly rollCall: Pick<RollCall, 'ask'>;
  readonly replica: Pick<Replica, 'hashes' | 'isInSync' | 'localOnly'>;
  readonly answerMs?: Millis | undefined;
}

export async function lookAtDeparture(options: DepartureOptions): Promise<Omit<Leaving, 'leaving'>> {
  const { self, catalog, machines, survey, members, rollCall, replica, answerMs } = options;
  const others = [...members.online()].filter(machines.stays);
  const rooms = new Map<PeerId, Room>();
  const [roll] = await Promise.all([
    rollCall.ask(others),
    ...others.map(async (peer) => {
      const room = await roomOf(peer, { ask: members.ask, answerMs });
      if (room) rooms.set(peer, room);
    }),
  ]);
  await catalog.settled();
  const present = { ...options.places.present, ...roll };
  const confirms = (peer: PeerId, holders: Holders): boolean => {
    if (!playersOf(reliableHolders(holders, present)).includes(peer)) return false;
    const log = rooms.get(peer)?.log;
    const here = replica.hashes.get(peer);
    return log !== undefined && here !== undefined && Buffer.compare(log, here) === 0;
  };
  const lasting = (holders: Holders): Holders => withoutMountsOf(self, holders, present);
  const keptOf = (holders: Holders): ReturnType<typeof keptWithout> =>
    keptWithout(self, { ...lasting(holders), stays: machines.stays, confirms: (peer) => confirms(peer, lasting(holders)) });
  const keepersOf = (all: Holders): Keeper[] => {
    const holders = lasting(all);
    return playersOf(holders).flatMap((peer) => {
      const isKeeper = (other: PeerId): boolean => other === peer && confirms(peer, holders);
      const kept = keptWithout(self, { ...holders, stays: machines.stays, confirms: isKeeper });
      return kept === 'yes' ? { peer, isOriginal: holders.owners.includes(peer) } : [];
    });
  };
  const only = await survey.only(self, (holders) => keptOf(holders) !== 'no');
  const unconfirmed = await survey.count((holders) => isStoredOn(holders, self) && keptOf(holders) === 'unconfirmed');
  // Other LANs only take songs from a computer that is alone on its own.
  const isAlone = others.every(machines.isDistant);
  const answers = [...rooms].filter(([peer]) => isAlone || !machines.isDistant(peer)).map(([, room]) => room);
  return {
    only,
    isOnlyHere: (holders) => isStoredOn(holders, self) && keptOf(holders) === 'no',
    unconfirmed,
    keepersOf,
    others: others.length,
    silent: others.length - rooms.size,
    busy: answers.filter(({ busy }) => busy).length,
    foldersMissing: [...rooms].filter(([, { missing }]) => missing).map(([peer]) => peer),
    inSync: [...rooms.keys()].filter((peer) => replica.isInSync(peer)).length,
    localOnly: replica.localOnly,
    underWay: answers.reduce((sum, { payloads }) => sum + payloads.length, 0),
    room: only.total === 0 || answers.some(({ roomBytes }) => roomBytes >= only.smallestBytes),
  };
}

/** @returns undefined where nothing that counts came in time */
export async function roomOf(peer: PeerId, { ask, answerMs = ANSWER_MS }: Pick<DepartureOptions, 'answerMs'> & Pick<Members, 'ask'>): Promise<Room | undefined> {
  const answer = ask(peer, ROOM_METHOD, []).then(decodeRoom).catch(() => undefined);
  return within(systemClock, answerMs, answer);
}
