// Sittings: the songs that a person played in one go. The service turns a long history into an archive of finished
// sittings, so that the main thread only has to sort the plays that came later.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { hex, type SongId } from '../../lib/ids.ts';
import { SITTINGS_BYTES_MAX } from '../../lib/limits.ts';
import { mix } from '../../lib/mix.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { Times, TimesOfSongs } from '../user-data/play.ts';
import { END, type PackedLists, packLists } from './song-lists.ts';

/** A pause after which a new sitting begins. Few songs last longer. */
const PAUSE_MS: Millis = 45 * 60_000;
const ID_BYTES = 16;

const check = checker('BAD_MESSAGE');

export interface Archive {
  /** The archive covers all plays before this time, which is when the last sitting began. */
  readonly before: WallClock;
  /** Identifies those plays, so that an archive of cleared, late or regrouped plays is never used. */
  readonly fingerprint: number;
  /** The number of later plays when it was built. */
  readonly later: number;
  readonly lists: PackedLists;
}

/** Splits a history into the fingerprint of the plays before a time, and the remaining plays with their count.
 *  @param laterMax gives up soon after finding more remaining plays than this */
export function splitAt(
  times: TimesOfSongs,
  before: WallClock,
  laterMax = Infinity,
): { fingerprint: number; later: TimesOfSongs; count: number } {
  let [fingerprint, count] = [0, 0];
  const later = new Map<SongId, Times>();
  for (const [song, all] of times) {
    if (count > laterMax) break;
    const number = Number.parseInt(song.slice(0, 7), 16);
    let i = 0;
    for (; i < all.length && (all[i] as number) < before; i++)
      fingerprint = (fingerprint + mix(number ^ mix((all[i] as number) | 0))) >>> 0;
    if (i < all.length) later.set(song, all.slice(i));
    count += all.length - i;
  }
  return { fingerprint, later, count };
}

/** The index of the first time that is not before `at`. */
function firstFrom(sorted: Float64Array, at: WallClock): number {
  let low = 0;
  for (let high = sorted.length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] as number) < at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** All plays in order of time and then of song: when each began, and its index in `songs`. Sorting bare times and
 *  finding each play's place among them is several times quicker than sorting an object for each play. */
function inOrder(times: TimesOfSongs): { songs: readonly SongId[]; starts: Float64Array; rows: Uint32Array } {
  const songs = [...times.keys()].sort();
  const unsorted: WallClock[] = [];
  for (const all of times.values()) for (const at of all) unsorted.push(at);
  const starts = new Float64Array(unsorted).sort();
  const [rows, placed] = [new Uint32Array(starts.length), new Uint32Array(starts.length)];
  songs.forEach((song, row) => {
    for (const at of times.get(song) as Times) {
      const first = firstFrom(starts, at);
      rows[first + (placed[first] as number)++] = row;
    }
  });
  return { songs, starts, rows };
}

function group(times: TimesOfSongs): { readonly sittings: SongId[][]; readonly lastBegan: WallClock } {
  const { songs, starts, rows } = inOrder(times);
  const sittings: SongId[][] = [];
  // For each song, the number of the latest sitting that has it, counted from 1.
  const latest = new Uint32Array(songs.length);
  let lastBegan = 0;
  rows.forEach((row, i) => {
    const [at, song] = [starts[i] as WallClock, songs[row] as SongId];
    if (i === 0 || at - (starts[i - 1] as WallClock) > PAUSE_MS) {
      sittings.push([song]);
      lastBegan = at;
    } else if (latest[row] !== sittings.length) sittings.at(-1)?.push(song);
    latest[row] = sittings.length;
  });
  return { sittings, lastBegan };
}

export const sittingsOf = (times: TimesOfSongs): PackedLists => packLists(group(times).sittings);

/** Leaves out the last sitting, which may still be going on. */
export function archiveOf(times: TimesOfSongs): Archive {
  const { sittings, lastBegan } = group(times);
  const { fingerprint, count } = splitAt(times, lastBegan);
  return { before: lastBegan, fingerprint, later: count, lists: packLists(sittings.slice(0, -1)) };
}

export function encodeArchive({ before, fingerprint, later, lists: { songs, members } }: Archive): Uint8Array {
  const view = new DataView(new ArrayBuffer(members.byteLength));
  members.forEach((row, i) => view.setUint32(4 * i, row, true));
  return encode([before, fingerprint, later, Buffer.from(songs.join(''), 'hex'), Buffer.from(view.buffer)]);
}

/** @throws PeerError BAD_MESSAGE */
export function decodeArchive(bytes: Uint8Array): Archive {
  const fields = check.list(decode(bytes, { bytesMax: SITTINGS_BYTES_MAX, code: 'BAD_MESSAGE' }), 5);
  const ids = check.bytes(fields[3], { atMost: SITTINGS_BYTES_MAX });
  const rows = check.bytes(fields[4], { atMost: SITTINGS_BYTES_MAX });
  if (ids.length % ID_BYTES !== 0 || rows.length % 4 !== 0) check.fail('an archive of sittings');
  const songs: SongId[] = [];
  for (let at = 0; at < ids.length; at += ID_BYTES) songs.push(hex(ids.subarray(at, at + ID_BYTES)) as SongId);
  const view = new DataView(rows.buffer, rows.byteOffset, rows.byteLength);
  const members = new Uint32Array(rows.length / 4);
  for (let i = 0; i < members.length; i++) {
    const row = view.getUint32(4 * i, true);
    members[i] = row === END || row < songs.length ? row : check.fail('a song of the archive');
  }
  const [before, fingerprint, later] = [check.count(fields[0]), check.count(fields[1]), check.count(fields[2])];
  return { before, fingerprint, later, lists: { songs, members } };
}
