// Tells LAN interfaces from VPNs and virtual adapters, by the names that their software gives them.

/** Interfaces by their names: a home's network, a private network over the internet, or one inside this computer. */
export type InterfaceKind = 'lan' | 'vpn' | 'inside';

const VPN = /^(tun|tap|wg|utun|ppp|ipsec|gpd|tailscale|zt|nordlynx|proton|mullvad|wireguard|openvpn)/i;
const INSIDE =
  /^(docker|br-[\da-f]{4}|veth(?!ernet)|virbr|vmnet|vboxnet|bridge1\d\d|lxc|podman|cni|virtualbox|vmware)/i;
/** Any other Hyper-V switch may be an external one, which carries the computer's real address. */
const INTERNAL_SWITCH = /^vethernet \((?!.*(extern|bridge))(wsl|default|internal|(docker)?nat(\b|_|switch|network))/i;

export const kindOfInterface = ({ name }: { readonly name: string }): InterfaceKind =>
  VPN.test(name) ? 'vpn' : INSIDE.test(name) || INTERNAL_SWITCH.test(name) ? 'inside' : 'lan';
