// Late likes: imported likes of songs that the library doesn't have yet. Each becomes an ordinary like when its song
// arrives (peer/features/imports/late-resolver.ts), and is then deleted. A deletion by any computer is permanent, so the like
// doesn't come back after the person removes it. Importing it again takes a key that is derived from the deleted one.
//
// `late-like/<profile>/<hash of the song's names>` -> [liked-at wall ms, artist, title, album, length in ms, …]
import { checker } from '../../lib/check.ts';
import { decodeTuple, encode } from '../../lib/codec.ts';
import { contentId, isId, type PeerId, type SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { WallClock } from '../../lib/time.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { encodeMark, markKey } from './marks.ts';
import { isDeleted, newest, setOrDelete } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import { type CalledSong, calledItem } from './playlists/playlist-records.ts';
import { parseProfilePart, type Profile, profilePart } from './base/profile.ts';

export interface LateLike {
  readonly song: CalledSong;
  readonly at: WallClock;
}

export interface WaitingLike extends LateLike {
  readonly key: string;
  readonly profile: Profile;
  /** The computers that stored it. */
  readonly origins: readonly PeerId[];
}

/** By key. Null for those that have become ordinary likes, or whose import was undone. */
type AllLikes = Map<string, WaitingLike | null>;

/** Likes in one batch: a few milliseconds of work. */
const LIKES_PER_WRITE = 500;

const check = checker('BAD_OPERATION');
const tag = (value: unknown): string => check.text(value, TAG_CHARACTERS_MAX);
/** The nearest number that a register can hold. */
export const whole = (number: number): number =>
  Math.min(Math.max(Math.round(number) || 0, 0), Number.MAX_SAFE_INTEGER);

function decodeLike(value: Value): LateLike {
  const [at, artist, title, album, length] = decodeTuple(value, 5);
  const song = { artist: tag(artist), title: tag(title), album: tag(album), durationMs: check.count(length) };
  return { song, at: check.count(at) };
}

export function storedTags(song: CalledSong): CalledSong {
  const [artist = '', title = '', album = ''] = [song.artist, song.title, song.album].map((text) =>
    text.slice(0, TAG_CHARACTERS_MAX).toWellFormed(),
  );
  return { artist, title, album, durationMs: whole(song.durationMs) };
}

export const lateLikeId = (song: CalledSong): string => calledItem(storedTags(song)).song;

export function encodeLateLike({ song, at }: LateLike): Value {
  const { artist, title, album, durationMs } = storedTags(song);
  return encode([whole(at), artist, title, album, durationMs]);
}

function* batchesOf<T>(all: readonly T[]): Generator<readonly T[]> {
  for (let first = 0; first < all.length; first += LIKES_PER_WRITE) yield all.slice(first, first + LIKES_PER_WRITE);
}

export const lateLikes = defineKind({
  registers: {
    'late-like': defineRegister<AllLikes, { readonly profile: Profile; readonly key: string }>({
      parts: (key) => {
        const [, part, id, more] = key.split('/');
        const profile = more === undefined && isId(id) ? parseProfilePart(part) : undefined;
        return profile && { profile, key };
      },
      move: unchanged,
      put: (all, { profile, key }, winners) => {
        const like = isDeleted(winners) ? null : newest(winners, decodeLike)?.record;
        setOrDelete(all, key, like && { ...like, key, profile, origins: winners.map(({ origin }) => origin) });
      },
    }),
  },
  empty: (): AllLikes => new Map(),
  actions: (writer, all) => ({
    /** The key under which a like is waiting, or would be stored, and the keys that it had before. */
    slotOf(profile: Profile, song: CalledSong): { key: string; isWaiting: boolean; deletedKeys: string[] } {
      const deletedKeys: string[] = [];
      for (let id = lateLikeId(song); ; id = contentId('restored', id)) {
        const key = `late-like/${profilePart(profile)}/${id}`;
        if (all().get(key) !== null) return { key, isWaiting: all().has(key), deletedKeys };
        deletedKeys.push(key);
      }
    },

    /** Everybody's likes whose songs haven't arrived, the oldest first. */
    waiting: (): readonly WaitingLike[] =>
      [...all().values()].filter((like) => like !== null).sort((a, b) => a.at - b.at),

    /** Turns one person's late likes into ordinary ones, with their original dates. */
    async resolve(
      profile: Profile,
      found: readonly { readonly like: WaitingLike; readonly song: SongId }[],
      isLiked: (song: SongId) => boolean,
    ): Promise<void> {
      for (const some of batchesOf(found)) {
        // This takes turns with the person's own likes and unlikes.
        await writer.inTurn(`star ${profile}`, async () => {
          const recordings = await writer.settledRecordings();
          const changes = new Map<string, Value | null>();
          for (const { like, song } of some.filter(({ like }) => all().get(like.key))) {
            const key = markKey('star', { profile, what: 'song', id: recordings.idToStore(song) });
            // Undoing an import recognises the star by its following the deletion directly.
            changes.set(like.key, null);
            if (!isLiked(song) && !changes.has(key)) changes.set(key, encodeMark({ number: like.at, rest: [] }));
          }
          if (changes.size > 0) await writer.write([...changes].map(([key, value]) => ({ key, value })));
        });
      }
    },
  }),
});
