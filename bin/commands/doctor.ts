// Examines the network: names the cause when machines do not find each other, and what to do. Works with or without a
// peer running on this machine, and writes nothing but the report that is asked for.
import { LanWatcher } from '../../discovery/lan-watcher.ts';
import { tunnelNames } from '../../discovery/tunnels.ts';
import type { LanJson } from '../../lib/api/network.ts';
import { DEFAULT_NETWORK_NAME, openNetwork } from '../../lib/crypto/network-key.ts';
import { codeOf, messageOf } from '../../lib/errors.ts';
import { type PeerId, randomId } from '../../lib/ids.ts';
import { examine, membersIn } from '../../peer/doctor/examine.ts';
import { EXIT_CODES } from '../../peer/doctor/finding-ids.ts';
import { PEER_PORT_DEFAULT } from '../../peer/transport/ports.ts';
import { type StoredLan, TrustedLans } from '../../peer/transport/trusted-lans.ts';
import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { listeningOf, type ListenOptions, existingSettings } from '../options/network.ts';
import { elsewhereLines } from '../output/copies.ts';
import { reportPath, writeReport } from '../output/doctor-report.ts';
import { findingLines, healthLines, meshTable } from '../output/doctor.ts';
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

export async function doctor({ json, long, report, ...options }: DoctorOptions): Promise<void> {
  const reportFile = report === undefined ? undefined : await reportPath(report);
  const folder = dataFolder(options);
  const { group, names, interfaces } = await listeningOf(folder, options);
  const settings = await existingSettings(folder);
  const network = settings?.network ?? openNetwork(DEFAULT_NETWORK_NAME);
  const self = settings?.identity.peer ?? randomId<PeerId>();

  const say = (text: string): void => void (process.stderr.isTTY && process.stderr.write(`\r\x1b[K${text}`));
  say('Checking the network...');

  let busy: string | undefined;
  const client = await Client.local(folder).catch((error: unknown) => {
    if (codeOf(error) === 'TIMED_OUT') busy = `spotify-peer is ${messageOf(error)}.`;
    return undefined;
  });
  const status = await client?.status().catch((error: unknown) => {
    // A peer that fails is worth reporting.
    if (reportFile === undefined) throw error;
    return undefined;
  });

  const usesTrust = network.open && interfaces.some(({ loopback }) => !loopback);
  const lans = usesTrust ? await currentLans(settings?.lans, names) : [];
  const { findings, mesh } = await examine({
    network,
    self,
    group,
    interfaces: interfaces.filter(({ loopback }) => !loopback),
    untrusted: lans.some(({ trusted }) => trusted) ? [] : lans,
    ...(status ? membersIn(status) : { known: await rememberedMachines(folder, { network, self }) }),
    ports: [settings?.port ?? PEER_PORT_DEFAULT],
    ...(long && {
      long: (leftMs) =>
        say(`Checking whether multicast keeps arriving (${plural(Math.ceil(leftMs / 60_000), 'minute')} left)...`),
    }),
  }).finally(() => say(''));

  // The peer has to check for itself before it drops a warning, because a service may lack this terminal's permissions.
  const warning = status?.network.finding;
  if (warning && !findings.some(({ id }) => id === warning.id)) {
    say('Checking again from the running spotify-peer...');
    // An older release lacks this route, which must not cost the findings above.
    await client?.api('POST /api/diagnostics/network').catch(() => undefined);
    say('');
  }

  const running = client && {
    status: () => client.status(),
    computer: () => client.api('GET /api/computer'),
    access: () => client.api('POST /api/diagnostics/access'),
    speakers: () => client.api('GET /api/diagnostics/speakers'),
  };
  if (reportFile)
    await writeReport(reportFile, { findings, mesh, interfaces, version, running, status, isBusy: busy !== undefined });

  const [first] = findings;
  if (first) process.exitCode = EXIT_CODES[first.id];

  const hints = [
    busy ? [busy] : [],
    ...lans.flatMap(recognitionNotices),
    privateNetworkHint({ open: network.open, tunnels: tunnelNames() }),
    status?.copies ? elsewhereLines(status.copies) : [],
  ].filter((hint) => hint.length > 0);
  if (json) {
    const output = { findings, mesh, hints: hints.map((hint) => hint.join(' ')), report: reportFile };
    process.stdout.write(`${JSON.stringify(output)}\n`);
    return;
  }

  const look = lookOf(process.stdout);
  const where = interfaces.map(({ name, address }) => `${name} (${address})`).join(', ');
  const verdict = first ? findingLines(findings, look) : healthLines(mesh, look);
  const lines = [`House ${network.name}${where && ` on ${where}`}`, '', ...meshTable(mesh, look), ...verdict];
  for (const hint of hints) lines.push('', ...hint);
  if (reportFile) lines.push('', `Saved ${printable(reportFile)}. Look it over, then attach it to your bug report.`);
  if (reportFile && !client && !busy) lines.push("It says nothing about speakers, because spotify-peer isn't running.");
  process.stdout.write(`${lines.join('\n')}\n`);
}

/** The current LANs, without VPNs. Nothing is saved. */
async function currentLans(
  stored: readonly StoredLan[] | undefined,
  interfaces: readonly string[],
): Promise<readonly LanJson[]> {
  const discard = async (): Promise<void> => undefined;
  const store = { lans: stored, saveLans: discard, recordLans: discard };
  const lans = new TrustedLans({ watcher: new LanWatcher(interfaces), store, interfaces, advertised: [] });
  await lans.start();
  await lans.stop();
  return lans.all.filter(({ vpn }) => !vpn);
}
