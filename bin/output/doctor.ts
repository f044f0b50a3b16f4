// Formats the results of `doctor` as text: a table of the connections to other computers, and the findings.
import type { Finding } from '../../peer/doctor/findings.ts';
import type { MeshJson } from '../../peer/doctor/mesh.ts';
import { shortId } from '../../lib/ids.ts';
import { listed } from './coordination-words.ts';
import { type Look, table } from './table.ts';
import { printable } from './text.ts';
import { wrap } from './wrap.ts';

const percent = (value: number | null): string => (value === null ? '-' : `${value}%`);
const millis = (value: number | null): string => (value === null ? '-' : `${value.toFixed(1)} ms`);

/** Formats the connection to each computer as a table row. Without any computers, there is no table. */
export function meshTable(mesh: readonly MeshJson[], look: Look): string[] {
  if (mesh.length === 0) return [];
  const isWide = look.width >= 80;
  const columns = [
    { name: 'COMPUTER', share: 1, paint: look.colors.bold },
    { name: 'ADDRESS', share: 0 },
    { name: 'REPLY', share: 0, align: 'right' as const },
    { name: 'LOSS', share: 0, align: 'right' as const },
    ...(isWide
      ? [
          { name: 'MULTICAST LOSS: OUT', share: 0, align: 'right' as const },
          { name: 'IN', share: 0, align: 'right' as const },
        ]
      : []),
  ];
  const rows = mesh.map(
    ({ id, name, address, answers, roundTripMs, lossPercent, multicastLossPercent: { there, here } }) => [
      name || shortId(id),
      address || '-',
      answers ? (roundTripMs === null ? 'yes' : millis(roundTripMs)) : 'none',
      percent(lossPercent),
      ...(isWide ? [percent(there), percent(here)] : []),
    ],
  );
  const remote = mesh.filter(({ distant, answers }) => distant && answers).map(({ id, name }) => name || shortId(id));
  const note = remote.length > 0 ? ['', ...wrapped(`In another location: ${listed(remote)}.`, look.width)] : [];
  return [...table(columns, rows, look), ...note, ''];
}

const INDENT = 2;
const WIDTH_MAX = 100;

/** The verdict if there are no findings. A total loss of multicast isn't a finding if a router may explain it, so it is
 *  mentioned here. */
export function healthLines(mesh: readonly MeshJson[], { width, colors }: Look): string[] {
  const cutOff = mesh
    .filter(({ answers, multicastLossPercent: { there, here } }) => answers && (there === 100 || here === 100))
    .map(({ id, name }) => name || shortId(id));
  if (cutOff.length === 0) return [colors.green(healthLine(mesh))];
  const verdict =
    `This computer can reach ${listed(cutOff)} by address, but multicast is not getting through. ` +
    'That is normal if there is a router between them. Otherwise, check any --interface option on both sides.';
  return wrapped(verdict, Math.min(width, WIDTH_MAX));
}

function healthLine(mesh: readonly MeshJson[]): string {
  const silent = mesh.filter(({ answers }) => !answers).map(({ id, name }) => printable(name || shortId(id)));
  const hasRemote = mesh.some(({ distant }) => distant);
  // Each pair of computers has its own tunnel, so this one's connections say nothing about the others'.
  if (silent.length === 0 && hasRemote) return 'No problems found. This computer can reach every computer listed.';
  if (silent.length === 0) return 'No problems found. All computers can reach each other.';
  const they = silent.length === 1 ? `${silent[0]} is not responding` : `${silent.join(', ')} are not responding`;
  const vpn = mesh.some(({ distant, answers }) => distant && !answers) ? 'disconnected from the VPN, ' : '';
  return `No network problems found. ${they} (switched off, ${vpn}or not running spotify-peer).`;
}

/** Explains why the other peers on this computer, such as the demo's, aren't in the table. */
export function alsoHereLines(names: readonly string[] = []): string[] {
  if (names.length === 0) return [];
  return [
    `Also running on this computer: ${printable(listed(names))}.`,
    "Traffic within one computer doesn't use the network, so it isn't measured.",
  ];
}

/** Lists each cause with its evidence and advice. The first finding is the one to fix first. */
export function findingLines(findings: readonly Finding[], { width, colors }: Look): string[] {
  const columns = Math.min(width, WIDTH_MAX);
  return findings.flatMap(({ cause, evidence, advice }, i) => [
    ...(i === 1 ? ['Other findings:', ''] : []),
    ...wrapped(cause, columns).map((line) => colors.yellow(line)),
    ...wrapped(evidence, columns - INDENT).map((line) => `  ${colors.dim(line)}`),
    ...wrapped(advice, columns - INDENT).map((line) => `  ${line}`),
    ...(i < findings.length - 1 ? [''] : []),
  ]);
}

/** Wraps text between words. An indented line is a command, which stays on one line however long it is. */
export const wrapped = (text: string, columns: number): string[] =>
  text
    .split('\n')
    .flatMap((line) => (line.startsWith(' ') ? [printable(line)] : wrap(printable(line), columns).split('\n')));
