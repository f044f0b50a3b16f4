// The output of `start` while it runs: lines and a progress bar for a person, or NDJSON for a program.
import type { createLogUpdate } from 'log-update';
import { isLoopback } from '../../discovery/address.ts';
import { hostName } from '../../discovery/instance.ts';
import { ipv6OnlyLans } from '../../discovery/subnets.ts';
import { tunnelAddresses } from '../../discovery/tunnels.ts';
import type { Message } from '../../lib/advice.ts';
import type { OtherVersionJson } from '../../lib/api/status.ts';
import { formatDuration } from '../../lib/text/duration-text.ts';
import type { LogEvent } from '../../lib/log.ts';
import type { Finding } from '../../peer/doctor/findings.ts';
import { firewallAdvice } from '../../peer/doctor/firewall.ts';
import type { Peer } from '../../peer/peer.ts';
import type { ScanProgress } from '../../storage/scanner/scanner.ts';
import { commandFor, messageText, partsText, runHere } from '../output/advice.ts';
import { lossLines } from '../output/database.ts';
import type { Exposure } from '../../lib/problems/network.ts';
import { exposureNotices } from '../output/exposure.ts';
import { otherVersionText } from '../output/problems.ts';
import { transferText } from '../output/status.ts';
import { colorsFor } from '../output/table.ts';
import { hasRoomForQrCode } from '../output/qr-code.ts';
import { plural, printable } from '../output/text.ts';
import { userDataCountsText } from '../output/user-data-counts.ts';
import { keepWhole } from '../output/wrap.ts';
import { version } from '../program.ts';
import { appLogin, passwordForLogs } from './app-login.ts';
import { type Addresses, hasBrowser, headingLines, webAppLines } from './heading.ts';
import { type LocatedFacts, type MemberFacts, MemberLines, type MovedFacts } from './member-lines.ts';
import { musicOfOthers } from './music-of-others.ts';
import { describeScan, type ScanFacts } from './scan-line.ts';
import {
  type CoordinatorFacts,
  DutyLines,
  type GatewayNameFacts,
  type HandoverFacts,
  type RoleFacts,
} from './role-lines.ts';
import type { ShortfallJson } from '../../lib/api/copies.ts';
import { shortfallLines } from '../output/copy-obstacles.ts';
import { newlyLeftOutText } from '../output/left-out.ts';
import { type LostSongs, lostSongsLines } from '../output/lost-songs.ts';
import { massDeletionText } from '../output/recovery.ts';
import { VPN_ADVICE, vpnUrls } from '../output/locations.ts';

export interface Console {
  log(event: LogEvent, facts: Readonly<Record<string, unknown>>): void;
  ready(peer: Peer): void;
  /** Music apps take this password from now on. */
  apps(peer: Peer, password: string): void;
  /** Reports a change in the network's exposure, including any that it has at the start. */
  exposure(exposure: Exposure): void;
  /** Adds a line to the question that was reported last. */
  invite(line: string): void;
  stopping(): void;
}

/** Time between progress lines where there is no terminal. */
const SCAN_LINE_MS = 5_000;
const BAR_CHARACTERS = 24;
const REPEAT_AFTER_MS = 60_000;
const MDNS_PORT = 5_353;

/** Whether other devices on the current LAN can open the web app. */
const isShared = ({ isLocalOnly, core }: Peer): boolean => !isLocalOnly && !(core.open && core.lans.isAway);

function addressesOf(peer: Peer): Addresses {
  const { core, httpHost, httpPort: port, httpUrl: here } = peer;
  const [host] = isShared(peer) ? peer.addresses : [];
  // The name leads to all of this computer's addresses, so it is no use if the web app listens on only one.
  const isNamed = host !== undefined && isLoopback(new URL(here).hostname);
  return {
    here,
    named: isNamed ? `http://${hostName(core.id)}:${port}` : undefined,
    lan: host && `http://${host}:${port}`,
    vpn: vpnUrls(tunnelAddresses(), { isOpen: core.open, port, bound: httpHost }),
  };
}

export function jsonConsole(): Console {
  const print = (facts: object): void => void process.stdout.write(`${JSON.stringify(facts)}\n`);
  return {
    log: (event, facts) => print({ event, ...facts }),
    ready: (peer) => print({ event: 'ready', peer: peer.core.id, name: peer.core.name, port: peer.port, http: peer.httpUrl, login: peer.loginLink(), folders: peer.plan.folders, reused: peer.plan.reused, dropped: peer.plan.dropped }),
    apps: (peer, password) => print({ event: 'apps', appPassword: passwordForLogs(peer.core, password) }),
    exposure: (exposure) => print({ event: 'exposure', ...exposure }),
    invite: () => undefined,
    stopping: () => print({ event: 'stopping' }),
  };
}

