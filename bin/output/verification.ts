// The progress and the results of verifying files, in words.
import type { VerifyJson } from '../../lib/api/recovery.ts';
import type { StatusJson, VerificationJson } from '../../lib/api/status.ts';
import { shortId } from '../../lib/ids.ts';
import { program } from '../program.ts';
import { wrapped } from './doctor.ts';
import type { Colors } from './table.ts';
import { formatAge, formatBytes, plural, printable } from './text.ts';

const FILES_SHOWN = 20;

type Problem = VerifyJson['damagedFiles'][number];

const nameOf = ({ title, artist }: Pick<Problem, 'artist' | 'title'>): string =>
  printable(artist ? `${title} by ${artist}` : title || 'an unknown song');

export const verifyingText = ({ done, total, bytes }: VerifyJson): string =>
  `Verifying: ${done.toLocaleString('en')} of ${plural(total, 'file')}, ${formatBytes(bytes)} read`;

function problemLines(heading: string, problems: readonly Problem[], total: number): string[] {
  if (total === 0) return [];
  const shown = problems.slice(0, FILES_SHOWN);
  return [
    heading,
    ...shown.map(
      (problem) => `  ${problem.path === null ? `the copy of ${nameOf(problem)}` : printable(problem.path)}`,
    ),
    ...(total > shown.length ? [`  … and ${(total - shown.length).toLocaleString('en')} more`] : []),
  ];
}

function summaryOf({ state, error, intact, replaced, damaged, unreadable, skipped, bytes }: VerifyJson): string {
  const read = intact + replaced + damaged;
  const files = `${plural(read, 'file')} (${formatBytes(bytes)})`;
  if (state === 'cancelled') return `Stopped after ${files}.`;
  if (state === 'failed') return `Failed after ${files}: ${printable(error ?? '')}`;
  if (read + unreadable + skipped === 0) return 'This computer has no songs to verify.';
  return `Verified ${files}.${read > 0 && read === intact ? ' No damage was found.' : ''}`;
}

export function verifiedText(result: VerifyJson): string {
  const { replaced, damaged, damagedFiles, unreadable, unreadableFiles, skipped } = result;
  return [
    summaryOf(result),
    ...(replaced > 0 ? [`Replaced ${plural(replaced, 'damaged copy', 'damaged copies')}.`] : []),
    ...problemLines(`${plural(damaged, 'file is', 'files are')} damaged:`, damagedFiles, damaged),
    ...(damagedFiles.some(({ path }) => path !== null)
      ? ['Before you play a damaged original, replace it from a backup or with a download from another computer.']
      : []),
    ...(damagedFiles.some(({ path }) => path === null)
      ? ['A damaged copy can be replaced while a computer that has the song is online and no music is playing.']
      : []),
    ...problemLines(`${plural(unreadable, 'file')} couldn't be read:`, unreadableFiles, unreadable),
    ...(skipped > 0
      ? [`Skipped ${plural(skipped, 'file that is', 'files that are')} online-only or just changed.`]
      : []),
  ].join('\n');
}

const STATES: Readonly<Record<VerificationJson['state'], string>> = {
  off: '; the monthly check is off',
  idle: '',
  running: '; checking now',
  music: '; paused while music is playing',
  scan: '; paused during a scan',
  battery: '; paused while on battery',
};

const REASONS = { 'older-release': 'it runs an older release', off: 'the check is turned off there' } as const;

/** The lines of `status`. An older peer reports nothing. */
export function verificationLines(
  { verification }: Pick<StatusJson, 'verification'>,
  { columns, colors }: { readonly columns: number; readonly colors: Colors },
): string[] {
  if (!verification) return [];
  const { state, verifiedAtMs, skipped, damaged, damagedSongs, notVerifying } = verification;
  const when = verifiedAtMs === null ? 'not yet' : `${formatAge(Date.now() - verifiedAtMs)} ago`;
  const more = damaged > damagedSongs.length ? ', …' : '';
  const damage = [
    `${plural(damaged, 'damaged original')}: ${damagedSongs.map(nameOf).join(', ')}${more}`,
    `for details, run: ${program} status --files`,
  ];
  const others = notVerifying.map(
    ({ id, name, reason }) => `${printable(name) || shortId(id)} doesn't verify its files: ${REASONS[reason]}`,
  );
  return [
    ...wrapped(`${when}${skipped > 0 ? `, except for ${plural(skipped, 'file')}` : ''}${STATES[state]}`, columns),
    ...(damaged > 0 ? damage : []).flatMap((text) => wrapped(text, columns)).map((line) => colors.red(line)),
    ...others.flatMap((text) => wrapped(text, columns)).map((line) => colors.yellow(line)),
  ];
}
