// A playlist as a line of a backup. Imports describe their playlists in the same way.
import { VISIBILITIES, type Visibility } from '../../../lib/api/playlists.ts';
import { encode } from '../../../lib/codec.ts';
import type { ItemId, PlaylistId, SongId } from '../../../lib/ids.ts';
import {
  BACKUP_PLAYLIST_ITEMS_MAX,
  PLAYLIST_COMMENT_CHARACTERS_MAX,
  SMART_RULES_BYTES_MAX,
} from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineLine, type Line, SONG_TAG_FIELDS, tagField } from '../base/backup-line.ts';
import { type Profile, profileField } from '../base/profile.ts';
import { SAVED_FOLLOW } from './follow-records.ts';
import { playlistName } from './playlist-records.ts';
import { positionField } from './position.ts';

const SAVED_ITEM = codec.object({
  id: codec.hexHalfId<ItemId>(),
  song: codec.hexId<SongId>(),
  position: positionField,
  addedAtMs: codec.count,
  addedBy: codec.optional(profileField),
  track: codec.optional(codec.hexId<SongId>()),
  tags: codec.optional(codec.object(SONG_TAG_FIELDS)),
});

export type SavedItem = Omit<Line<'item', codec.Decoded<typeof SAVED_ITEM>>, 'type'>;

const itemsField: codec.Codec<readonly SavedItem[]> = codec.list(SAVED_ITEM as codec.Codec<SavedItem>, {
  most: BACKUP_PLAYLIST_ITEMS_MAX,
});

/** An unknown visibility must not expose a playlist. */
const visibilityField = codec.checked((wire): Visibility => VISIBILITIES.find((known) => known === wire) ?? 'private');

const pictureField = codec.hexId<string>();

const rulesField = codec.checked((wire): object | null => {
  if (wire === undefined || wire === null) return null;
  if (typeof wire !== 'object') return codec.check.fail('an object');
  return encode(wire).byteLength > SMART_RULES_BYTES_MAX ? codec.check.fail('too large') : wire;
});

export const PLAYLIST_LINE = defineLine('playlist', {
  id: codec.hexId<PlaylistId>(),
  profile: profileField,
  name: codec.checked((wire) => playlistName(tagField.decode(wire))),
  createdAtMs: codec.count,
  visibility: visibilityField,
  comment: codec.text(PLAYLIST_COMMENT_CHARACTERS_MAX),
  /** Id of the picture in a cover record; empty for none. */
  cover: codec.checked((wire) => (wire ? pictureField.decode(wire) : '')),
  rules: rulesField,
  items: itemsField,
  follows: codec.optional(SAVED_FOLLOW),
});

export type PlaylistLine = codec.Decoded<typeof PLAYLIST_LINE> & {
  /** The profile in the file, if it is being restored to another one. Never saved. */
  readonly formerProfile?: Profile;
};
