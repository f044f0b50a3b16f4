// Renders systemd units: one for a user's own service manager, one for the system's, and the template that packages ship.
import { ALLOCATOR_SETTINGS } from '../allocator.ts';
import { dataMarker, dataNote, type Job, needsAddress } from './job.ts';

const SUPERVISION = [
  'Restart=on-failure',
  'RestartSec=5',
  '# The delay grows with each crash. Before version 254, systemd ignores these two lines and always waits 5 seconds.',
  'RestartSteps=4',
  'RestartMaxDelaySec=60',
  '# 130 means that spotify-peer was asked to stop twice.',
  'SuccessExitStatus=130',
  'KillMode=mixed',
  'TimeoutStopSec=30',
  'SyslogIdentifier=spotify-peer',
  'NoNewPrivileges=yes',
];

const ALLOCATOR = [
  '# These make the C library return freed memory to the system.',
  `Environment=${Object.entries(ALLOCATOR_SETTINGS)
    .map((setting) => setting.join('='))
    .join(' ')}`,
];

interface Sections {
  readonly unit: readonly string[];
  readonly service: readonly string[];
  readonly wantedBy: string;
}

const render = ({ unit, service, wantedBy }: Sections): string =>
  [
    '[Unit]',
    ...unit,
    'StartLimitIntervalSec=0',
    '',
    '[Service]',
    ...service,
    ...SUPERVISION,
    ...ALLOCATOR,
    '',
    '[Install]',
    `WantedBy=${wantedBy}`,
    '',
  ].join('\n');

/** Quotes one word. Control characters become escapes, and `%` would otherwise start a specifier. */
const quoted = (word: string): string =>
  `"${word
    .replaceAll(/["\\]/g, '\\$&')
    .replaceAll('%', '%%')
    .replaceAll(/\p{Cc}/gu, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`)}"`;

/** Doubles each `$`, which systemd would otherwise take for the start of a variable. */
const commandLine = (words: readonly string[]): string =>
  words.map((word) => quoted(word).replaceAll('$', () => '$$')).join(' ');

const THROUGH_SHELL = ['/bin/sh', '-c', 'exec "$0" "$@"'];

/** Undoes the escapes of `quoted` and `commandLine`. */
const unquoted = (word: string): string =>
  word
    .replaceAll(/([%$])\1/g, '$1')
    .replaceAll(/\\(?:u([\da-f]{4})|(.))/g, (_, code: string | undefined, character: string) =>
      code === undefined ? character : String.fromCharCode(Number.parseInt(code, 16)),
    );

/** The words of the unit's ExecStart line. Empty if someone has rewritten that line in another style. */
export function commandInUnit(unit: string): string[] {
  const [, line = ''] = /^ExecStart=(".*)$/m.exec(unit) ?? [];
  const words = Array.from(line.matchAll(/"((?:\\.|[^"\\])*)"/g), ([, word = '']) => unquoted(word));
  return words[0] === THROUGH_SHELL[0] ? words.slice(THROUGH_SHELL.length) : words;
}

const GIVE_UP_ON_USAGE = ["# 2 means invalid options, which a restart can't fix.", 'RestartPreventExitStatus=2'];

/** Unlike RequiresMountsFor, a failed check is retried, so the disk may be connected at any time. */
const CHECK_DATA =
  'test -f "$0" || { echo "spotify-peer: the data folder is missing; connect its disk or install the service again"; exit 1; }';

function jobLines({ command, data, args, path }: Job): string[] {
  const words = [...command, 'start', `--data=${data}`, ...args];
  // systemd rejects a program whose path contains a quote or a backslash, but accepts the same path as an argument.
  if (/["'\\$]/.test(words[0] ?? '')) words.unshift(...THROUGH_SHELL);
  return [
    `# ${dataNote(data)}`,
    `ExecStartPre=${commandLine(['/bin/sh', '-c', CHECK_DATA, dataMarker(data)])}`,
    `ExecStart=${commandLine(words)}`,
    `Environment=${quoted(`PATH=${path}`)}`,
    ...(needsAddress(args) ? [] : GIVE_UP_ON_USAGE),
  ];
}

/** The peer follows network interfaces as they come and go, so no unit waits for network-online.target. */
const forSystem = (service: readonly string[]): string =>
  render({
    unit: ['Description=spotify-peer music library for %i', 'After=network.target'],
    service: ['User=%i', ...service, 'ProtectSystem=full'],
    wantedBy: 'multi-user.target',
  });

/** `spotify-peer@.service`, as packages ship it. */
export const templateUnit = (): string => forSystem(['ExecStart=/usr/bin/spotify-peer start', ...GIVE_UP_ON_USAGE]);

/** `spotify-peer@USER.service`. It takes precedence over the template, so the two can never run side by side. */
export const systemUnit = (job: Job): string => forSystem(jobLines(job));

export const userUnit = (job: Job): string =>
  render({ unit: ['Description=spotify-peer music library'], service: jobLines(job), wantedBy: 'default.target' });
