// Examines the network: names the cause when machines do not find each other, and what to do. Works with or without a
// peer running on this machine, and writes nothing but the report that is asked for.
import type { Interface } from '../../discovery/interfaces.ts';
import { LanWatcher } from '../../discovery/lan-watcher.ts';
import { tunnelNames } from '../../discovery/tunnels.ts';
import type { LanJson } from '../../lib/api/network.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import { DEFAULT_NETWORK_NAME, openNetwork } from '../../lib/crypto/network-key.ts';
import { codeOf, messageOf } from '../../lib/errors.ts';
import { type PeerId, randomId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { type Examination, examine, membersIn } from '../../peer/doctor/examine.ts';
import { EXIT_CODES } from '../../peer/doctor/finding-ids.ts';
import { PEER_PORT_DEFAULT } from '../../peer/transport/ports.ts';
import { isLaptop } from '../../lib/system/battery.ts';
import { type StoredLan, TrustedLans } from '../../peer/transport/trusted-lans.ts';
import { Client } from '../client.ts';
import { folderToExamine } from '../demo/find.ts';
import type { DataOptions } from '../options/data-folder.ts';
import { listeningOf, type ListenOptions, existingSettings } from '../options/network.ts';
import { partsText } from '../output/advice.ts';
import { elsewhereLines } from '../output/copies.ts';
import { reportPath, writeReport } from '../output/doctor-report.ts';
import { alsoHereLines, findingLines, healthLines, meshTable } from '../output/doctor.ts';
import { recognitionNotices } from '../output/exposure.ts';
import { privateNetworkHint } from '../output/locations.ts';
import { lookOf } from '../output/table.ts';
import { plural, printable } from '../output/text.ts';
import { version } from '../program.ts';
import { rememberedMachines } from './remembered-machines.ts';

export interface DoctorOptions extends DataOptions, ListenOptions {
  readonly json?: boolean;
  readonly long?: boolean;
  readonly report?: string | true;
}

/** The peer that runs on this computer. Every field is undefined if there is none. */
interface LocalPeer {
  readonly client: Client | undefined;
  readonly status: StatusJson | undefined;
  /** A sentence for the user, if the peer is running but didn't answer in time. */
  readonly busyNotice: string | undefined;
}

export async function doctor({ json, long, report, ...options }: DoctorOptions): Promise<void> {
  const reportFile = report === undefined ? undefined : await reportPath(report);
  const folder = await folderToExamine(options);
  const { group, names, interfaces } = await listeningOf(folder, options);
  const settings = await existingSettings(folder);
  const network = settings?.network ?? openNetwork(DEFAULT_NETWORK_NAME);
  const self = settings?.identity.peer ?? randomId<PeerId>();

  showProgress('Checking the network...');
  const localPeer = await contactLocalPeer(folder, { isForReport: reportFile !== undefined });
  const { client, status, busyNotice } = localPeer;

  // Only an open house depends on whether the LAN is trusted.
  const usesTrust = network.open && interfaces.some(({ loopback }) => !loopback);
  const lans = usesTrust ? await currentLans(settings?.lans, names) : [];
  const { findings, mesh, alsoHere } = await examine({
    network,
    self,
    group,
    interfaces: interfaces.filter(({ loopback }) => !loopback),
    untrusted: lans.some(({ trusted }) => trusted) ? [] : lans,
    ...(status ? membersIn(status) : { known: await rememberedMachines(folder, { network, self }) }),
    ports: [settings?.port ?? PEER_PORT_DEFAULT],
    ...(long && { long: showTimeLeft }),
  }).finally(() => showProgress(''));
  await recheckStaleWarning(localPeer, findings);

  if (reportFile) {
    const running = client && reportRequests(client);
    const isBusy = busyNotice !== undefined;
    await writeReport(reportFile, { findings, mesh, interfaces, version, running, status, isBusy });
  }

  const [first] = findings;
  if (first) process.exitCode = EXIT_CODES[first.id];

  const hints = [
    busyNotice ? [busyNotice] : [],
    alsoHereLines(alsoHere),
    ...lans.flatMap(recognitionNotices),
    privateNetworkHint({ open: network.open, tunnels: tunnelNames() }),
    status?.copies ? elsewhereLines(status.copies) : [],
  ].filter((hint) => hint.length > 0);
  // The report above is for other people, so only what is printed names this computer's folders.
  const advised = findings.map(({ parts, ...finding }) => ({
    ...finding,
    ...(parts && { advice: partsText(parts.advice) }),
  }));
  if (json) {
    const output = { findings: advised, mesh, hints: hints.map((hint) => hint.join(' ')), report: reportFile };
    process.stdout.write(`${JSON.stringify(output)}\n`);
    return;
  }

  const lines = examinationLines(network.name, interfaces, { findings: advised, mesh });
  for (const hint of hints) lines.push('', ...hint);
  if (reportFile) lines.push('', ...savedReportLines(reportFile, localPeer));
  process.stdout.write(`${lines.join('\n')}\n`);
}

/** Replaces the progress line of a terminal. An empty text clears it. */
function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text}`);
}

function showTimeLeft(leftMs: Millis): void {
  showProgress(`Checking whether multicast keeps arriving (${plural(Math.ceil(leftMs / 60_000), 'minute')} left)...`);
}

async function contactLocalPeer(folder: string, { isForReport }: { isForReport: boolean }): Promise<LocalPeer> {
  let busyNotice: string | undefined;
  const client = await Client.local(folder).catch((error: unknown) => {
    if (codeOf(error) === 'TIMED_OUT') busyNotice = `spotify-peer is ${messageOf(error)}.`;
    if (codeOf(error) === 'UNSUPPORTED') busyNotice = `Warning: ${messageOf(error)}.`;
    return undefined;
  });

  const status = await client?.status().catch((error: unknown) => {
    // A peer that fails is worth a bug report, so its failure must not prevent one.
    if (!isForReport) throw error;
    return undefined;
  });
  return { client, status, busyNotice };
}

/** Asks the peer to check again if it warns of a problem that this examination didn't find. The peer has to check for
 *  itself before it drops a warning, because a service may lack this terminal's permissions. */
async function recheckStaleWarning({ client, status }: LocalPeer, findings: Examination['findings']): Promise<void> {
  const warning = status?.network.finding;
  if (!warning || findings.some(({ id }) => id === warning.id)) return;

  showProgress('Checking again from the running spotify-peer...');
  // The findings must be shown even if this fails.
  await client?.api('POST /api/diagnostics/network').catch(() => undefined);
  showProgress('');
}

/** The requests with which a report collects its details from the running peer. */
const reportRequests = (client: Client) => ({
  status: () => client.status(),
  computer: () => client.api('GET /api/computer'),
  access: () => client.api('POST /api/diagnostics/access'),
  speakers: () => client.api('GET /api/diagnostics/speakers'),
});

function examinationLines(house: string, interfaces: readonly Interface[], { findings, mesh }: Examination): string[] {
  const look = lookOf(process.stdout);
  const where = interfaces.map(({ name, address }) => `${name} (${address})`).join(', ');
  const verdict = findings.length > 0 ? findingLines(findings, look) : healthLines(mesh, look);
  return [`House ${house}${where && ` on ${where}`}`, '', ...meshTable(mesh, look), ...verdict];
}

function savedReportLines(reportFile: string, { client, busyNotice }: LocalPeer): string[] {
  const lines = [`Saved ${printable(reportFile)}. Look it over, then attach it to your bug report.`];
  if (!client && !busyNotice) lines.push("It says nothing about speakers, because spotify-peer isn't running.");
  return lines;
}

/** Lists the LANs that this computer is on, without VPNs, and whether each is trusted. Nothing is saved. */
async function currentLans(
  stored: readonly StoredLan[] | undefined,
  interfaces: readonly string[],
): Promise<readonly LanJson[]> {
  const discard = async (): Promise<void> => undefined;
  const store = { lans: stored, saveLans: discard, recordLans: discard };
  const lans = new TrustedLans({
    watcher: new LanWatcher(interfaces),
    store,
    interfaces,
    advertised: [],
    joined: [],
    isOpen: () => true,
    isLaptop,
  });
  await lans.start();
  await lans.stop();
  return lans.all.filter(({ vpn }) => !vpn);
}
