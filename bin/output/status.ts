// What status and roles look like in a terminal.
import { HTTP_PORT_DEFAULT } from '../../lib/text/http-address.ts';
import type { RoleJson, StatusJson } from '../../lib/api/status.ts';
import { entryFor } from '../../lib/api/later-values.ts';
import { shortId } from '../../lib/ids.ts';
import { PACE_TIMES } from '../../lib/pace.ts';
import { ROLES } from '../../lib/protocol/roles.ts';
import { isAlone } from '../../lib/problems/problems.ts';
import { commandFor, runHere } from './advice.ts';
import { STATE_LABELS } from './availability.ts';
import { copiesLines } from './copies.ts';
import { wrapped } from './doctor.ts';
import { remoteMembers, ROLES_PER_LOCATION, VPN_ADVICE } from './locations.ts';
import { type Colors, type Column, table } from './table.ts';
import { fit, formatAge, formatBytes, formatSpan, plural, printable, widthOf, timeLeft } from './text.ts';
import { leftOutSongsLines } from './left-out.ts';
import { extrasLines, otherFilesLines } from './other-files.ts';
import { problemLines, type Report, type Section } from './problems.ts';
import { lastVerifiedText } from './verification.ts';

const MODES: Readonly<Record<StatusJson['network']['mode'], string>> = {
  multicast: 'using multicast',
  names: 'using mDNS only (multicast is not getting through)',
  unicast: 'using known addresses only (multicast and mDNS are not getting through)',
};

/** Multicast is only known to work once another computer has been found. */
const modeText = ({ network, members }: StatusJson): string =>
  network.mode === 'multicast' && members.length === 0 ? 'no other computers found' : MODES[network.mode];

/** How far what is here is everywhere: what a person wants to know before switching a machine off. */
function replicationText({ members, replication }: StatusJson): string {
  const here = members.filter(({ state, apart }) => state === 'alive' && apart == null);
  const inSync = here.filter((member) => member.inSync).length;
  const coming = replication.behind > 0 ? `; ${plural(replication.behind, 'change')} pending` : '';
  if (here.length === 0) return `no other computers online${coming}`;
  if (inSync === here.length && coming === '') return `in sync with all online computers (${here.length})`;
  return `in sync with ${inSync} of ${plural(here.length, 'computer')}${coming}`;
}

/** The progress of a large sync, in `start` and in `status`. */
export function transferText({ stage, done, total }: NonNullable<StatusJson['replication']['transfer']>): string {
  const percent = Math.floor((100 * done) / Math.max(1, total));
  return `${stage} ${done.toLocaleString('en')} of ${plural(total, 'change')} (${percent}%)`;
}

/** Whoever is in sync has them by now. */
function localOnlyText({ members, replication: { localOnly = 0 } }: StatusJson): string {
  const spread = members.some(({ state, apart, inSync }) => state === 'alive' && apart == null && inSync);
  return `${plural(localOnly, 'change')} since startup initially saved on this computer only${spread ? '; now synced' : ''}`;
}

/** What listening was like here, and where the music came from. */
function playbackLines({ playback }: StatusJson, { width, colors }: Pick<Printed, 'width' | 'colors'>): string[] {
  if (!playback || playback.plays + playback.failures === 0) return [];
  const { plays, failures, firstByteMs: { p50, p99 }, stalls, stalledMs, bytes, wrongChunks, providers } = playback;
  const bad = [
    ...(stalls > 0 ? [`${plural(stalls, 'stall')} (${formatSpan(stalledMs)} total)`] : []),
    ...(failures > 0 ? [`${failures.toLocaleString('en')} failed`] : []),
    ...(wrongChunks > 0 ? [`${plural(wrongChunks, 'corrupt chunk')} rejected`] : []),
  ];
  const began = p50 === null || p99 === null ? '' : `, median start ${formatSpan(p50)} (99% within ${formatSpan(p99)})`;
  const sum = bytes.own + bytes.cache + bytes.peers;
  const share = (part: number): string => `${Math.round((100 * part) / sum)}%`;
  const from = `${formatBytes(sum)}: ${share(bytes.own)} local, ${share(bytes.cache)} copies, ${share(bytes.peers)} from others`;
  const rates = providers.map(({ id, name, bytesPerSecond }) => `${shortened(printable(name || shortId(id)), PROVIDER_COLUMNS)} ${formatBytes(bytesPerSecond)}/s`);
  const columns = width - LABEL_COLUMNS - widthOf(from) - 2;
  return [
    ...(plays === 0 ? [] : [`${plural(plays, 'stream request')}${began}${stalls === 0 ? ', no stalls' : ''}`]),
    ...(bad.length === 0 ? [] : [colors.yellow(bad.join(', '))]),
    ...(sum === 0 ? [] : [rates.length > 0 && columns >= RATES_COLUMNS_LEAST ? `${from}; ${namesThatFit(rates, columns)}` : from]),
  ];
}

