// The reasons why a restore leaves something in a backup out, each with its English label.
export const RESTORE_SKIPS = {
  clearedPlays: 'Plays and skips from before the listening history was cleared',
  undoneImports: 'Plays from an import that was undone or replaced',
  changedSince: 'Ratings, bookmarks, edits and other details that are different now',
  lessPrivate: 'Settings that would make a playlist or listening less private',
  playlistFull: "Entries that don't fit into a full playlist",
  names: 'Names that belong to someone else, or conflict with a rename',
  unsupported: 'Items that need a newer version of spotify-peer on this or another computer',
} as const;

export type SkipReason = keyof typeof RESTORE_SKIPS;

export const SKIP_REASONS = Object.keys(RESTORE_SKIPS) as readonly SkipReason[];

export const forEachReason = <T>(valueOf: (reason: SkipReason) => T): Record<SkipReason, T> =>
  Object.fromEntries(SKIP_REASONS.map((reason) => [reason, valueOf(reason)])) as Record<SkipReason, T>;
