// The addresses that `start` prints for devices on a VPN.
import t from 'tap';
import { vpnUrls } from '../../../bin/output/locations.ts';

const TUNNELS = ['100.64.0.1', '10.8.0.1'];

t.test('only addresses at which the web app works are printed', async (t) => {
  const urls = (bound?: string, isOpen = false) => vpnUrls(TUNNELS, { isOpen, port: 7700, bound });
  t.same(urls(), ['http://100.64.0.1:7700', 'http://10.8.0.1:7700']);
  t.same(urls('0.0.0.0'), urls());
  t.same(urls('10.8.0.1'), ['http://10.8.0.1:7700']);
  t.same(urls('127.0.0.1'), []);
  t.same(urls(undefined, true), [], 'an open network refuses VPN connections');
});
