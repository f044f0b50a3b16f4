import { renderUnicodeCompact } from 'uqr';
import type { NetworkJson } from '../../lib/api/network.ts';
import { passphraseWarning } from '../../lib/crypto/network-key.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { COPIES_MAX } from '../../lib/limits.ts';
import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { profileOf } from '../options/profile.ts';
import { plural, printable } from '../output/text.ts';
import { madeText } from '../output/user-data-counts.ts';
import { tellWritten } from '../output/user-data.ts';
import { program, startLine } from '../program.ts';
import { makeFirstOwner } from './user.ts';

const MEET_MS = 4_000;
const POLL_MS = 100;

export interface NetworkOptions extends DataOptions {
  readonly json?: boolean;
}

export const show = (options: NetworkOptions): Promise<void> => print(options, (client) => client.api('GET /api/network'));

/** Machines that are here stay in the network as it was until they join the closed one. */
export async function close({ newKey = false, passphrase, ...options }: NetworkOptions & { readonly newKey?: boolean; readonly passphrase?: readonly string[] }): Promise<void> {
  if (passphrase) warnAboutPassphrase(passphrase.join(' '));
  let others: readonly string[] = [];
  const ask = async (client: Client): Promise<NetworkJson> => {
    others = await machinesHere(client);
    return client.api('POST /api/network/close', { body: { newKey, passphrase: passphrase?.join(' ') } });
  };
  await print(options, ask, (network) => `${others.length > 0 ? `not in it until they join: ${others.join(', ')}\n` : ''}${cameLine(network)}`);
  if (!options.json) await makeFirstOwner({ ...options, profile: profileOf(options) });
}

/** Machines that are here stay in the closed network until they open it too. */
export async function open(options: NetworkOptions): Promise<void> {
  let others: readonly string[] = [];
  const ask = async (client: Client): Promise<NetworkJson> => {
    if (!(await client.api('GET /api/network')).open) others = await machinesHere(client);
    return client.api('POST /api/network/open');
  };
  const outside = (): string => (others.length > 0 ? `still in the closed network: ${others.join(', ')}; on each, type: ${program} network open\n` : '');
  await print(options, ask, (network) => outside() + cameLine(network) + stayedLine(network));
}

export const back = (options: NetworkOptions): Promise<void> => print(options, (client) => client.api('POST /api/network/back'), (network) => cameLine(network) + stayedLine(network));

/** `copies N`: on how many machines each song is to be. */
export async function set(what: string, value: string, { json, ...options }: NetworkOptions): Promise<void> {
  if (what !== 'copies') throw new PeerError('BAD_USAGE', `a network has no setting '${what}', only copies`);
  const copies = /^\d$/.test(value) ? Number(value) : 0;
  if (copies < 1 || copies > COPIES_MAX) throw new PeerError('BAD_USAGE', `copies is a whole number from 1 to ${COPIES_MAX}, and not '${value}'`);
  const client = await Client.local(dataFolder(options));
  const set = await client.api('POST /api/network/set', { body: { copies } });
  const text = copies === 1 ? 'no copies are made from now on; those that there are stay until their room is needed' : `each song is to be on ${copies} machines`;
  tellWritten({ ...(json && { json }) }, set, text);
}

/** Words may come as one argument or as many. */
export async function join(code: readonly string[], { json, bring = false, ...options }: NetworkOptions & { readonly bring?: boolean }): Promise<void> {
  const asked = code.join(' ').trim();
  if (!asked && !bring) throw new PeerError('BAD_USAGE', `a code is missing: ${program} network join CODE`);
  warnAboutPassphrase(asked);
  const client = await Client.local(dataFolder(options));
  const network = await client.api('POST /api/network/join', {
    body: { code: asked || undefined, bring: bring || undefined },
  });
  if (json) {
    process.stdout.write(`${JSON.stringify(network)}\n`);
    return;
  }
  if (network.united) {
    process.stdout.write('the two networks are now one: all machines share everything\n');
    return;
  }
  if (!asked) {
    process.stdout.write(cameLine(network) || 'there was nothing to bring\n');
    return;
  }
  process.stdout.write(`in network ${network.name} now, ${network.open ? 'open' : 'closed'}\n`);
  const met = await meet(client);
  process.stdout.write(
    met.length > 0
      ? `here with ${met.join(', ')}\n`
      : `nobody with this key was heard yet: are the others running? A passphrase has to be the very same; to go back: ${program} network back\n`,
  );
  // which network this is tells what of this machine belongs to it
  const after = await client.api('GET /api/network');
  process.stdout.write(after.came ? cameLine(after) : stayedLine(network));
}

function warnAboutPassphrase(text: string): void {
  const warning = passphraseWarning(text);
  if (warning !== undefined) process.stderr.write(`warning: ${warning}\n`);
}

const cameLine = ({ came }: NetworkJson): string => (came ? `${madeText(came)} came along\n` : '');

const stayedLine = ({ stayed, open: isOpen }: NetworkJson): string => {
  if (!stayed) return '';
  const who = isOpen ? 'everybody on this LAN' : 'all machines here';
  return `${madeText(stayed)} stay in the network before, where '${program} network back' leads; to show them to ${who} for good: ${program} network join --bring\n`;
};

const machinesHere = async (client: Client): Promise<string[]> =>
  (await client.status()).members.filter(({ state }) => state === 'alive').map(({ name, id }) => printable(name || shortId(id)));

/** @returns the names of those who are there, as soon as anybody is and has told which network this is, or nobody after a while */
async function meet(client: Client): Promise<string[]> {
  for (const end = performance.now() + MEET_MS; ; ) {
    const { network } = await client.status();
    const here = await machinesHere(client);
    if ((here.length > 0 && network.id !== '') || performance.now() > end) return here;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/** @param more what this command says beside what the network is */
async function print({ json, ...options }: NetworkOptions, ask: (client: Client) => Promise<NetworkJson>, more: (network: NetworkJson) => string = () => ''): Promise<void> {
  const network = await ask(await Client.local(dataFolder(options)));
  process.stdout.write(json ? `${JSON.stringify(network)}\n` : describe(network) + more(network));
}

function describe(network: NetworkJson): string {
  const apart = network.apart.map(
    ({ id, peer, name }) =>
      `\nanother network of this name is here (${id.slice(0, 8)}, with ${printable(name || shortId(peer))}); both hold playlists or stars of their own\nto make them one, with everything of both: ${program} network join ${id.slice(0, 8)}\n`,
  );
  const { copies } = network;
  const copiesLine = copies === undefined ? '' : `each song is to be on ${plural(copies, 'machine')}; change it with: ${program} network set copies N\n`;
  return describeCode(network) + copiesLine + apart.join('');
}

function describeCode({ name, open, code }: NetworkJson): string {
  if (open || code === null) return `network ${name} is open: everybody on this LAN can take part\nclose it with: ${program} network close\n`;
  const lines = [
    `network ${name} is closed; whoever has this code is in, and may do everything:`,
    '',
    `  ${code}`,
    '',
    'to start another machine with it, type this there, and then the code:',
    `  ${startLine('--network-key -')}`,
    'where spotify-peer runs already:',
    `  ${program} network join ${code}`,
  ];
  return `${[...lines, ...(process.stdout.isTTY ? ['', renderUnicodeCompact(code)] : [])].join('\n')}\n`;
}
