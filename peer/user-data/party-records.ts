// The keys and values of the party (party.ts).
import type { SongId } from '../../lib/ids.ts';
import { PROFILE_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import * as codec from '../../lib/records/codecs.ts';
import { anyTextPart, defineKey, idPart } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import { profileInKey } from './base/profile.ts';

const TOKEN_CHARACTERS_MAX = 64;

const song = idPart<SongId>();
const nameField = codec.text(PROFILE_CHARACTERS_MAX);
const tokenField = codec.text(TOKEN_CHARACTERS_MAX);

export const PARTY_SONG_KEY = defineKey('party-song', { song });
/** A song's key with a further part. Nothing writes one, but every release accepts it and ignores that part. */
export const LONGER_PARTY_SONG_KEY = defineKey('party-song', { song, ignored: anyTextPart });

export const PARTY_SONG = defineValue({
  /** Name of the person who added it; empty if the house did. */
  by: nameField,
  addedAt: codec.count,
  /** False once the song has had its turn, or was removed. */
  waits: codec.boolean,
  /** The logical time of its last turn. Votes from before that time are used up. */
  turn: codec.count,
  /** True for songs that nobody requested: the rest of the starting queue, and those that were added automatically. */
  isFiller: codec.flag,
});
export type PartySong = codec.Decoded<typeof PARTY_SONG>;

/** Older versions don't write `isFiller`, but they do leave the name empty for songs that they add automatically.
 *  @throws PeerError BAD_OPERATION */
export function decodePartySong(value: Value): PartySong {
  const record = PARTY_SONG.decode(value);
  return record.by === '' ? { ...record, isFiller: true } : record;
}

export const VOTE_KEY = defineKey('party-vote', { song, profile: profileInKey });
/** Only the logical time of a vote is ever read. `least` still refuses a record without the field. */
export const VOTE = defineValue({ votedAt: codec.unchecked }, { least: 1 });

/** The link that admits guests who have no account. */
export const PARTY_LINK_KEY = defineKey('party-link', {}, { ending: 'now' });
export const PARTY_LINK = defineValue({
  /** The party's id. Its guests' passes stop working when it changes. */
  party: tokenField,
  /** The secret in the link. Once it is replaced, the old link admits nobody new. */
  key: tokenField,
  /** Name of the person who started the party; empty if an older version wrote the link. */
  startedBy: codec.withDefault(nameField, ''),
});
export type PartyLink = codec.Decoded<typeof PARTY_LINK>;

export const GUEST_KEY = defineKey('party-guest', { profile: profileInKey });
export const GUEST = defineValue(
  {
    name: nameField,
    party: tokenField,
    /** How many songs this guest may have in the queue at a time. */
    songsMax: codec.count,
    /** True if somebody has removed this guest from the party. */
    isOut: codec.flag,
  },
  // A record must have all four fields, although `isOut` alone would accept being left out.
  { least: 4 },
);
export type PartyGuest = codec.Decoded<typeof GUEST>;