/** What people open; the gateway's machine serves at the port that they were told. */
export const webAddress = (name: string): string => `http://${name}:${HTTP_PORT_DEFAULT}`;

/** Narrower terminals leave these columns out of the table of computers. The roles are also listed above it. */
const MIN_WIDTHS: Readonly<Record<string, number>> = { VERSION: 80, ROLES: 100 };
const LABEL_COLUMNS = 12;
const ROLE_COLUMNS = Math.max(...ROLES.map((role) => role.length));
/** ' for 12 min, heard 12 min ago' behind a name. */
const AGE_COLUMNS = 31;
const NAME_COLUMNS_LEAST = 8;
const PROVIDER_COLUMNS = 16;
/** One of these with its rate, and how many more there are. */
const RATES_COLUMNS_LEAST = 40;
const NOBODY = 'none';
/** A coordinator or holder is late once it has missed three messages, each of which may take a tenth longer. */
const LATE_PERIODS = 3.3;
const NOBODY_COORDINATES: Readonly<Record<string, string>> = { listening: 'not known yet', electing: 'election in progress' };

interface Printed {
  readonly width: number;
  readonly colors: Colors;
  readonly nameOf: (id: string) => string;
}

function coordinatorText({ coordinator, election, network }: StatusJson, { width, colors, nameOf }: Printed): string {
  if (coordinator === null) return colors.yellow(NOBODY_COORDINATES[election] ?? NOBODY);
  const columns = width - LABEL_COLUMNS;
  const name = shortened(nameOf(coordinator.id), Math.max(NAME_COLUMNS_LEAST, columns - AGE_COLUMNS));
  return heard(`${name}, term ${coordinator.term}`, coordinator.ageMs, { columns, colors, network });
}

/** A line for each role; before anybody coordinates nobody can hold one. */
function roleLines({ coordinator, leases, network }: StatusJson, { width, colors, nameOf }: Printed): string[] {
  if (coordinator === null && ROLES.every((role) => leases[role] === null)) return [];
  return ROLES.map((role) => {
    const lease = leases[role];
    const what = `${fit(role, ROLE_COLUMNS)}  `;
    const columns = width - LABEL_COLUMNS - what.length;
    if (lease === null) return `${what}${colors.yellow(NOBODY)}`;
    const name = shortened(nameOf(lease.peer), Math.max(NAME_COLUMNS_LEAST, columns - AGE_COLUMNS));
    return `${what}${heard(`${name} for ${formatAge(lease.heldMs)}`, lease.heardMs, { columns, colors, network })}`;
  });
}

/** With the age of what is said, where that is worth a word. */
function heard(text: string, ageMs: number, { columns, colors, network }: { readonly columns: number; readonly colors: Colors } & Pick<StatusJson, 'network'>): string {
  const periodMs = network.pace === 'resting' ? PACE_TIMES.resting.heartbeatMs : PACE_TIMES.active.pulseMs;
  if (ageMs <= LATE_PERIODS * periodMs) return shortened(text, columns);
  return colors.yellow(shortened(`${text}, seen ${formatAge(ageMs)} ago`, columns));
}

const shortened = (text: string, columns: number): string => (widthOf(text) <= columns ? text : fit(text, columns).trimEnd());

