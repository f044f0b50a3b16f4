// Builds the report of a network check. People publish it, so each field is picked here: numbers, flags and our own
// codes. Free text stays out, including that of findings, because it contains names, addresses and paths.
import { release } from 'node:os';
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import type { AccessJson, ComputerSettingsJson } from '../../lib/api/computer.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { codeOf } from '../../lib/errors.ts';
import type { Examination } from './examine.ts';
import { isInside } from './this-computer.ts';

interface RunningPeer {
  status(): Promise<StatusJson>;
  computer(): Promise<ComputerSettingsJson>;
  access(): Promise<AccessJson>;
  speakers(): Promise<object>;
}

export interface ReportSources extends Examination {
  readonly interfaces: readonly Interface[];
  /** The peer is running, but doesn't respond. */
  readonly isBusy?: boolean;
  readonly version: string;
  readonly running: RunningPeer | undefined;
  readonly status: StatusJson | undefined;
}

/** The suffix of a custom build or kernel may name its owner. */
const versionIn = (text?: string | null): string | null => /^\d+\.[\d./]{0,16}\d/.exec(text ?? '')?.[0] ?? null;

const peerOf = ({ peer, network, election, catalog, replication, disk, database }: StatusJson): object => ({
  version: versionIn(peer.version),
  uptimeMs: peer.uptimeMs,
  network: { open: network.open, mode: network.mode, protocol: network.version, tunnels: network.tunnels?.length },
  finding: network.finding?.id ?? null,
  election,
  library: { songs: catalog.songs, scanning: catalog.scanning, problems: catalog.problems },
  sync: { behind: replication.behind, failures: replication.failures?.length },
  disk,
  databaseDamaged: database?.damaged,
});

function computersOf({ mesh, status }: ReportSources): object[] {
  const { members = [], unreachable = [] } = status ?? {};
  return [...new Set([...mesh, ...members, ...unreachable].map(({ id }) => id))].map((id) => {
    const member = members.find((one) => one.id === id);
    const row = mesh.find((one) => one.id === id);
    return {
      version: versionIn(member?.version),
      state: member?.state,
      inSync: member?.inSync,
      unreachable: unreachable.find((one) => one.id === id)?.cause,
      distant: row?.distant,
      answers: row?.answers,
      roundTripMs: row?.roundTripMs,
      jitterMs: row?.jitterMs,
      lossPercent: row?.lossPercent,
      multicastLossPercent: row?.multicastLossPercent,
      bytesMax: row?.bytesMax,
    };
  });
}

export async function reportOf(sources: ReportSources): Promise<object> {
  const { findings, interfaces, version, running, status } = sources;
  const ask = async (read: (peer: RunningPeer) => Promise<object>): Promise<object> => {
    if (!running) return { unavailable: sources.isBusy ? 'not responding' : 'not running' };
    return read(running).catch((error: unknown) => ({
      unavailable: codeOf(error) ?? 'failed',
    }));
  };
  return {
    version,
    node: process.versions.node,
    system: { platform: process.platform, release: versionIn(release()), arch: process.arch, inside: await isInside() },
    interfaces: interfaces.map((one) => (one.loopback ? 'loopback' : kindOfInterface(one))),
    findings: findings.map(({ id }) => id),
    computers: computersOf(sources),
    peer: await ask(async (peer) => peerOf(status ?? (await peer.status()))),
    programs: await ask(async (peer) => {
      const { ffmpeg, mpv } = await peer.computer();
      return { ffmpeg: ffmpeg.installed, mpv: mpv.installed };
    }),
    access: await ask(async (peer) => {
      const { sends, folders } = await peer.access();
      return { sends: sends.map(({ error }) => error ?? 'ok'), folders: folders.map(({ error }) => error ?? 'ok') };
    }),
    // peer/speakers/speaker-log.ts picks these fields.
    speakers: await ask((peer) => peer.speakers()),
  };
}