export async function peopleConsole(): Promise<Console> {
  const colors = colorsFor(process.stdout);
  // A log also gets the details that nobody has to act on, such as roles.
  const isLog = !process.stdout.isTTY;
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
    if (isLog) for (const line of lines.handOvers) print(`  ${line}`);
    if (isLog && lines.duties !== undefined) label('roles', lines.duties);
    if (!isLog && lines.election) label('election', lines.election);
    for (const line of lines.troubles) warn(line);
  });
  const members = new MemberLines(({ sign, text }) => print(`  ${sign === '+' ? colors.green(sign) : colors.dim(sign)} ${text}`));
  let lastExposure: Exposure = { open: false };
  let met = false;
  let self = { id: '', name: '' };
  let isReady: (peer: Peer) => void;
  const ready = new Promise<Peer>((resolve) => (isReady = resolve));
  let toldScanAt = Number.NEGATIVE_INFINITY;

  const showProgress = (line: string): void => {
    if (live) live(`  ${line}`);
    else if (performance.now() - toldScanAt > SCAN_LINE_MS) {
      toldScanAt = performance.now();
      print(`  ${line}`);
    }
  };
  const scan = (progress: ScanProgress): void => void (progress.scanning && showProgress(progressBar(progress)));

  return {
    log(event, facts) {
      switch (event) {
        case 'scan':
          return scan(facts as unknown as ScanProgress);
        case 'indexing':
          return facts.percent === null ? live?.clear() : showProgress(`indexing the library, ${facts.percent as number}%`);
        case 'scanned':
          live?.clear();
          if (facts.songs === 0) void ready.then((peer) => musicOfOthers(peer.core, { folders: peer.plan.folders, tell: (text) => label('music', text) }));
          else label('music', describeScan(facts as unknown as ScanFacts));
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
        case 'located':
          members.located(facts as unknown as LocatedFacts);
          return;
        case 'alone':
          void ready.then((peer) => alone(peer, facts.finding as Finding | null));
          return;
        case 'network':
          label('house', `switched to ${facts.name as string} (${facts.open ? 'open' : 'private'})`);
          return;
        case 'cloned':
          print(`  Another computer is using a copy of this data folder. ${facts.yields ? 'This' : 'That'} computer will get a new identity, and no data will be lost.`);
          return;
        case 'apart':
          print(`  Found another house with the same name (${(facts.network as string).slice(0, 8)}). The two aren't syncing because each has its own playlists or likes. To move this computer there, ${runHere(`house join ${(facts.network as string).slice(0, 8)} --alone`)}`);
          return;
        case 'adopted':
          print('  This computer joined the existing house.');
          return;
        case 'returned':
          print(`  Recovered ${plural(facts.operations as number, 'change')} from other computers that had gone missing from this data folder.`);
          return;
        case 'store-salvaged':
          print(`  ${colors.yellow('!')} ${plural(facts.commits as number, 'saved change')} lost on disk, ${plural(facts.kept as number, 'entry', 'entries')} kept; anything that other computers have will be restored`);
          return;
        case 'changes-lost':
          for (const [i, line] of lossLines(facts as Parameters<typeof lossLines>[0]).entries())
            print(`  ${i === 0 ? colors.yellow('!') : ' '} ${line}`);
          return;
        case 'came-along':
          print(`  Copied ${userDataCountsText(facts as unknown as Parameters<typeof userDataCountsText>[0])} from the previous house.`);
          return;
        case 'leap':
          print(`  The clock on ${(facts.origin as string).slice(0, 8)} is far ahead of the others. Its changes were kept.`);
          return;
        case 'version':
          print(`  ${colors.yellow('!')} ${otherVersionText(facts as unknown as OtherVersionJson, facts.own as number)}`);
          return;
        case 'liar':
          print(`  ${(facts.peer as string).slice(0, 8)} sent corrupt data, which was fetched from elsewhere instead.`);
          return;
        case 'damaged':
          warn(`the copy of a song (${(facts.payload as string).slice(0, 8)}) was corrupted on disk; fetching the damaged part again`);
          return;
        case 'mass-deletion':
          return warn(massDeletionText(facts as { songs: number; atMs: number }));
        case 'left-out':
          return warn(newlyLeftOutText(facts as { path: string; reason: string }));
        case 'lost-songs':
          for (const line of lostSongsLines({ ...(facts as Omit<LostSongs, 'canRestore'>), canRestore: true })) warn(line);
          return;
        case 'shortfall':
          for (const line of shortfallLines(facts as unknown as ShortfallJson, { peer: self, members: [] })) warn(line);
          return;
        case 'disk-recovered':
          print('  The disk is writable again, so changes are being saved.');
          return;
        case 'trouble':
          warn(([facts.what, facts.why].filter(Boolean) as Message[]).map(messageText).join(': '));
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
          warn(`${facts.reason as string}; ${facts.gaveUp ? 'this computer is giving up the role' : 'the service was restarted'}`);
          return;
        case 'insane-term':
          if (isLog) warn(facts.self ? 'this computer had saved an invalid election term and is now following the others' : `ignoring an invalid election term from ${(facts.name as string) || (facts.peer as string).slice(0, 8)}`);
          return;
        case 'slept':
          if (isLog) warn('this computer was asleep; others may have taken over its roles');
          return;
        case 'copy-failed':
          // other copies are tried again in silence, but a person waits for a pinned song
          if (facts.why === 'pin') warn(`couldn't copy song ${(facts.song as string).slice(0, 8)} (${facts.reason as string}); will retry when another computer comes online`);
          return;
        case 'syncing':
          label('sync', transferText(facts as unknown as Parameters<typeof transferText>[0]));
          return;
        case 'file-changed':
        case 'synced':
        case 'ready':
      }
    },
    ready(peer) {
      self = { id: peer.core.id, name: peer.core.name };
      const before = early ?? [];
      early = undefined;
      const addresses = addressesOf(peer);
      print(`${colors.bold('spotify-peer')} ${version} on ${colors.bold(printable(peer.core.name))}`);
      const heading = {
        plan: peer.plan,
        house: { name: peer.networkName, isOpen: peer.core.open, isClosed: peer.core.closer !== undefined },
        addresses,
        port: { number: peer.httpPort, defaultRefusal: peer.defaultPortRefusal },
        isFirstStart: peer.isFirstStart,
        hasBrowser: hasBrowser(process.env, process.platform),
        loginPath: isLog ? undefined : peer.loginLink().slice(peer.httpUrl.length),
      };
      for (const [name, text] of headingLines(heading)) label(name, text);
      if (ipv6OnlyLans().length > 0) warn('this network has only IPv6; other computers will be found once it has IPv4 too');
      else if (peer.addresses.length === 0) warn('no network connection; other computers will be found once this one is connected');
      for (const line of before) print(line);
      if (terminal && addresses.lan && hasRoomForQrCode(process.stdout)) {
        label('phone', 'to listen on your phone, scan this code:');
        print(`\n${terminal[1].renderUnicodeCompact(addresses.lan)}`);
      }
      // The link comes last, so that it stays on a small screen.
      if (!isLog) print('');
      for (const [name, text] of webAppLines(heading))
        label(name, text.replaceAll(/http:\S+/g, (url) => colors.cyan(url)));
      if (!isLog) print('');
      isReady(peer);
    },
    apps: (peer, password) => void (isLog && label('apps', appLogin(peer.core, password))),
    exposure(exposure) {
      const before = new Set(exposureNotices(lastExposure).map(String));
      for (const [first, ...rest] of exposureNotices(exposure).filter((notice) => !before.has(String(notice)))) {
        print(`  ${colors.yellow('!')} ${first}`);
        for (const line of rest) print(`    ${line}`);
      }
      const isHome = exposure.lans?.some(({ trusted, vpn }) => trusted && !vpn);
      if (lastExposure.away && isHome) label('network', 'on a trusted local network; other devices can connect');
      lastExposure = exposure;
    },
    invite: (line) => print(`    ${colors.bold(line)}`),
    stopping: () => print('  Shutting down...'),
  };

  async function alone(peer: Peer, finding: Finding | null): Promise<void> {
    if (finding) {
      warn(finding.cause);
      const advice = finding.parts ? partsText(finding.parts.advice) : finding.advice;
      for (const line of advice.split('\n')) print(`    ${printable(line)}`);
      return;
    }
    if (met || peer.addresses.length === 0) return;
    const advice = await firewallAdvice({ tcp: [peer.port, peer.httpPort], udp: [peer.groupPort, peer.port, MDNS_PORT] });
    print('  No other computers found yet. Start spotify-peer on another computer on the same network.');
    if (!peer.core.open) print(`  ${VPN_ADVICE}`);
    if (advice) print(`  If it is already running, allow it through the firewall on both computers:\n    ${keepWhole(advice.line)}`);
    else print(`  If it is already running, find out what's wrong with: ${commandFor('doctor')}`);
  }
}

function progressBar({ filesDone, filesTotal, filesPerSecond, secondsLeft }: ScanProgress): string {
  const filled = filesTotal === 0 ? 0 : Math.floor((filesDone / filesTotal) * BAR_CHARACTERS);
  const left = secondsLeft === null ? '' : `, ${formatDuration(secondsLeft * 1_000)} left`;
  return `scanning [${'#'.repeat(filled)}${'-'.repeat(BAR_CHARACTERS - filled)}] ${filesDone.toLocaleString('en')} of ${plural(filesTotal, 'file')}, ${Math.round(filesPerSecond)}/s${left}`;
}