/** As many names as a line holds, and how many there are beside them. */
function namesThatFit(names: readonly string[], columns: number): string {
  for (let shown = names.length; shown > 1; shown -= 1) {
    const more = names.length - shown;
    const text = `${names.slice(0, shown).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
    if (widthOf(text) <= columns) return text;
  }
  const more = names.length > 1 ? ` and ${names.length - 1} more` : '';
  return `${shortened(names[0] ?? '', columns - more.length)}${more}`;
}

function serviceText({ healthy, why, running, runsIn }: Partial<RoleJson>, isTerminal: boolean): string {
  if (!isTerminal && (healthy || why)) return why ?? 'healthy';
  if (!healthy) return healthy === null ? '-' : 'unhealthy';
  if (running === undefined) return 'healthy';
  return running ? `running (${runsIn})` : `idle (no ${runsIn})`;
}

/** Explains idle services, and gives the reasons that are too long for a terminal's column. */
function roleNotes(roles: readonly RoleJson[]): string[] {
  const reasons = roles.flatMap(({ role, holder, why }) => {
    if (why === null) return [];
    const needs = role === 'gateway' && holder === null ? `; it needs port ${HTTP_PORT_DEFAULT}` : '';
    return `${role}: ${printable(why)}${needs}`;
  });
  const hasIdle = roles.some(({ running }) => running === false);
  return hasIdle ? [...reasons, 'An idle service starts when it is needed.'] : reasons;
}

export function roleTable(roles: readonly RoleJson[], { width, colors }: { readonly width: number; readonly colors: Colors }): string {
  const isTerminal = Number.isFinite(width);
  const paint = (text: string): string =>
    text.startsWith('running') ? colors.green(text) : text.startsWith('unhealthy') ? colors.red(text) : text;
  const columns: Column[] = [
    { name: 'ROLE', share: 0 },
    { name: 'HOLDER', share: 1, paint: (text) => (text.trim() === NOBODY ? colors.yellow(text) : colors.bold(text)) },
    { name: 'AGE', share: 0 },
    { name: 'SERVICE', share: width >= 60 ? 2 : 1, paint },
    ...(width >= 80 ? [{ name: 'TOKEN', share: 0, paint: colors.dim }] : []),
  ];
  const rows = roles.map(({ role, holder, name, token, heldMs, ...service }) => [
    role,
    holder === null ? NOBODY : name || shortId(holder),
    heldMs === null ? '-' : formatAge(heldMs),
    serviceText(service, isTerminal),
    ...(width >= 80 ? [token ?? '-'] : []),
  ]);
  const urls = roles.flatMap(({ url }) => (url === undefined ? [] : [`Web app: ${colors.cyan(printable(url))}`]));
  const notes = [...(isTerminal ? roleNotes(roles) : []), ...urls];
  return [...table(columns, rows, { width, colors }), ...(notes.length > 0 ? ['', ...notes] : [])].join('\n');
}

function trashLines({ trash }: StatusJson): string[] {
  if (!trash?.songs) return [];
  const { songs, wipedTags = 0, leftOut } = trash;
  const deleted = songs - wipedTags - (leftOut?.inTrash ?? leftOut?.songs ?? 0);
  return [
    ...(deleted > 0 ? [plural(deleted, 'deleted song')] : []),
    ...(leftOut ? leftOutSongsLines(leftOut.songs) : []),
  ];
}

function remoteLines(status: StatusJson, { width, nameOf }: Printed): string[] {
  const names = remoteMembers(status).map(({ id }) => nameOf(id));
  const where = ' (in another location)';
  return names.length === 0
    ? []
    : [`${namesThatFit(names, width - LABEL_COLUMNS - where.length)}${where}`, ROLES_PER_LOCATION];
}

/** @param addresses at which other devices reach this one computer */
export function statusText(
  report: Report,
  { width, colors }: Pick<Printed, 'width' | 'colors'>,
  addresses: readonly string[] = [],
): string {
  const { status } = report;
  const { peer, network, members, catalog, cache, replication, gatewayName, verification } = status;
  const hasOthers = !isAlone(status);
  const label = (text: string): string => colors.dim(fit(text, LABEL_COLUMNS));
  const nameOf = (id: string): string => printable(id === peer.id ? peer.name : (members.find((member) => member.id === id)?.name ?? shortId(id)));
  const shown = (title: string, text: string): string => `${label(title)}${text}`;
  const titled = (title: string, ...texts: string[]): string[] => texts.map((text, i) => shown(i ? '' : title, text));
  const problems = (section: Section): string[] => problemLines(report, section, { colors });
  const paragraphs = (section: Section): string[] =>
    problemLines(report, section, { colors, columns: width - LABEL_COLUMNS });
  const verified = verification ? wrapped(lastVerifiedText(verification), width - LABEL_COLUMNS) : [];
  const space = `${formatBytes(cache.bytes)} of ${formatBytes(cache.bytesMax)} for copies`;
  const spaceLines = hasOthers || cache.songs > 0 ? [`${space}, ${plural(cache.songs, 'song')}`] : [];
  const scan = catalog.scan == null ? 'scanning' : `scanning, ${catalog.scan.done.toLocaleString('en')} of ${plural(catalog.scan.total, 'file')}${timeLeft(catalog.scan)}`;
  const printed: Printed = { width, colors, nameOf };
  const behind = members.filter(({ state, apart, inSync }) => state === 'alive' && apart == null && !inSync).map(({ id }) => nameOf(id));
  const lines = [
    shown('computer', `${colors.bold(printable(peer.name))}  ${colors.dim(shortId(peer.id))}  up ${formatAge(peer.uptimeMs)}`),
    shown('version', printable(peer.version ?? 'unknown')),
    ...titled('', ...problems('computer')),
    shown('house', `${printable(network.name)}, ${network.open ? colors.yellow(network.closedBy ? 'closed' : 'open') : colors.green('private')}, ${network.away ? 'away from home' : modeText(status)}`),
    ...titled('', ...problems('house')),
    ...titled('remote', ...remoteLines(status, printed)),
    ...titled("can't reach", ...paragraphs('unreachable')),
    ...(hasOthers ? titled('coordinator', coordinatorText(status, printed)) : []),
    ...(hasOthers ? titled('roles', ...roleLines(status, printed)) : []),
    ...[...(gatewayName === null || status.leases.gateway === null ? [] : [webAddress(gatewayName)]), ...addresses].map((url, i) => shown(i === 0 ? 'web app' : '', colors.cyan(printable(url)))),
    ...(network.appPassword ? [shown('apps', `any username, password ${printable(network.appPassword)}`)] : []),
    ...(network.appPassword === null && !network.open ? [shown('apps', commandFor('user app-password NAME LABEL'))] : []),
    shown('music', catalog.indexingPercent != null ? colors.cyan(`indexing the library, ${catalog.indexingPercent}%`) : `${plural(catalog.songs, 'song')}, ${plural(catalog.albums, 'album')}, ${plural(catalog.artists, 'artist')}; ${catalog.ownSongs.toLocaleString('en')} local`),
    ...(catalog.scanning && catalog.indexingPercent == null ? [shown('', colors.cyan(scan))] : []),
    ...(catalog.rereading ? [shown('', `rereading tags for ${plural(catalog.rereading, 'song')}`)] : []),
    ...(catalog.unreadableFolders ? [shown('', `${plural(catalog.unreadableFolders, 'folder')} can't be read; for details, ${runHere('status --files')}`)] : []),
    ...(catalog.problems ? [shown('', `${plural(catalog.problems, 'file')} can't be shared; for details, ${runHere('status --files')}`)] : []),
    ...titled('missing', ...problems('missing')),
    ...soundLines(status).map((line) => shown('analysis', line)),
    ...titled(
      hasOthers ? 'copies' : 'backup',
      ...copiesLines(report, colors),
      ...problems('copies'),
      ...problems('originals'),
    ),
    ...(status.copies?.protection?.backupDisks?.length ? otherFilesLines(catalog.otherFiles) : []).map((line) => shown('', line)),
    ...extrasLines(status).map((line) => shown('', line)),
    ...titled('verified', ...verified, ...paragraphs('verified')),
    ...titled('trash', ...trashLines(status), ...problems('trash')),
    ...titled('disk', ...problems('disk')),
    ...titled('database', ...paragraphs('database')),
    ...titled('space', ...spaceLines, ...problems('space')),
    ...titled('playback', ...playbackLines(status, printed)),
    ...titled('sync', ...(hasOthers ? [replicationText(status)] : []), ...problems('sync')),
    ...(replication.transfer ? [shown('', colors.cyan(transferText(replication.transfer)))] : []),
    ...(behind.length === 0 ? [] : [shown('behind', colors.yellow(namesThatFit(behind, width - LABEL_COLUMNS)))]),
    ...(hasOthers && replication.localOnly ? [shown('', localOnlyText(status))] : []),
    '',
  ];
  const offline = new Map(status.offline?.map((computer) => [computer.id, computer]));
  if (!hasOthers)
    return [...lines, 'No other computers found yet', ...(network.open ? [] : [VPN_ADVICE])].join('\n');
  const states = {
    online: colors.green,
    unresponsive: colors.yellow,
    offline: colors.red,
    left: colors.dim,
    unreachable: colors.yellow,
  };
  const unreachable = new Map(status.unreachable?.map((member) => [member.id, member]));
  const rows = members.map((member) => [
    member.name,
    unreachable.has(member.id) ? 'unreachable' : offline.has(member.id) ? 'offline' : STATE_LABELS[member.state],
    member.version ?? '-',
    member.address,
    member.roles.join(', ') || '-',
    conditionOf(member),
    shortId(member.id),
  ]);
  const ownRoles = ROLES.filter((role) => status.leases[role]?.peer === peer.id).join(', ') || '-';
  rows.unshift([peer.name, 'online', peer.version ?? '-', 'this computer', ownRoles, '', shortId(peer.id)]);
  for (const { id, name, tunnel } of unreachable.values()) {
    if (!members.some((member) => member.id === id))
      rows.push([name, 'unreachable', '-', tunnel ?? '-', '-', '', shortId(id)]);
  }
  for (const { id, name, sinceMs } of offline.values()) {
    if (unreachable.has(id) || members.some((member) => member.id === id)) continue;
    const seen = sinceMs === null ? '' : `seen ${formatAge(Math.max(0, Date.now() - sinceMs))} ago`;
    rows.push([name, 'offline', '-', '-', '-', seen, shortId(id)]);
  }
  const columns: Column[] = [
    { name: 'COMPUTER', share: 4, paint: colors.bold },
    { name: 'STATE', share: 0, paint: (text) => (states[text.trim() as keyof typeof states])(text) },
    { name: 'VERSION', share: 0 },
    { name: 'ADDRESS', share: 6 },
    { name: 'ROLES', share: 2 },
    { name: '', share: 0, paint: colors.dim },
    { name: 'ID', share: 0, paint: colors.dim },
  ];
  const fits = (_: unknown, index: number): boolean => width >= (MIN_WIDTHS[columns[index]?.name ?? ''] ?? 0);
  return [...lines, ...table(columns.filter(fits), rows.map((row) => row.filter(fits)), { width, colors })].join('\n');
}

