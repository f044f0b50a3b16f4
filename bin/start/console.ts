// The output of `start` while it runs: lines and a progress bar for a person, or NDJSON for a program.
import type { createLogUpdate } from 'log-update';
import type { OtherVersionJson } from '../../lib/api/status.ts';
import { formatDuration } from '../../lib/duration-text.ts';
import type { LogEvent } from '../../lib/log.ts';
import type { Finding } from '../../peer/doctor/findings.ts';
import { firewallAdvice } from '../../peer/doctor/firewall.ts';
import type { Peer } from '../../peer/peer.ts';
import type { ScanProgress } from '../../storage/scanner/scanner.ts';
import { otherVersionText } from '../output/status.ts';
import { colorsFor } from '../output/table.ts';
import { plural, printable } from '../output/text.ts';
import { madeText } from '../output/user-data-counts.ts';
import { isClone, program, startLine, version } from '../program.ts';
import { appLogin, passwordForLogs } from './app-login.ts';
import { type MemberFacts, MemberLines, type MovedFacts } from './member-lines.ts';
import { musicOfOthers } from './music-of-others.ts';
import { planLines } from './plan-lines.ts';
import {
  type CoordinatorFacts,
  DutyLines,
  type GatewayNameFacts,
  type HandoverFacts,
  type RoleFacts,
} from './role-lines.ts';

export interface Console {
  log(event: LogEvent, facts: Readonly<Record<string, unknown>>): void;
  ready(peer: Peer, hostName: string): void;
  /** Music apps take this password from now on. */
  apps(peer: Peer, password: string): void;
  stopping(): void;
}

/** Time between progress lines where there is no terminal. */
const SCAN_LINE_MS = 5_000;
const BAR_CHARACTERS = 24;
const REPEAT_AFTER_MS = 60_000;
const MDNS_PORT = 5_353;

/** Address of the web page that others on the LAN can open, else one that works here. */
const lanUrl = (peer: Peer): string => {
  const [address] = peer.addresses;
  return address && !peer.isLocalOnly ? `http://${address}:${peer.httpPort}` : peer.httpUrl;
};

export function jsonConsole(): Console {
  const print = (facts: object): void => void process.stdout.write(`${JSON.stringify(facts)}\n`);
  return {
    log: (event, facts) => print({ event, ...facts }),
    ready: (peer) => print({ event: 'ready', peer: peer.core.id, name: peer.core.name, port: peer.port, http: peer.httpUrl, login: peer.loginLink(), folders: peer.plan.folders, reused: peer.plan.reused }),
    apps: (peer, password) => print({ event: 'apps', appPassword: passwordForLogs(peer.core, password) }),
    stopping: () => print({ event: 'stopping' }),
  };
}

