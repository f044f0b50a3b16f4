// Runs a peer until it is told to stop.
import { setTimeout as pause } from 'node:timers/promises';
import { setCommand } from '../../lib/system/command.ts';
import { startLauncher } from '../../lib/launcher/spawn.ts';
import type { Log } from '../../lib/log.ts';
import { findMpv } from '../../lib/programs.ts';
import { keepHeapSmall, limitHeapGrowth, withDefaultHeap } from '../../lib/system/heap-size.ts';
import { inhibitSleep } from '../../lib/system/stay-awake.ts';
import type { PeerOptions } from '../../peer/core/options.ts';
import { Peer } from '../../peer/peer.ts';
import { isLaptop } from '../../lib/system/battery.ts';
import { allGates } from '../../storage/gate/gates.ts';
import { onShareFound } from '../../storage/gate/presence.ts';
import { confirmHomeFolder } from '../confirm-home.ts';
import { connectToDemo } from '../demo/channel.ts';
import { endProcess, stopBackgroundCompilers } from '../end-process.ts';
import { missingInterfaces } from '../options/missing-interfaces.ts';
import { parseStart, type StartOptions } from '../options/start.ts';
import { stillLeavingText } from '../output/leaving.ts';
import { homepage, inFolder, plainProgram, program, useIncludedTools, version } from '../program.ts';
import { startAtLogin } from '../service/start-at-login.ts';
import { onAppPassword } from '../start/app-login.ts';
import { isInAppMenu } from '../start/app-menu.ts';
import { type Console, jsonConsole, peopleConsole } from '../start/console.ts';
import { onExposure } from '../start/exposure.ts';
import { HomeAnswers } from '../start/home-answers.ts';
import { musicFolder } from '../start/music-folder.ts';
import { onStopSignal } from '../stop-signals.ts';

// This command's own bundle has a second copy of these modules, which bundled-start.ts has to set.
export { shareKnownCommands } from '../output/wrap.ts';
export { setAdvisedDataFolder } from '../program.ts';

/** How long a polite end may take before the process ends anyway. */
const STOP_MS = 6_000;
/** How often a stopping peer gives up on stalled disks, so that it gets to close its database and ports. */
const GIVE_UP_MS = 1_500;
/** By this time a peer has usually met the others and answered its first requests. */
const WARM_UP_MS = 3_000;

/** @param saveCode is called once, when the code that a start needs has been compiled */
export async function start(folders: readonly string[], options: StartOptions, saveCode?: () => void): Promise<void> {
  // Anyone on the network can read these hints, and a full path often contains the user's name.
  setCommand(inFolder ?? plainProgram, { full: plainProgram, withData: program });
  useIncludedTools();
  const parsed = await parseStart(folders, options);
  // An explicit --speaker without mpv fails before anything is started or remembered.
  if (options.speaker) await findMpv();
  const console: Console = options.json ? jsonConsole() : await peopleConsole();
  let onScanned = (): void => undefined;
  const scanned = new Promise<void>((resolve) => (onScanned = resolve));
  const log: Log = (event, facts) => {
    if (event === 'scanned') onScanned();
    console.log(event, facts);
  };
  const missing = missingInterfaces(options.interface ?? []);
  if (missing) log('trouble', { what: missing });
  let onStopRequest = (): void => undefined;
  const stopRequested = new Promise<void>((resolve) => (onStopRequest = resolve));
  onShareFound(startLauncher);
  await confirmHomeFolder(folders, { data: parsed.data, yes: options.yes });
  const demo = connectToDemo();
  let onRestartRequest = (): void => undefined;
  const peerOptions: PeerOptions = {
    ...parsed,
    defaultFolder: musicFolder,
    isInAppMenu: isInAppMenu(parsed.data),
    isLaptop,
    runsOutputs: true,
    inhibitSleep,
    demo,
    startAtLogin: demo || process.env.SPOTIFY_PEER_CONTAINER ? undefined : startAtLogin(parsed.data, options),
    onStopRequest,
    version,
    onRestartRequest: () => onRestartRequest(),
    internet: { homepage },
    log,
  };
  let peer = await Peer.start(peerOptions);
  limitHeapGrowth();
  onStopSignal(onStopRequest);
  console.ready(peer);
  for (const what of peer.plan.warnings) log('trouble', { what });
  if ((await peer.core.session()).ownRegisters.leaving) log('trouble', { what: stillLeavingText() });
  void Promise.race([pause(WARM_UP_MS), stopRequested])
    .then(() => saveCode && withDefaultHeap(saveCode))
    .finally(stopBackgroundCompilers)
    .then(() => scanned)
    .then(keepHeapSmall, keepHeapSmall);

  const answers = options.json ? undefined : new HomeAnswers(() => peer.core.lans, log);
  for (;;) {
    onAppPassword(peer.core, console.apps.bind(console, peer));
    onExposure(peer.core, (exposure) => {
      console.exposure(exposure);
      void answers?.update(() => console.invite('Or type y or n here, and press Enter.'));
    });
    const restartRequested = new Promise<true>((resolve) => (onRestartRequest = () => resolve(true)));
    if (!(await Promise.race([stopRequested, restartRequested]))) break;
    log('trouble', { what: 'restarting to recover the database' });
    // The web app has to find the peer again, and the house may have changed since the command was typed.
    const http = { host: peer.httpHost, port: peer.httpPort };
    await peer.stop().catch(() => undefined);
    peer = await Peer.start({ ...peerOptions, http, reset: [], network: undefined, networkKey: undefined });
  }
  console.stopping();
  setInterval(() => {
    for (const gate of allGates()) if (gate.presence === 'slow') gate.giveUp();
  }, GIVE_UP_MS);
  const stopped = peer
    .stop()
    .catch((error: unknown) => log('trouble', { what: 'could not stop cleanly', why: String(error) }));
  await Promise.race([stopped, pause(STOP_MS)]);
  await endProcess(0);
}
