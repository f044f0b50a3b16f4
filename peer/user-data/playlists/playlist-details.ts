// A playlist's visibility, comment and cover. Each has a register of its own, so that a rename on a computer that is out of reach,
// or runs an older version, cannot make a private playlist public again.
import type { Visibility } from '../../../lib/api/playlists.ts';
import { PeerError } from '../../../lib/errors.ts';
import { isId, type PeerId, type PlaylistId } from '../../../lib/ids.ts';
import { PLAYLIST_COMMENT_CHARACTERS_MAX, VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import { defineKey, type PartsOf } from '../../../lib/records/keys.ts';
import { defineOpenValue } from '../../../lib/records/values.ts';
import type { Change } from '../../replication/transaction.ts';
import { defineRegister, type Register } from '../base/kind.ts';
import { newest, setOrDelete } from '../base/merge.ts';
import { unchanged } from '../base/move.ts';
import { type Choices, encodeChoice, mergeChoices } from '../base/privacy-choice.ts';
import { playlistInKey } from './playlist-records.ts';

export const DETAIL_KEYS = {
  /** ../base/privacy-choice.ts has its value and its merge rule. Default: collaborative. */
  visibility: defineKey('visibility', { playlist: playlistInKey }),
  comment: defineKey('comment', { playlist: playlistInKey }),
  cover: defineKey('cover', { playlist: playlistInKey }),
};

/** A comment, or the id of a picture in ../base/chosen-cover.ts. Empty for none. */
const DETAIL = defineOpenValue({ text: codec.text(VALUE_BYTES_MAX) });

export interface Details {
  readonly visibility: Visibility;
  readonly comment: string;
  /** Id of the uploaded cover; empty if there is none. */
  readonly cover: string;
}

type Detail = codec.Decoded<typeof DETAIL>;

/** Entries outlive their playlist, because the event log must keep hiding a private playlist after it is deleted. */
export type AllDetails = Readonly<Record<'comment' | 'cover', Map<PlaylistId, Detail>>> & {
  readonly visibility: Map<PlaylistId, Choices>;
  /** Maps the id that a deleted playlist gets when it is restored to the id that it had before. */
  readonly earlierIds: Map<PlaylistId, PlaylistId>;
};

/** Marks a `visible` that a restore has carried over, and that nobody has chosen since. */
const RESTORED = 'restored';

export const VISIBILITY_SCALE: readonly Visibility[] = ['collaborative', 'visible', 'private'];

export const detailRegister = <Data extends AllDetails>(name: keyof Details): Register<Data> =>
  defineRegister<Data, PartsOf<typeof DETAIL_KEYS.visibility>>({
    parts: DETAIL_KEYS[name].parse,
    move: unchanged,
    put: (all, { playlist }, winners) =>
      name === 'visibility'
        ? setOrDelete(all.visibility, playlist, mergeChoices(winners, VISIBILITY_SCALE))
        : setOrDelete(all[name], playlist, newest(winners, DETAIL.decode)?.record),
  });

/** A restriction may arrive after another computer has deleted and restored the playlist. It applies to the restored
 *  one too, until its owner chooses a visibility. */
function visibilityOf(all: AllDetails, playlist: PlaylistId): Visibility {
  let laxest: Visibility = 'collaborative';
  for (let id: PlaylistId | undefined = playlist; id !== undefined; id = all.earlierIds.get(id)) {
    const winner = all.visibility.get(id)?.winner;
    if (winner === undefined) continue;
    const chosen = VISIBILITY_SCALE[winner.level];
    if (chosen === 'collaborative') break;
    if (chosen !== 'visible') return 'private';
    laxest = 'visible';
    if (winner.stored.note !== RESTORED) break;
  }
  return laxest;
}

/** The playlist that is being changed, and the computer that changes it. */
interface Edit {
  readonly id: PlaylistId;
  readonly self: PeerId;
}

const visibilityChange = (all: AllDetails, { id, self }: Edit, setting: Visibility, note?: string): Change => ({
  key: DETAIL_KEYS.visibility.of({ playlist: id }),
  value: encodeChoice(all.visibility.get(id), { self, scale: VISIBILITY_SCALE, setting, note }),
});

/** The write that gives a restored playlist its visibility, if it needs one. */
export function restoredVisibility(all: AllDetails, edit: Edit, visibility: Visibility): readonly Change[] {
  if (visibility === 'collaborative') return [];
  return [visibilityChange(all, edit, visibility, visibility === 'visible' ? RESTORED : undefined)];
}

export function detailsOf(all: AllDetails, id: PlaylistId): Details {
  const visibility = visibilityOf(all, id);
  const cover = all.cover.get(id)?.text;
  return { visibility, comment: all.comment.get(id)?.text ?? '', cover: isId(cover) ? cover : '' };
}

/** The writes for the details that are given. @throws PeerError BAD_USAGE */
export function detailChanges(all: AllDetails, edit: Edit, wanted: Partial<Details>): readonly Change[] {
  if ((wanted.comment?.length ?? 0) > PLAYLIST_COMMENT_CHARACTERS_MAX) {
    const limit = PLAYLIST_COMMENT_CHARACTERS_MAX.toLocaleString('en');
    throw new PeerError('BAD_USAGE', `a playlist's description can have at most ${limit} characters`);
  }
  const texts = (['comment', 'cover'] as const).flatMap((name) => {
    const text = wanted[name]?.trim();
    const rest = all[name].get(edit.id)?.rest ?? [];
    if (text === undefined) return [];
    return { key: DETAIL_KEYS[name].of({ playlist: edit.id }), value: DETAIL.encode({ text, rest }) };
  });
  return wanted.visibility ? [visibilityChange(all, edit, wanted.visibility), ...texts] : texts;
}
