// `house trust` and `house untrust`, which set whether devices on this computer's current LAN may use an open house.
import type { LanJson, NetworkJson } from '../../lib/api/network.ts';
import { Client } from '../client.ts';
import { confirm } from '../confirm.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { runHere } from '../output/advice.ts';
import { lanText, recognitionNotices } from '../output/exposure.ts';

export interface TrustOptions extends DataOptions {
  readonly interface?: string;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** The LANs that the command applies to: those on the interface that --interface names, or else all but VPNs. */
const chosen = ({ lans = [] }: NetworkJson, { interface: name }: TrustOptions): readonly LanJson[] =>
  lans.filter((lan) => (name === undefined ? !lan.vpn : lan.interface === name));

const chosenLans = (network: NetworkJson, options: TrustOptions): string =>
  chosen(network, options).map(lanText).join(' and ');

function report(network: NetworkJson, { json }: TrustOptions, done: string, effect: string): void {
  const note = network.open ? effect : 'This has no effect while your house is private.';
  process.stdout.write(json ? `${JSON.stringify(network)}\n` : `${done}\n${note}\n`);
}

export async function trust(options: TrustOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  if (process.stdin.isTTY && !options.yes) {
    const lans = chosenLans(await client.api('GET /api/network'), options);
    if (lans)
      await confirm(
        `While your house is open, anyone on ${lans} can listen, edit and copy your library. Trust it?`,
        options,
      );
  }
  const network = await client.api('POST /api/network/trust', { body: { interface: options.interface } });
  const notices = chosen(network, options).flatMap(recognitionNotices).flat();
  const others =
    notices.length === 0
      ? 'Computers that already know this one will trust it too, unless you ran untrust on them.'
      : "If your other computers don't trust it yet, run the same command on them.";
  const effect = [`Devices on it can use your library. ${others}`, ...notices].join('\n');
  report(network, options, `Trusted ${chosenLans(network, options)}.`, effect);
}

export async function untrust(options: TrustOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const network = await client.api('POST /api/network/untrust', { body: { interface: options.interface } });
  const effect =
    "Devices on it can't use this computer any more. Run the same command on your other computers here.\n" +
    `Computers that have already joined stay in your house. To find a stranger's, ${runHere('status')}\n` +
    `To remove it, ${runHere('forget NAME')}`;
  report(network, options, `No longer trusting ${chosenLans(network, options)}.`, effect);
}
