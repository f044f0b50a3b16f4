// Text for the trash, restores and backups.
import type { DeletedSongJson, MergedJson, RestoreJson, RestoreProblemJson } from '../../lib/api/recovery.ts';
import { RESTORE_SKIPS, SKIP_REASONS } from '../../lib/user-data/restore-skips.ts';
import { RESTORE_COUNTS } from '../../lib/user-data/kinds.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { entryFor, inTableOrder, type Known } from '../../lib/api/later-values.ts';
import { commandFor, runHere } from './advice.ts';
import { type Colors, type Column, table } from './table.ts';
import { formatAge, formatBytes, plural, printable, timeLeft } from './text.ts';

const COPIES = { online: 'yes', offline: 'offline', none: 'no' } as const;

export const COPIES_DISK_MISSING =
  "The disk that holds this computer's copies is disconnected. Connect it to use them.";

export function massDeletionText(deletion: NonNullable<NonNullable<StatusJson['trash']>['massDeletion']>): string {
  const { songs, atMs, withoutCopy = 0 } = deletion;
  const news = `${plural(songs, 'song')} disappeared from the library ${formatAge(Date.now() - atMs)} ago.`;
  const look = "look in your system's Trash or Recycle Bin";
  if (withoutCopy === songs) return `${news} If that was a mistake, ${look}, because no copies were found.`;
  const rest = withoutCopy > 0 ? `${look} for the ${plural(withoutCopy, 'song')} without a copy, and ` : '';
  return `${news} If that was a mistake, ${rest}${runHere('restore --deleted')}`;
}

export const wipedTagsText = (songs: number): string =>
  `The tags of ${plural(songs, 'song')} were wiped. If that was a mistake, ${runHere('restore --deleted')}`;

const RESTORE_COPIES = 'restore --copy-only --to DIR';
export const restoreCopiesCommand = (): string => commandFor(RESTORE_COPIES);
export const restoreCopiesAdvice = (): string => runHere(RESTORE_COPIES);

export function deletedSongsText(
  songs: readonly DeletedSongJson[],
  look: { readonly width: number; readonly colors: Colors },
): string {
  const columns: Column[] = [
    { name: 'TITLE', share: 4, paint: look.colors.bold },
    { name: 'ARTIST', share: 3 },
    { name: 'ALBUM', share: 3 },
    { name: 'FORMAT', share: 0 },
    { name: 'DELETED', share: 0 },
    { name: 'COPY', share: 0 },
  ];
  const rows = songs.map(({ title, artist, album, format, deletedAtMs, copy, tagsOnly, isLeftOut }) => [
    title,
    artist || '-',
    album || '-',
    `${format.toUpperCase()}${tagsOnly ? ' tags' : ''}`,
    isLeftOut ? 'no longer shared' : `${formatAge(Date.now() - deletedAtMs)} ago`,
    COPIES[copy],
  ]);

  const files = songs.flatMap(({ title, deletedFile }) =>
    deletedFile ? printable(`  ${deletedFile.computer}: ${deletedFile.location ?? title}`) : [],
  );
  return [...table(columns, rows, look), ...(files.length > 0 ? ['', 'Deleted files:', ...files] : [])].join('\n');
}

export const progressText = ({ songs, bytes, doneBytes, restored, existing, missing, ...rest }: RestoreJson): string =>
  `Restoring: ${(restored + existing + missing).toLocaleString('en')} of ${plural(songs, 'song')}, ` +
  `${formatBytes(doneBytes)} of ${formatBytes(bytes)}${timeLeft(rest)}`;

export const isIncomplete = ({ state, missing, problems }: RestoreJson): boolean =>
  state !== 'done' || missing > 0 || problems.some(({ reason }) => reason === 'unwritable' || reason === 'changed');

/** In the order in which they are printed. */
const PROBLEM_HEADINGS: Readonly<Record<Known<RestoreProblemJson['reason']>, (computers: string) => string>> = {
  'other-tags': () => "Restored with the tags of another computer's file (the audio is identical):",
  unlisted: () => "Copied without a check, because the disk's index doesn't list them:",
  earlier: () => 'Earlier versions of songs that were later replaced under the same name:',
  edited: () => 'Restored with tags that were changed on the disk (the audio is intact):',
  changed: () => 'Copied, but they differ from what was backed up and may be damaged:',
  unwritable: () => "Not restored, because they couldn't be written:",
  offline: (computers) => `Not restored yet. Turn on ${computers}, then run this command again:`,
  elsewhere: () => "Not from this computer's connected music folders. To restore them here, use --to DIR:",
  damaged: () => 'Not restored, because the copy on the disk is damaged or missing:',
  'no-copy': () => 'Not restored, because no copy was found:',
};

