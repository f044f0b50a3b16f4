// Writes the file of `doctor --report`. People publish it, so each field is picked here: numbers, flags and our own
// codes. Free text stays out, including that of findings, because it contains names, addresses and paths.
import { lstat, writeFile } from 'node:fs/promises';
import { release } from 'node:os';
import { kindOfInterface } from '../../discovery/interface-kind.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import type { Examination } from '../../peer/doctor/examine.ts';
import { isInside } from '../../peer/doctor/this-computer.ts';
import type { Client } from '../client.ts';
import { version } from '../program.ts';
import { mayWrite } from './file.ts';

export interface ReportSources extends Examination {
  readonly interfaces: readonly Interface[];
  /** The peer is running, but doesn't respond. */
  readonly isBusy?: boolean;
  readonly client: Client | undefined;
  readonly status: StatusJson | undefined;
}

/** The suffix of a custom build or kernel may name its owner. */
const versionIn = (text?: string | null): string | null => /^\d+\.[\d./]{0,16}\d/.exec(text ?? '')?.[0] ?? null;

/** Chooses the file before the examination, which can take minutes.
 *  @throws PeerError BAD_USAGE, EXISTS */
export async function reportPath(given: string | true): Promise<string> {
  if (given === '') throw new PeerError('BAD_USAGE', 'the file name is empty; check that any variable you used is set');
  const name = `spotify-peer-report-${new Date().toISOString().slice(0, 19).replace(/\D/g, '-')}.json`;
  const path = given === true ? name : given;
  if ((await lstat(path).catch(() => undefined))?.isDirectory() === false)
    throw new PeerError('EXISTS', `${path} already exists; delete it or choose another name`);
  await mayWrite(path, async () => name);
  return path;
}

const peerOf = ({ peer, network, election, catalog, replication, disk, database }: StatusJson): object => ({
  version: versionIn(peer.version) ?? 'before 0.4.0',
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

async function reportOf(sources: ReportSources): Promise<object> {
  const { findings, interfaces, client, status } = sources;
  const ask = async (read: (peer: Client) => Promise<object>): Promise<object> => {
    if (!client) return { unavailable: sources.isBusy ? 'not responding' : 'not running' };
    return read(client).catch((error: unknown) => ({
      unavailable: codeOf(error) === 'NOT_FOUND' ? 'older version' : (codeOf(error) ?? 'failed'),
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
      const { ffmpeg, mpv } = await peer.api('GET /api/computer');
      return { ffmpeg: ffmpeg.installed, mpv: mpv.installed };
    }),
    access: await ask(async (peer) => {
      const { sends, folders } = await peer.api('POST /api/diagnostics/access');
      return { sends: sends.map(({ error }) => error ?? 'ok'), folders: folders.map(({ error }) => error ?? 'ok') };
    }),
    // peer/speakers/speaker-log.ts picks these fields.
    speakers: await ask((peer) => peer.api('GET /api/diagnostics/speakers')),
  };
}

/** @throws PeerError BAD_FILE */
export async function writeReport(path: string, sources: ReportSources): Promise<void> {
  const text = `${JSON.stringify(await reportOf(sources), null, 2)}\n`;
  await writeFile(path, text, { flag: 'wx' }).catch((cause: unknown) => {
    throw new PeerError('BAD_FILE', `cannot write ${path}: ${messageOf(cause)}`, { cause });
  });
}
