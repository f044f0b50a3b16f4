// Sittings: the songs that a person played in one go. The service turns a long history into an archive of finished
// sittings, so that the main thread only has to sort the plays that came later.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { hex, type SongId } from '../../lib/ids.ts';
import { SITTINGS_BYTES_MAX } from '../../lib/limits.ts';
import { mix } from '../../lib/mix.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { TimesOfSongs } from '../user-data/play.ts';
import { END, type PackedLists, packLists } from './song-lists.ts';

/** A pause after which a new sitting begins. Few songs last longer. */
const PAUSE_MS: Millis = 45 * 60_000;
const ID_BYTES = 16;

const check = checker('BAD_MESSAGE');

export interface Play {
  readonly song: SongId;
  readonly at: WallClock;
}

export interface Archive {
  /** The archive covers all plays before this time, which is when the last sitting began. */
  readonly before: WallClock;
  /** Identifies those plays, so that an archive of cleared, late or regrouped plays is never used. */
  readonly fingerprint: number;
  /** The number of later plays when it was built. */
  readonly later: number;
  readonly lists: PackedLists;
}

/** Splits a history into the fingerprint of the plays before a time, and the remaining plays.
 *  @param laterMax gives up soon after finding more remaining plays than this */
export function splitAt(
  times: TimesOfSongs,
  before: WallClock,
  laterMax = Infinity,
): { fingerprint: number; later: Play[] } {
  let fingerprint = 0;
  const later: Play[] = [];
  for (const [song, all] of times) {
    if (later.length > laterMax) break;
    const number = Number.parseInt(song.slice(0, 7), 16);
    for (const at of all) {
      if (at < before) fingerprint = (fingerprint + mix(number ^ mix(at | 0))) >>> 0;
      else later.push({ song, at });
    }
  }
  return { fingerprint, later };
}

function group(plays: Play[]): { readonly sittings: SongId[][]; readonly lastBegan: WallClock } {
  plays.sort((a, b) => a.at - b.at || (a.song < b.song ? -1 : 1));
  const sittings: Set<SongId>[] = [];
  let last = -Infinity;
  let lastBegan = 0;
  for (const { song, at } of plays) {
    if (at - last > PAUSE_MS) {
      sittings.push(new Set());
      lastBegan = at;
    }
    sittings.at(-1)?.add(song);
    last = at;
  }
  return { sittings: sittings.map((songs) => [...songs]), lastBegan };
}

export const sittingsOf = (plays: Play[]): PackedLists => packLists(group(plays).sittings);

/** Leaves out the last sitting, which may still be going on. */
export function archiveOf(times: TimesOfSongs): Archive {
  const { sittings, lastBegan } = group(splitAt(times, 0).later);
  const { fingerprint, later } = splitAt(times, lastBegan);
  return { before: lastBegan, fingerprint, later: later.length, lists: packLists(sittings.slice(0, -1)) };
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
