// A playlist's placement in each person's library: pinned, in a folder, or hidden. Last write wins.
// The key has only a hash of the playlist's id, because the log of release 0.3 shows unknown keys to everyone.
//
// `placement/<profile>/<hash>` -> [playlist id or "others", is pinned, is hidden, folder, …]
import { OTHERS_PLAYLISTS } from '../../../lib/api/playlists.ts';
import { decodeValue, encode } from '../../../lib/codec.ts';
import { contentId, type PlaylistId } from '../../../lib/ids.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { type Backup, type Fields, parse } from '../base/backup.ts';
import { defineKind, defineRegister } from '../base/kind.ts';
import { newest, setWithin, type Stamped, readable } from '../base/merge.ts';
import { type Move, subjectOf } from '../base/move.ts';
import { checkProfile, type NamedProfile, parseProfilePart, type Profile, profilePart } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';

export type Placed = PlaylistId | typeof OTHERS_PLAYLISTS;

interface Placement {
  readonly playlist: Placed;
  readonly isPinned: boolean;
  readonly isHidden: boolean;
  /** Empty for none. A folder exists for as long as it has playlists. */
  readonly folder: string;
  /** Fields that a newer version wrote. An edit keeps them. */
  readonly rest?: readonly unknown[];
}

interface Playlists {
  currentId(id: PlaylistId): PlaylistId;
}

type All = Map<Profile, Map<string, Stamped<Placement>>>;

export const UNPLACED = { isPinned: false, isHidden: false, folder: '' } as const;

const parsePlacement = ({ playlist, isPinned, isHidden, folder }: Fields): Placement => ({
  playlist: playlist === OTHERS_PLAYLISTS ? playlist : parse.id<PlaylistId>(playlist),
  isPinned: parse.flag(isPinned),
  isHidden: parse.flag(isHidden),
  folder: parse.text(folder, PLAYLIST_NAME_CHARACTERS_MAX),
});

function decodePlacement(value: Value): Placement {
  const [playlist, isPinned, isHidden, folder, ...rest] = parse.list(decodeValue(value));
  return { ...parsePlacement({ playlist, isPinned, isHidden, folder }), rest };
}

const placementChange = (profile: Profile, { playlist, isPinned, isHidden, folder, rest = [] }: Placement): Change => ({
  key: `placement/${profilePart(profile)}/${contentId('placement', playlist)}`,
  value: encode([playlist, isPinned, isHidden, folder, ...rest]),
});

/** A playlist that returns from the trash has a new id, and keeps its place. */
const current = (playlist: Placed, playlists: Playlists): Placed =>
  playlist === OTHERS_PLAYLISTS ? playlist : playlists.currentId(playlist);

class Placements {
  readonly #writer: Writer;
  readonly #all: () => All;

  constructor(writer: Writer, all: () => All) {
    this.#writer = writer;
    this.#all = all;
  }

  profiles(): Iterable<Profile> {
    return this.#all().keys();
  }

  /** Includes playlists that are gone, or that the person may no longer see. */
  of(profile: Profile, playlists: Playlists): ReadonlyMap<Placed, Placement> {
    const oldestFirst = [...(this.#all().get(profile) ?? [])].sort(
      ([a, x], [b, y]) => x.lamport - y.lamport || (a < b ? -1 : 1),
    );
    return new Map(oldestFirst.map(([, { record }]) => [current(record.playlist, playlists), record]));
  }

  change(
    who: NamedProfile,
    edits: readonly (Partial<Placement> & Pick<Placement, 'playlist'>)[],
    playlists: Playlists,
  ): Promise<Acknowledgement> {
    return this.#writer.inTurn(`placements ${who.profile}`, () => {
      const before = this.of(who.profile, playlists);
      const changes = edits.map((edit) =>
        placementChange(who.profile, { ...UNPLACED, ...before.get(edit.playlist), ...edit }),
      );
      return this.#writer.write([...this.#writer.introduce(who), ...changes]);
    });
  }
}

const movePlacement: Move = (operation, to) => {
  const profile = parseProfilePart(subjectOf(operation));
  const placement = operation.value && readable(operation.value, decodePlacement);
  if (!profile || !placement) return undefined;
  if (placement.playlist === OTHERS_PLAYLISTS) return operation;
  const playlist = to.arrivingPlaylist(placement.playlist);
  return playlist && { ...operation, ...placementChange(profile, { ...placement, playlist }) };
};

export const placements = defineKind({
  registers: {
    placement: defineRegister<All, { readonly profile: Profile; readonly key: string }>({
      parts: (key) => {
        const profile = parseProfilePart(key.split('/')[1]);
        return profile && { profile, key };
      },
      move: movePlacement,
      put: (all, { profile, key }, winners) => setWithin(all, profile, key, newest(winners, decodePlacement)),
    }),
  },
  empty: (): All => new Map(),
  actions: (writer, all) => new Placements(writer, all),
});

type PlacementRecord = Omit<Placement, 'rest'> & { readonly type: 'placement'; readonly profile: Profile };

export const placementBackup: Backup<{ placements: Placements; playlists: Playlists }, PlacementRecord> = {
  parsers: {
    placement: (line) => ({ type: 'placement', profile: checkProfile(line['profile']), ...parsePlacement(line) }),
  },
  *export({ people }) {
    for (const profile of people.placements.profiles())
      for (const [playlist, { isPinned, isHidden, folder }] of people.placements.of(profile, people.playlists))
        if (isPinned || isHidden || folder !== '')
          yield { type: 'placement', profile, playlist, isPinned, isHidden, folder };
  },
  merger({ people, playlistIds, skip }) {
    const existing = new Map(
      [...people.placements.profiles()].map((one) => [one, people.placements.of(one, people.playlists)]),
    );
    return (record) => {
      const playlist = playlistIds.get(record.playlist) ?? current(record.playlist, people.playlists);
      const now = existing.get(record.profile)?.get(playlist);
      if (now === undefined) return [placementChange(record.profile, { ...record, playlist })];
      if (now.isPinned !== record.isPinned || now.isHidden !== record.isHidden || now.folder !== record.folder)
        skip('changedSince');
      return [];
    };
  },
};
