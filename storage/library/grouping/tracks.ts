// Groups the entries of one album into tracks, each with one or more encodings.
import { bestFirst } from '../quality.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { bareTitleHash, creditOtherGuests } from './guests.ts';
import { areMergedByHand, areNeighbours, areOtherParts, partNameOf, partsAmong } from './parts.ts';
import {
  areAtOtherPlaces,
  areOtherPerformances,
  areSameTrack,
  CANDIDATES_MAX,
  haveDifferentIds,
  hasRecordingId,
  haveSameId,
  matchKeysOf,
} from './same-recording.ts';
import { areMergedSongs, areOtherVersions } from './versions.ts';

/** The entries with the most evidence start the tracks, so that a vague or deleted one cannot join two tracks. */
const clearestFirst = (a: Row, b: Row): number =>
  Number(b.exists) - Number(a.exists) ||
  Number(b.place > 0) - Number(a.place > 0) ||
  Number(hasRecordingId(b)) - Number(hasRecordingId(a)) ||
  Number(b.albumTags.explicit !== undefined) - Number(a.albumTags.explicit !== undefined) ||
  a.durationMs - b.durationMs ||
  (a.id < b.id ? -1 : 1);

/** On most albums, no two entries share a title or a recording id. */
function areAllDifferent(entries: readonly Row[]): boolean {
  const ids = entries.filter(hasRecordingId).map((entry) => entry.cell(COLUMN.recording));
  return new Set(entries.map(bareTitleHash)).size === entries.length && new Set(ids).size === ids.length;
}

/** The keys under which an entry's track is filed, and those under which the entry looks for a track. */
function keysOf(entry: Row): { readonly filed: string[]; readonly sought: string[] } {
  const names = matchKeysOf(entry);
  const placed = names.map((name) => `${name} ${entry.place}`);
  // A long book has too many parts to compare them all, so they also find each other by their file names.
  const named = names.map((name) => `${name} part ${partNameOf(entry)}`);

  // An entry without a number may belong to a track at any position; one with a number, to one that has none.
  const mayBeAnywhere = entry.place === 0 || areMergedSongs(entry, entry);
  const sought = mayBeAnywhere ? names : [...placed, ...names.map((name) => `${name} 0`)];

  return { filed: [...names, ...placed, ...named], sought: [...sought, ...named] };
}

/** @param markPart stores whether an entry is a part: a file that only looks like another song in its folder, as a
 *  chapter of a book may (parts.ts). The rules here and those for recordings then read that.
 *  @returns the encodings of each track, the best first. The order of `entries` makes no difference. */
export function tracksOf<T extends Row>(entries: readonly T[], markPart: (entry: T, isPart: boolean) => void): T[][] {
  const needsMatching = !areAllDifferent(entries);
  const parts = needsMatching ? partsAmong(entries) : undefined;
  for (const entry of entries) markPart(entry, entry.is('deletedPart') || (parts?.has(entry) ?? false));
  if (!needsMatching) return entries.map((entry) => [entry]);

  const tracks: T[][] = [];
  const byKey = new Map<string, Set<T[]>>();
  for (const entry of entries.toSorted(clearestFirst)) {
    const { filed, sought } = keysOf(entry);
    const candidates = sought.flatMap((key) => {
      const some = byKey.get(key);
      return some && some.size <= CANDIDATES_MAX ? [...some] : [];
    });

    // An entry that fits several tracks is ambiguous, so it starts its own, like one that fits none.
    const [only, ...further] = [...new Set(candidates)].filter((track) => belongsTo(entry, track));
    const track = only && further.length === 0 ? only : [];
    if (track.push(entry) === 1) tracks.push(track);
    for (const key of filed) byKey.getOrInsertComputed(key, () => new Set()).add(track);
  }

  return tracks.map((track) => track.sort(bestFirst));
}

/** Two files of one folder may both resemble a third, although they don't resemble each other. */
const areUnlikeNeighbours = (a: Row, b: Row): boolean =>
  a.exists && b.exists && !areSameTrack(a, b) && areNeighbours(a, b) && !areMergedByHand(a, b);

/** An entry has to match the first of a track, or lengths could drift apart from one encoding to the next. */
function belongsTo(entry: Row, track: readonly Row[]): boolean {
  const conflicts = (other: Row): boolean =>
    haveDifferentIds(entry, other) ||
    areAtOtherPlaces(entry, other) ||
    areOtherVersions(entry, other) ||
    areOtherPerformances(entry, other) ||
    areOtherParts(entry, other) ||
    areUnlikeNeighbours(entry, other) ||
    (creditOtherGuests(entry, other) && !haveSameId(entry, other));
  if (track.length > CANDIDATES_MAX || track.some(conflicts)) return false;
  const [first] = track as [Row];
  return track.some((other) => areSameTrack(entry, other) && (other === first || haveSameId(first, other)));
}
