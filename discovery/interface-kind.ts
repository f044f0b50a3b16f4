// Tells LAN interfaces from VPNs and virtual adapters, by the names that their software gives them.
import type { Interface } from './interfaces.ts';

/** Interfaces by their names: a home's network, a private network over the internet, or one inside this computer. */
export type InterfaceKind = 'lan' | 'vpn' | 'inside';

const VPN = /^(tun|tap|wg|utun|ppp|ipsec|gpd|tailscale|zt|nordlynx|proton|mullvad|wireguard|openvpn)/i;
const INSIDE =
  /^(docker|br-[\da-f]{4}|veth|virbr|vmnet|vboxnet|bridge1\d\d|lxc|podman|cni|virtualbox|vmware|vethernet \((wsl|default|nat|internal))/i;

export const kindOfInterface = ({ name }: Pick<Interface, 'name'>): InterfaceKind =>
  VPN.test(name) ? 'vpn' : INSIDE.test(name) ? 'inside' : 'lan';
