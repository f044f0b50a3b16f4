// Late likes: imported likes of songs that the library doesn't have yet. Each becomes an ordinary like when its song
// arrives (peer/features/imports/late-resolver.ts), and is then deleted. A deletion by any computer is permanent, so the like
// doesn't come back after the person removes it. Importing it again takes a key that is derived from the deleted one.
import { contentId, type PeerId, type SongId } from '../../lib/ids.ts';
import { TAG_CHARACTERS_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, idPart } from '../../lib/records/keys.ts';
import { defineValue } from '../../lib/records/values.ts';
import type { WallClock } from '../../lib/time.ts';
import { tagField } from './base/backup-line.ts';
import { type ActionsOf, defineKind, defineRegister } from './base/kind.ts';
import { MARK, MARK_KEYS } from './mark-records.ts';
import { isDeleted, newest, setOrDelete } from './base/merge.ts';
import { unchanged } from './base/move.ts';
import { type CalledSong, calledItem } from './playlists/playlist-records.ts';
import { type Profile, profileInKey } from './base/profile.ts';
import type { stars } from './star.ts';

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

const LATE_LIKE_KEY = defineKey('late-like', {
  profile: profileInKey,
  // A hash of the song's names.
  id: idPart(),
});

const LATE_LIKE = defineValue({
  likedAt: codec.count,
  artist: tagField,
  title: tagField,
  album: tagField,
  durationMs: codec.count,
});

/** The nearest number that a register can hold. */
export const whole = (number: number): number =>
  Math.min(Math.max(Math.round(number) || 0, 0), Number.MAX_SAFE_INTEGER);

function decodeLike(value: Value): LateLike {
  const { likedAt, ...song } = LATE_LIKE.decode(value);
  return { song, at: likedAt };
}

export function storedTags(song: CalledSong): CalledSong {
  const [artist = '', title = '', album = ''] = [song.artist, song.title, song.album].map((text) =>
    text.slice(0, TAG_CHARACTERS_MAX).toWellFormed(),
  );
  return { artist, title, album, durationMs: whole(song.durationMs) };
}

export const lateLikeId = (song: CalledSong): string => calledItem(storedTags(song)).song;

/** Shortens and rounds what a register can't hold, because an import may supply anything. */
export const encodeLateLike = ({ song, at }: LateLike): Value =>
  LATE_LIKE.encode({ likedAt: whole(at), ...storedTags(song) });

function* batchesOf<T>(all: readonly T[]): Generator<readonly T[]> {
  for (let first = 0; first < all.length; first += LIKES_PER_WRITE) yield all.slice(first, first + LIKES_PER_WRITE);
}

export const lateLikes = defineKind({
  registers: {
    'late-like': defineRegister<AllLikes, { readonly profile: Profile; readonly key: string }>({
      parts: (key) => {
        const profile = LATE_LIKE_KEY.parse(key)?.profile;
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
        const key = LATE_LIKE_KEY.of({ profile, id });
        if (all().get(key) !== null) return { key, isWaiting: all().has(key), deletedKeys };
        deletedKeys.push(key);
      }
    },

    /** Everybody's likes whose songs haven't arrived, the oldest first. */
    waiting: (): readonly WaitingLike[] =>
      [...all().values()].filter((like) => like !== null).sort((a, b) => a.at - b.at),

    /** Turns one person's late likes into ordinary ones, with their original dates. A song that the person has liked
     *  or unliked is left as it is. */
    async resolve(
      profile: Profile,
      found: readonly { readonly like: WaitingLike; readonly song: SongId }[],
      { isDecided }: Pick<ActionsOf<typeof stars>, 'isDecided'>,
    ): Promise<void> {
      for (const some of batchesOf(found)) {
        // This takes turns with the person's own likes and unlikes.
        await writer.inTurn(`star ${profile}`, async () => {
          const recordings = await writer.settledRecordings();
          const changes = new Map<string, Value | null>();
          for (const { like, song } of some.filter(({ like }) => all().get(like.key))) {
            const key = MARK_KEYS.star.of({ profile, what: 'song', id: recordings.idToStore(song) });
            // The like must directly follow this deletion, because undoing an import recognises it by that.
            changes.set(like.key, null);
            if (isDecided(profile, { what: 'song', id: song }) || changes.has(key)) continue;
            changes.set(key, MARK.encode({ number: like.at, rest: [] }));
          }
          if (changes.size > 0) await writer.write([...changes].map(([key, value]) => ({ key, value })));
        });
      }
    },
  }),
});
