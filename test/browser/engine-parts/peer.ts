// A whole peer, for tests that kill it. Arguments: its folder, its network, the port of its pages.
import { GROUP, homeIn, startPeer } from '../../fixtures/whole-peer.ts';

// A test that was killed itself leaves no peer behind.
process.stdin.resume().once('end', () => process.exit());

const [folder, network, port] = process.argv.slice(2) as [string, string, string];
const peer = await startPeer(await homeIn(folder), {
  network,
  group: { ...GROUP, port: 20_000 + (process.ppid % 20_000) },
  // Songs play only while a peer that has them is running.
  cacheBytes: 0,
  // Open to the house, or other machines would not know its pages.
  http: { port: Number(port) },
  ...JSON.parse(process.env['PEER_OPTIONS'] ?? '{}'),
});
console.log(peer.httpUrl);
