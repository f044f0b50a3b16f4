// A playlist's placement in each person's library: pinned, in a folder, or hidden. Last write wins.
// The key has only a hash of the playlist's id.
import { OTHERS_PLAYLISTS } from '../../../lib/api/playlists.ts';
import { contentId, type PlaylistId } from '../../../lib/ids.ts';
import { PLAYLIST_NAME_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { APP_MIXES } from '../../../lib/music/mix-keys.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, idPart } from '../../../lib/records/keys.ts';
import { defineOpenValue } from '../../../lib/records/values.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Change } from '../../replication/transaction.ts';
import { defineLine } from '../base/backup-line.ts';
import type { Backup } from '../base/backup.ts';
import { defineKind, defineRegister } from '../base/kind.ts';
import { newest, setWithin, type Stamped, readable } from '../base/merge.ts';
import { type Move, subjectOf } from '../base/move.ts';
import { type NamedProfile, parseProfilePart, type Profile, profileField, profileInKey } from '../base/profile.ts';
import type { Writer } from '../base/writer.ts';

/** The subject of a placement: one playlist, the key of a mix, or the playlists of all other people together. */
export type Placed = PlaylistId | typeof OTHERS_PLAYLISTS;

const PLACEMENT_KEY = defineKey('placement', { profile: profileInKey, hash: idPart() });

const playlistField = codec.hexId<PlaylistId>();

const PLACEMENT_FIELDS = {
  playlist: codec.checked((wire): Placed => (wire === OTHERS_PLAYLISTS ? wire : playlistField.decode(wire))),
  isPinned: codec.boolean,
  isHidden: codec.boolean,
  /** Empty for none. A folder exists for as long as it has playlists. */
  folder: codec.text(PLAYLIST_NAME_CHARACTERS_MAX),
};

const PLACEMENT = defineOpenValue(PLACEMENT_FIELDS);
const PLACEMENT_LINE = defineLine('placement', { profile: profileField, ...PLACEMENT_FIELDS });

type Placement = codec.Decoded<typeof PLACEMENT>;

interface Playlists {
  currentId(id: PlaylistId): PlaylistId;
}

type All = Map<Profile, Map<string, Stamped<Placement>>>;

export const UNPLACED = { isPinned: false, isHidden: false, folder: '' } as const;

const placementChange = (profile: Profile, placement: Placement): Change => ({
  key: PLACEMENT_KEY.of({ profile, hash: contentId('placement', placement.playlist) }),
  value: PLACEMENT.encode(placement),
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
        placementChange(who.profile, { ...UNPLACED, rest: [], ...before.get(edit.playlist), ...edit }),
      );
      return this.#writer.write([...this.#writer.introduce(who), ...changes]);
    });
  }
}

const movePlacement: Move = (operation, to) => {
  const profile = parseProfilePart(subjectOf(operation));
  const placement = operation.value && readable(operation.value, PLACEMENT.decode);
  if (!profile || !placement) return undefined;
  if (placement.playlist === OTHERS_PLAYLISTS || APP_MIXES.has(placement.playlist)) return operation;
  const playlist = to.arrivingPlaylist(placement.playlist);
  return playlist && { ...operation, ...placementChange(profile, { ...placement, playlist }) };
};

export const placements = defineKind({
  registers: {
    placement: defineRegister<All, { readonly profile: Profile; readonly key: string }>({
      // The value names the playlist, so anything may follow the profile.
      parts: (key) => {
        const profile = parseProfilePart(key.split('/')[1]);
        return profile && { profile, key };
      },
      move: movePlacement,
      put: (all, { profile, key }, winners) => setWithin(all, profile, key, newest(winners, PLACEMENT.decode)),
    }),
  },
  empty: (): All => new Map(),
  actions: (writer, all) => new Placements(writer, all),
});

type PlacementRecord = codec.Decoded<typeof PLACEMENT_LINE>;

export const placementBackup: Backup<{ placements: Placements; playlists: Playlists }, PlacementRecord> = {
  parsers: { placement: PLACEMENT_LINE.decode },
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
      if (now === undefined) return [placementChange(record.profile, { ...record, playlist, rest: [] })];
      if (now.isPinned !== record.isPinned || now.isHidden !== record.isHidden || now.folder !== record.folder)
        skip('changedSince');
      return [];
    };
  },
};
