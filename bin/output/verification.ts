// The progress and the results of verifying files, in words.
import type { RepairFailure, VerifyJson } from '../../lib/api/recovery.ts';
import type { VerificationJson } from '../../lib/api/status.ts';
import { entryFor } from '../../lib/api/later-values.ts';
import { commandFor, runHere } from './advice.ts';
import { COPIES_DISK_MISSING } from './recovery.ts';
import { formatAge, formatBytes, plural, printable } from './text.ts';

const FILES_SHOWN = 20;

/** A damaged or unreadable file. `path` is null for a copy, and `reason` says why a repair failed, if any. */
type Problem = VerifyJson['damagedFiles'][number];

export const nameOf = ({ title, artist }: Pick<Problem, 'artist' | 'title'>): string =>
  printable(artist ? `${title} by ${artist}` : title || 'an unknown song');

const FAILURES: Readonly<Record<RepairFailure, string>> = {
  'no-copy': 'no good copy was found',
  offline: 'its copy is on an offline computer',
  'disk-full': 'its disk is full',
  unwritable: "its folder can't be written to",
};

const repairAdvice = (): string => `To repair damaged originals from their copies, ${runHere('verify --repair')}`;
const acceptAdvice = (): string =>
  `If you changed them on purpose, as with mp3gain, ${runHere('verify --accept --all')}`;

const problemText = ({ path, reason, ...song }: Problem): string =>
  path === null
    ? `the copy of ${nameOf(song)}`
    : `${printable(path)}${reason ? ` (${entryFor(FAILURES, reason) ?? reason})` : ''}`;

export const verifyingText = ({ done, total, bytes }: VerifyJson): string =>
  `Verifying: ${done.toLocaleString('en')} of ${plural(total, 'file')}, ${formatBytes(bytes)} read`;

function problemLines(heading: string, problems: readonly Problem[], total: number): string[] {
  if (total === 0) return [];
  const shown = problems.slice(0, FILES_SHOWN);
  return [
    heading,
    ...shown.map((problem) => `  ${problemText(problem)}`),
    ...(total > shown.length ? [`  … and ${(total - shown.length).toLocaleString('en')} more`] : []),
  ];
}

function summaryOf(result: VerifyJson): string {
  const { state, error, intact, replaced, repaired, accepted, damaged, unreadable, skipped, bytes } = result;
  const read = intact + replaced + repaired + accepted + damaged;
  const files = `${plural(read, 'file')} (${formatBytes(bytes)})`;
  if (state === 'cancelled') return `Stopped after ${files}.`;
  if (state === 'failed') return `Failed after ${files}: ${printable(error ?? '')}`;
  if (read + unreadable + skipped === 0) return 'This computer has no songs to verify.';
  return `Verified ${files}.${read > 0 && read === intact ? ' No damage was found.' : ''}`;
}

/** @param options.isDiskMissing whether the disk for copies is disconnected */
export function verifiedText(result: VerifyJson, { isDiskMissing = false } = {}): string {
  const { replaced, repaired, accepted, damaged, damagedFiles, unreadable, unreadableFiles, skipped } = result;
  const originals = damagedFiles.filter(({ path }) => path !== null);
  return [
    summaryOf(result),
    ...(replaced > 0 ? [`Replaced ${plural(replaced, 'damaged copy', 'damaged copies')}.`] : []),
    ...(repaired > 0
      ? [`Repaired ${plural(repaired, 'original')}. Each damaged file was kept beside it, as NAME.damaged.`]
      : []),
    ...(accepted > 0
      ? [`Accepted ${plural(accepted, 'changed file')}. Any copies of the previous audio are in the trash.`]
      : []),
    ...problemLines(`${plural(damaged, 'file is', 'files are')} damaged:`, damagedFiles, damaged),
    ...(originals.some(({ reason }) => reason === null) ? [repairAdvice(), acceptAdvice()] : []),
    ...(isDiskMissing ? [COPIES_DISK_MISSING] : []),
    ...(!isDiskMissing && originals.some(({ reason }) => reason === 'no-copy')
      ? [`Replace files without a good copy from a backup, or keep them with: ${commandFor('verify --accept WORDS')}`]
      : []),
    ...(damagedFiles.some(({ path }) => path === null)
      ? ['Damaged copies are replaced in the background, while a computer with the song is online and no music plays.']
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

export function lastVerifiedText({ state, verifiedAtMs, skipped }: VerificationJson): string {
  const when = verifiedAtMs === null ? 'never' : `${formatAge(Date.now() - verifiedAtMs)} ago`;
  return `${when}${skipped > 0 ? `, except for ${plural(skipped, 'file')}` : ''}${STATES[state]}`;
}