function problemLines(problems: readonly RestoreProblemJson[]): string[] {
  const reasons = inTableOrder(
    PROBLEM_HEADINGS,
    problems.map(({ reason }) => reason),
  );
  return reasons.flatMap((reason) => {
    const some = problems.filter((problem) => problem.reason === reason);
    const computers = [...new Set(some.flatMap((problem) => problem.computers))].join(' or ');
    const heading = entryFor(PROBLEM_HEADINGS, reason)?.(computers) ?? `Check these files (${reason}):`;
    const files = some.map(({ path, detail }) => `  ${printable(detail ? `${path} (${detail})` : path)}`);
    return ['', printable(heading), ...files];
  });
}

export function restoredText(restore: RestoreJson): string {
  const { state, error, to, shared, songs, restored, existing, unverified, namesWithheld, problems } = restore;
  const lines = [
    `Restored ${(restored + existing).toLocaleString('en')} of ${plural(songs, 'song')} to ${printable(to)}`,
  ];
  if (existing > 0) lines[0] += ` (${existing.toLocaleString('en')} ${existing === 1 ? 'was' : 'were'} already there)`;
  if (unverified) lines.push(`Couldn't verify ${plural(unverified, 'file')} against the disk's index.`);
  if (namesWithheld)
    lines.push(
      `Named ${plural(namesWithheld, 'file')} from the tags, because the computer that has the originals is online.`,
    );
  if (state !== 'done')
    lines.push(
      `${error === null ? 'Cancelled' : `Stopped: ${printable(error)}`}. To continue, run this command again.`,
    );
  if (!shared && restored + existing > 0)
    lines.push('This is not one of your music folders. To share the files, move them into one.');
  return [...lines, ...problemLines(problems)].join('\n');
}

function skippedLines({ skipped }: MergedJson): string[] {
  const lines = SKIP_REASONS.flatMap((reason) =>
    skipped[reason] ? `  ${RESTORE_SKIPS[reason]}: ${skipped[reason].toLocaleString('en')}` : [],
  );
  return lines.length > 0 ? ['Skipped:', ...lines] : [];
}

function peopleLines({ people, privateAccounts }: MergedJson): string[] {
  const lines = people.flatMap(({ name, profile }) =>
    name === profile ? [] : `${name}'s data is under the name ${profile}.`,
  );
  if (privateAccounts.length > 0)
    lines.push(`People who got private data because their names match: ${privateAccounts.join(', ')}`);
  return lines.map((line) => printable(line));
}

export const restoreQuestion = ({ question, privateAccounts }: MergedJson): string =>
  question === 'exposed'
    ? 'This backup has private playlists or listening, which everyone can see until you make the house private. Restore it anyway?'
    : `These people will get the private data saved under their names: ${printable(privateAccounts.join(', '))}. Are they the same people?`;

export function mergedText(merged: MergedJson): string {
  const { createdAtMs, added, addedOther, hadEverything, unknownSongs, exposed, incompleteStations = [] } = merged;
  const counts = RESTORE_COUNTS.flatMap(({ name, one, many }) =>
    added[name] > 0 ? plural(added[name], one, many) : [],
  );
  if (counts.length === 0 && addedOther)
    counts.push(plural(addedOther, 'name, cover or other detail', 'names, covers or other details'));

  const backup = `the backup of ${new Date(createdAtMs).toLocaleDateString('en-GB', { dateStyle: 'long' })}`;
  const nothing = hadEverything
    ? `Your library already has everything in ${backup}.`
    : `Nothing was added from ${backup}.`;
  const lines = [
    counts.length > 0 ? `Restored from ${backup}: ${counts.join(', ')}` : nothing,
    ...skippedLines(merged),
    ...peopleLines(merged),
  ];

  if (unknownSongs > 0)
    lines.push(
      `${plural(unknownSongs, 'song')} in the backup ${unknownSongs === 1 ? 'is' : 'are'} not in your library. ` +
        'After you add the music, run this command again.',
    );
  if (incompleteStations.length > 0)
    lines.push(
      `These stations' addresses may have held a token or password, which was left out: ${printable(incompleteStations.join(', '))}`,
      `To enter one again, ${runHere('station edit NAME --url URL')}`,
    );
  if (exposed)
    lines.push(
      `Private playlists and listening are visible to everyone until you make the house private with: ${commandFor('house close')}`,
    );
  return lines.join('\n');
}
