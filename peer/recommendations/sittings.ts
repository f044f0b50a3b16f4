// Sittings: the songs that a person played in one go. The service turns a long history into an archive of finished
// sittings, so that the main thread only has to sort the plays that came later.
import { decode, encode } from '../../lib/codec.ts';
import { hex, type SongId } from '../../lib/ids.ts';
import { SITTINGS_BYTES_MAX } from '../../lib/limits.ts';
import { mix } from '../../lib/mix.ts';
import * as codec from '../../lib/records/codecs.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Times, TimesOfSongs } from '../user-data/play.ts';
import { inOrder, type PlayColumns, playColumns } from './play-columns.ts';
import { END, type PackedLists } from './song-lists.ts';

/** A pause after which a new sitting begins. Few songs last longer. */
const PAUSE_MS: Millis = 45 * 60_000;
const ID_BYTES = 16;

export interface Archive {
  /** The archive covers all plays before this time, which is when the last sitting began. */
  readonly before: WallClock;
  /** Identifies those plays, so that an archive of cleared, late or regrouped plays is never used. */
  readonly fingerprint: number;
  /** The number of later plays when it was built. */
  readonly later: number;
  readonly lists: PackedLists;
}

const numberOf = (song: SongId): number => Number.parseInt(song.slice(0, 7), 16);
const hashOfPlay = (songNumber: number, at: WallClock): number => mix(songNumber ^ mix(at | 0));

/** The fingerprint of the plays before a time. */
export function fingerprintOf(times: TimesOfSongs, before: WallClock): number {
  let fingerprint = 0;
  times.forEach((all, song) => {
    const number = numberOf(song);
    for (let i = 0; i < all.length && (all[i] as number) < before; i++)
      fingerprint = (fingerprint + hashOfPlay(number, all[i] as number)) | 0;
  });
  return fingerprint >>> 0;
}

/** The plays from a time on, with their count. @param countMax gives up soon after finding more plays than this */
export function playsFrom(
  times: TimesOfSongs,
  from: WallClock,
  countMax = Infinity,
): { later: TimesOfSongs; count: number } {
  let count = 0;
  const later = new Map<SongId, Times>();
  times.forEach((all, song) => {
    if (count > countMax || (all[all.length - 1] as number) < from) return;
    const some = all.slice(all.findLastIndex((at) => at < from) + 1);
    later.set(song, some);
    count += some.length;
  });
  return { later, count };
}

const beginsSitting = (starts: Float64Array, play: number): boolean =>
  play === 0 || (starts[play] as WallClock) - (starts[play - 1] as WallClock) > PAUSE_MS;

/** Groups the first `count` of some sorted plays. Sittings of one song relate it to nothing, and are left out. */
function group({ songs, starts, rows }: PlayColumns, count = starts.length): PackedLists {
  const members = new Uint32Array(2 * count);
  // For each song, the number of the latest sitting that has it.
  const latest = new Uint32Array(songs.length);
  let sitting = 1;
  let first = 0;
  let end = 0;
  for (let play = 0; play < count; play++) {
    const row = rows[play] as number;
    if (latest[row] !== sitting) members[end++] = row;
    latest[row] = sitting;
    if (play + 1 < count && !beginsSitting(starts, play + 1)) continue;
    if (end - first > 1) members[end++] = END;
    else end = first;
    first = end;
    sitting += 1;
  }
  return { songs, members: members.slice(0, end) };
}

export const sittingsOf = (times: TimesOfSongs): PackedLists => group(inOrder(playColumns(times)));

/** Leaves out the last sitting, which may still be going on. */
export function archiveOfColumns(plays: PlayColumns): Archive {
  const sorted = inOrder(plays);
  const { songs, starts, rows } = sorted;
  const lastBegins = starts.findLastIndex((_, play) => beginsSitting(starts, play));
  const count = Math.max(0, lastBegins);
  const numbers = songs.map(numberOf);
  let sum = 0;
  for (let play = 0; play < count; play++)
    sum = (sum + hashOfPlay(numbers[rows[play] as number] as number, starts[play] as WallClock)) | 0;
  return {
    before: starts[count] ?? 0,
    fingerprint: sum >>> 0,
    later: starts.length - count,
    lists: group(sorted, count),
  };
}

export const archiveOf = (times: TimesOfSongs): Archive => archiveOfColumns(playColumns(times));

/** The bytes of a list whose items all have the same size. */
function packedItems(wire: unknown, itemBytes: number): Uint8Array {
  const bytes = codec.check.bytes(wire, { atMost: SITTINGS_BYTES_MAX });
  return bytes.length % itemBytes === 0 ? bytes : codec.check.fail('an archive of sittings');
}

const songsField: codec.Codec<readonly SongId[]> = {
  encode: (songs) => Buffer.from(songs.join(''), 'hex'),
  decode(wire) {
    const ids = packedItems(wire, ID_BYTES);
    const songs: SongId[] = [];
    for (let at = 0; at < ids.length; at += ID_BYTES) songs.push(hex(ids.subarray(at, at + ID_BYTES)) as SongId);
    return songs;
  },
};

/** Numbers of 32 bits, little-endian. */
const membersField: codec.Codec<PackedLists['members']> = {
  encode(members) {
    const view = new DataView(new ArrayBuffer(members.byteLength));
    members.forEach((row, i) => view.setUint32(4 * i, row, true));
    return Buffer.from(view.buffer);
  },
  decode(wire) {
    const rows = packedItems(wire, 4);
    const view = new DataView(rows.buffer, rows.byteOffset, rows.byteLength);
    const members = new Uint32Array(rows.length / 4);
    for (let i = 0; i < members.length; i++) members[i] = view.getUint32(4 * i, true);
    return members;
  },
};

const ARCHIVE = codec.tuple({
  before: codec.count,
  fingerprint: codec.count,
  later: codec.count,
  songs: songsField,
  members: membersField,
});

export const encodeArchive = ({ lists, ...about }: Archive): Uint8Array =>
  encode(ARCHIVE.encode({ ...about, ...lists }));

/** @throws PeerError BAD_MESSAGE */
export function decodeArchive(bytes: Uint8Array): Archive {
  const { songs, members, ...about } = ARCHIVE.decode(
    decode(bytes, { bytesMax: SITTINGS_BYTES_MAX, code: 'BAD_MESSAGE' }),
  );
  for (let i = 0; i < members.length; i++) {
    const row = members[i] as number;
    if (row !== END && row >= songs.length) codec.check.fail('a song of the archive');
  }
  return { ...about, lists: { songs, members } };
}