const RESTING = {
  music: 'paused while music is playing',
  busy: 'paused while this computer is busy',
  battery: 'paused while on battery',
  scan: 'waiting for the scan to finish',
  ffmpeg: 'waiting for a computer with ffmpeg',
  others: 'waiting for another computer or a disk',
} as const;

/** The progress of audio analysis and of measuring loudness. Says nothing once both are done. */
function soundLines({ sounds, loudness, catalog }: StatusJson): string[] {
  const { remaining = 0, waitingFor = null } = loudness ?? {};
  if (sounds === undefined || (!sounds.working && sounds.described >= catalog.songs && remaining === 0)) return [];
  const missing = sounds.unsupported > 0 ? `; install ffmpeg to analyse ${sounds.unsupported.toLocaleString('en')} more` : '';
  const left = remaining > 0 ? `, ${remaining.toLocaleString('en')} left to measure for loudness` : '';
  const reason = sounds.working ? sounds.resting : waitingFor;
  const doing = sounds.working || remaining > 0 ? `, ${reason === null ? 'in progress' : (entryFor(RESTING, reason) ?? 'paused')}` : '';
  const analysed = Math.min(sounds.described, catalog.songs);
  return [`${analysed.toLocaleString('en')} of ${plural(catalog.songs, 'song')} analysed${left}${doing}${missing}`];
}

function conditionOf({ state, apart, inSync, leaving, lastHeardMs, distant }: StatusJson['members'][number]): string {
  if (state !== 'alive') return `seen ${formatAge(lastHeardMs)} ago`;
  if (apart != null) return `in house ${shortId(apart)}`;
  return `${distant ? 'remote, ' : ''}${inSync ? 'in sync' : 'syncing'}${leaving ? ', leaving' : ''}`;
}