export async function peopleConsole(): Promise<Console> {
  const colors = colorsFor(process.stdout);
  // only a terminal needs these two, and they take a tenth of the whole start
  const terminal = process.stdout.isTTY && process.env.TERM !== 'dumb' ? await Promise.all([import('log-update'), import('uqr')]) : undefined;
  const live: ReturnType<typeof createLogUpdate> | undefined = terminal?.[0].createLogUpdate(process.stdout);
  /** Lines from before the peer is ready; they stand below the heading. */
  let early: string[] | undefined = [];
  const print = (line: string): void => {
    if (early) {
      early.push(line);
      return;
    }
    live?.clear();
    process.stdout.write(`${line}\n`);
  };
  const label = (text: string, rest: string): void => print(`  ${colors.dim(text.padEnd(9))}${rest}`);
  const told = new Set<string>();
  /** Prints a warning, at most once a minute. */
  const warn = (line: string): void => {
    if (told.has(line)) return;
    told.add(line);
    setTimeout(() => told.delete(line), REPEAT_AFTER_MS).unref();
    print(`  ${colors.yellow('!')} ${printable(line)}`);
  };
  const duties = new DutyLines((lines) => {
    for (const line of lines.handOvers) print(`  ${line}`);
    if (lines.duties !== undefined) label('duties', lines.duties);
    for (const line of lines.troubles) warn(line);
  });
  const members = new MemberLines(({ sign, text }) => print(`  ${sign === '+' ? colors.green(sign) : colors.dim(sign)} ${text}`));
  let met = false;
  let isReady: (peer: Peer) => void;
  const ready = new Promise<Peer>((resolve) => (isReady = resolve));
  let toldScanAt = Number.NEGATIVE_INFINITY;

  const scan = (progress: ScanProgress): void => {
    if (!progress.scanning) return;
    if (live) live(`  ${progressBar(progress)}`);
    else if (performance.now() - toldScanAt > SCAN_LINE_MS) {
      toldScanAt = performance.now();
      print(`  ${progressBar(progress)}`);
    }
  };

  return {
    log(event, facts) {
      switch (event) {
        case 'scan':
          return scan(facts as unknown as ScanProgress);
        case 'scanned':
          live?.clear();
          if (facts.songs === 0) void ready.then((peer) => musicOfOthers(peer.core, { folders: peer.plan.folders, tell: (text) => label('music', text) }));
          else label('music', describeScan(facts as { songs: number; problems: number }));
          return;
        case 'member': {
          const member = facts as unknown as MemberFacts;
          met ||= member.state === 'alive';
          duties.named(member);
          members.member(member);
          return;
        }
        case 'moved':
          members.moved(facts as unknown as MovedFacts);
          return;
        case 'alone':
          void ready.then((peer) => alone(peer, facts.finding as Finding | null));
          return;
        case 'network':
          label('network', `now in ${facts.name as string}, ${facts.open ? 'open' : 'closed'}`);
          return;
        case 'cloned':
          print(`  another machine runs with a copy of this one's data folder; ${facts.yields ? 'this one' : 'the other'} gets a new identity, and nothing is lost`);
          return;
        case 'apart':
          print(`  another network of this name is here (${(facts.network as string).slice(0, 8)}); both hold playlists or stars of their own, so nothing passes between them; to make them one: ${program} network join ${(facts.network as string).slice(0, 8)}`);
          return;
        case 'adopted':
          print('  this machine has become part of the network that was here before it');
          return;
        case 'returned':
          print(`  ${plural(facts.operations as number, 'change')} that this machine had made, and its data folder no longer had, came back from the others`);
          return;
        case 'store-salvaged':
          print(`  ${colors.yellow('!')} the disk had lost ${plural(facts.commits as number, 'saved change')}; ${plural(facts.kept as number, 'entry', 'entries')} were kept, and what the others hold comes back`);
          return;
        case 'came-along':
          print(`  ${madeText(facts as unknown as Parameters<typeof madeText>[0])} came along from the former network`);
          return;
        case 'leap':
          print(`  ${(facts.origin as string).slice(0, 8)} has a clock that is far ahead of all others; its changes are kept`);
          return;
        case 'version':
          print(`  ${colors.yellow('!')} ${otherVersionText(facts as unknown as OtherVersionJson, facts.own as number)}`);
          return;
        case 'liar':
          print(`  ${(facts.peer as string).slice(0, 8)} sent bytes that are not what they should be; they were fetched elsewhere`);
          return;
        case 'damaged':
          warn(`this disk had damaged a cached song (${(facts.payload as string).slice(0, 8)}); the damaged part is fetched again from others`);
          return;
        case 'trouble':
          warn([facts.what, facts.why].filter(Boolean).join(': '));
          return;
        case 'coordinator':
          duties.coordinator(facts as unknown as CoordinatorFacts);
          return;
        case 'role':
          duties.role(facts as unknown as RoleFacts);
          return;
        case 'handover':
          duties.handover(facts as unknown as HandoverFacts);
          return;
        case 'gateway-name':
          duties.gatewayName(facts as GatewayNameFacts);
          return;
        case 'service':
          warn(`${facts.reason as string}; ${facts.gaveUp ? 'this machine gives the role back' : 'its service was started anew'}`);
          return;
        case 'insane-term':
          warn(facts.self ? 'this machine remembered an impossible election; it follows the others now' : `${(facts.name as string) || (facts.peer as string).slice(0, 8)} claims an impossible election; nobody follows it`);
          return;
        case 'slept':
          warn('this machine was asleep; others may have taken over its roles');
          return;
        case 'copy-failed':
          // other copies are tried again in silence, but a person waits for a pinned song
          if (facts.why === 'pin') warn(`the pinned song ${(facts.song as string).slice(0, 8)} could not be fetched (${facts.reason as string}); it is tried again when another machine comes`);
          return;
        case 'file-changed':
        case 'synced':
        case 'ready':
      }
    },
    ready(peer, hostName) {
      const before = early ?? [];
      early = undefined;
      const url = lanUrl(peer);
      print(`${colors.bold('spotify-peer')} ${version} on ${colors.bold(printable(peer.core.name))}`);
      for (const [heading, text] of planLines(peer.plan)) label(heading, text);
      if (peer.core.open) label('network', `${peer.networkName}, ${colors.yellow('open')}: everybody on this LAN can take part; to close it: ${program} network close`);
      else label('network', `${peer.networkName}, ${colors.green('closed')}; its code: ${program} network show`);
      const isOnLan = !peer.isLocalOnly && peer.addresses.length > 0;
      label('listen', `${colors.cyan(url)}${isOnLan ? ` or http://${hostName}:${peer.httpPort}` : ''}`);
      if (peer.addresses.length === 0) label('', 'this machine has no network now; the others are found when it has one');
      const where = peer.core.open ? (peer.networkName === 'home' ? '' : `--network ${peer.networkName}`) : '--network-key -';
      label('next', `on the next machine${isClone ? ', in its clone' : ''}: ${startLine(where)}`);
      if (terminal && isOnLan) print(`\n${terminal[1].renderUnicodeCompact(url)}\n`);
      for (const line of before) print(line);
      isReady(peer);
    },
    apps: (peer, password) => label('apps', appLogin(peer.core, password)),
    stopping: () => print('  saying goodbye'),
  };

  async function alone(peer: Peer, finding: Finding | null): Promise<void> {
    if (finding) {
      warn(finding.cause);
      for (const line of finding.advice.split('\n')) print(`    ${printable(line)}`);
      return;
    }
    if (met || peer.addresses.length === 0) return;
    const advice = await firewallAdvice({ tcp: [peer.port, peer.httpPort], udp: [peer.groupPort, peer.port, MDNS_PORT] });
    print('  nobody else was found yet: start another machine on this LAN');
    if (advice) print(`  if one runs already, let it through the firewall of both:\n    ${advice.line}`);
    else print(`  if one runs already, this tells why it is not found: ${program} doctor`);
  }
}

function progressBar({ filesDone, filesTotal, filesPerSecond, secondsLeft }: ScanProgress): string {
  const filled = filesTotal === 0 ? 0 : Math.floor((filesDone / filesTotal) * BAR_CHARACTERS);
  const left = secondsLeft === null ? '' : `, ${formatDuration(secondsLeft * 1_000)} left`;
  return `scanning [${'#'.repeat(filled)}${'-'.repeat(BAR_CHARACTERS - filled)}] ${filesDone.toLocaleString('en')} of ${plural(filesTotal, 'file')}, ${Math.round(filesPerSecond)}/s${left}`;
}

function describeScan({ songs, problems }: { readonly songs: number; readonly problems: number }): string {
  return `${plural(songs, 'song')} shared${problems > 0 ? `; ${plural(problems, 'file')} could not be (${program} status --files)` : ''}`;
}
