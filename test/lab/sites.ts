// Several sites (homes, a hotel) that only real WireGuard connects. Every host runs wireguard-go and has a tunnel to
// every other, as with Tailscale. Each site has its own LAN behind a router, which translates addresses and forwards
// nothing but WireGuard's UDP, so LAN addresses don't work between sites and two sites can use the same subnet.
// The lab's original LAN plays the internet: only the routers are on it.
import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { type Host, Lab } from './lab.ts';
import { PATIENCE_MS } from './patience.ts';
import { until } from './until.ts';
import { installed, skip } from './world.ts';

const ONE_WAY_MS = 40;
const RATE = '10mbit';
const TUNNEL = 'wg0';
const TUNNEL_PREFIX = '100.64.0';
const TUNNEL_MTU = 1280;
const FIRST_PORT = 51_820;
const ROUTER = 254;
/** Every site numbers its hosts from here, so sites with the same subnet also have the same host addresses. */
const FIRST_HOST = 11;
const FIRST_VISITOR = 100;
const CONTROL_SOCKETS = '/run/wireguard';

/** Exits with 0 if every address answers. A refused connection proves a round trip, and `ping` may not be installed. */
const PING_PROGRAM = `
import socket, sys
for address in sys.argv[2:]:
    try:
        socket.create_connection((address, 9), float(sys.argv[1])).close()
    except ConnectionRefusedError:
        pass
`;

export interface SitePlan {
  /** The first three numbers of its /24, such as '192.168.1'. */
  readonly subnet: string;
  /** The number of hosts that start here. A site that is only visited has none. */
  readonly hosts: number;
}

export interface Site {
  readonly subnet: string;
  /** The hosts that started here. Ask `Sites.lanAddress` for their addresses, because `Host.address` doesn't apply. */
  readonly hosts: readonly Host[];
  /** Pass it to the lab's `loss`, `rate`, `delay` or `capture` to act on the site's uplink. */
  readonly router: Host;
}

/** IP packets on a site's uplink, including the tunnel's headers. */
export interface LinkTraffic {
  readonly sentBytes: number;
  readonly receivedBytes: number;
  readonly packets: number;
}

interface Place {
  readonly site: Site;
  readonly address: string;
}

interface Keys {
  readonly privateKey: string;
  readonly publicKey: string;
}

const portOf = (host: Host): number => FIRST_PORT + host.number;
const lanOf = (site: Site): string => `lan${site.router.number}`;

function createKeys(): Keys {
  const { d = '', x = '' } = generateKeyPairSync('x25519').privateKey.export({ format: 'jwk' });
  const base64 = (key: string): string => Buffer.from(key, 'base64url').toString('base64');
  return { privateKey: base64(d), publicKey: base64(x) };
}

export class Sites {
  readonly lab: Lab;
  readonly sites: readonly Site[];
  /** The hosts of all sites, in the order of the plans, without the routers. */
  readonly hosts: readonly Host[];
  readonly #places = new Map<Host, Place>();
  readonly #keys = new Map<Host, Keys>();
  readonly #cut = new Set<Site>();

  private constructor(lab: Lab, plans: readonly SitePlan[]) {
    const unused = [...lab.hosts];
    const routers = unused.splice(-plans.length);
    this.lab = lab;
    this.hosts = [...unused];
    this.sites = plans.map(({ subnet, hosts }, index) => ({
      subnet,
      hosts: unused.splice(0, hosts),
      router: routers[index] as Host,
    }));
  }

  /** Why sites can't be created here, in the form of tap's `skip` option; false if they can. */
  static missing(): false | string {
    const reason = skip || Lab.rawFrames();
    if (reason !== false) return reason;
    if (!installed('wireguard-go') || !installed('wg')) {
      return 'WireGuard is not installed (Debian: apt-get install wireguard-go wireguard-tools)';
    }
    if (!existsSync('/var/run') || realpathSync('/var/run') !== '/run') {
      return "/var/run is not a link to /run, so WireGuard's control sockets would be outside the lab";
    }
    const probe = spawnSync('unshare', ['--net', 'ip', 'tuntap', 'add', 'mode', 'tun'], { encoding: 'utf8' });
    return probe.status === 0 ? false : `/dev/net/tun is unusable (${probe.stderr.trim()})`;
  }

  /** Resolves when every tunnel has carried a packet. */
  static async create(options: { readonly name: string; readonly sites: readonly SitePlan[] }): Promise<Sites> {
    const hostsAndRouters = options.sites.reduce((sum, { hosts }) => sum + hosts + 1, 0);
    const lab = await Lab.create({ name: options.name, hosts: hostsAndRouters });
    try {
      const sites = new Sites(lab, options.sites);
      await sites.#connect();
      return sites;
    } catch (error) {
      await lab.close();
      throw error;
    }
  }

  /** The host's address in the overlay, which never changes. */
  tunnelAddress(host: Host): string {
    return `${TUNNEL_PREFIX}.${host.number}`;
  }

  /** The host's address on the LAN where it is now. */
  lanAddress(host: Host): string {
    return this.#placeOf(host).address;
  }

  /** Silently drops everything between this site and the others. Its LAN keeps working. */
  cut(site: Site): Promise<void> {
    this.#cut.add(site);
    return this.#route(site);
  }

  restore(site: Site): Promise<void> {
    this.#cut.delete(site);
    return this.#route(site);
  }

  /** Unplugs the host and plugs it in at another site. It gets its old address back at the site where it started. */
  async carry(host: Host, to: Site): Promise<void> {
    await this.#plug(host, to);
    await Promise.all(this.sites.map((site) => this.#route(site)));
    await Promise.all(this.hosts.map((each) => this.#setEndpoints(each, each === host ? this.hosts : [host])));
  }

  /** Whether all of `others` answer the host through the tunnel. */
  async ping(host: Host, others: readonly Host[], timeoutMs = PATIENCE_MS): Promise<boolean> {
    const addresses = others.map((other) => this.tunnelAddress(other));
    return (await host.exec('python3', ['-c', PING_PROGRAM, String(timeoutMs / 1000), ...addresses])).code === 0;
  }

  /** The traffic on the site's uplink so far. */
  async traffic(site: Site): Promise<LinkTraffic> {
    const { nftables } = JSON.parse(await site.router.run('nft', ['--json', 'list', 'counters'])) as {
      readonly nftables: readonly { readonly counter?: { name: string; bytes: number; packets: number } }[];
    };
    const [sent, received] = ['sent', 'received'].map((name) => nftables.find((row) => row.counter?.name === name));
    return {
      sentBytes: sent?.counter?.bytes ?? 0,
      receivedBytes: received?.counter?.bytes ?? 0,
      packets: (sent?.counter?.packets ?? 0) + (received?.counter?.packets ?? 0),
    };
  }

  close(): Promise<void> {
    return this.lab.close();
  }

  async #connect(): Promise<void> {
    await Promise.all(this.sites.map((site) => this.#buildSite(site)));
    await Promise.all(this.hosts.map((host) => this.#startTunnel(host)));
    await Promise.all(this.hosts.map((host) => this.#setEndpoints(host, this.hosts)));
    // Only one end of each tunnel starts the handshake, because WireGuard waits five seconds after two have crossed.
    const answers = await Promise.all(this.hosts.map((host, index) => this.ping(host, this.hosts.slice(index + 1))));
    if (answers.includes(false)) throw new Error('the tunnels between the sites carry no packets');
  }

  async #buildSite(site: Site): Promise<void> {
    const { router, subnet, hosts } = site;
    await this.lab.addInterface(router, { name: 'lan', lan: lanOf(site), address: `${subnet}.${ROUTER}/24` });
    await router.run('sh', ['-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward']);
    await Promise.all(hosts.map((host) => this.#plug(host, site)));
    await this.#route(site);
    // A packet crosses two uplinks on its way.
    await this.lab.delay(router, ONE_WAY_MS / 2);
    await this.lab.rate(router, RATE);
  }

  async #plug(host: Host, site: Site): Promise<void> {
    const index = site.hosts.indexOf(host);
    const address = `${site.subnet}.${index === -1 ? FIRST_VISITOR + host.number : FIRST_HOST + index}`;
    this.#places.set(host, { site, address });
    await this.lab.move(host, { lan: lanOf(site), address: `${address}/24`, router: `${site.subnet}.${ROUTER}` });
  }

  // Every host has its own port, so the translation needs no connection tracking that could outlive a move.
  async #route(site: Site): Promise<void> {
    const present = [...this.#places].filter(([, place]) => place.site === site);
    const forwards = present.map(
      ([host, { address }]) => `iifname eth0 udp dport ${portOf(host)} ip daddr set ${address}`,
    );
    const ports = `${FIRST_PORT}-${FIRST_PORT + this.hosts.length}`;
    const wireGuard = `udp sport ${ports} udp dport ${ports}`;
    const rules = `
      add table ip router
      flush table ip router
      table ip router {
        counter sent {}
        counter received {}
        chain inbound {
          type filter hook prerouting priority raw
          ${forwards.join('\n')}
        }
        chain crossing {
          type filter hook forward priority filter; policy drop
          ${this.#cut.has(site) ? 'drop' : ''}
          iifname lan oifname eth0 ${wireGuard} ip saddr set ${site.router.address} counter name sent accept
          iifname eth0 oifname lan ${wireGuard} counter name received accept
        }
      }\n`;
    await site.router.run('nft', ['-f', '-'], rules);
  }

  async #startTunnel(host: Host): Promise<void> {
    const keys = createKeys();
    this.#keys.set(host, keys);
    // A folder for each host's control socket lets all of them use the same interface name.
    await host.run('sh', ['-c', `mkdir -p ${CONTROL_SOCKETS} && mount -t tmpfs tmpfs ${CONTROL_SOCKETS}`]);
    host.spawn('wireguard-go', ['--foreground', TUNNEL], { name: 'wireguard' });
    const settings = `[Interface]\nPrivateKey = ${keys.privateKey}\nListenPort = ${portOf(host)}\n`;
    await until(
      `WireGuard starts on ${host.name}`,
      () => host.exec('sh', ['-c', `cat | wg setconf ${TUNNEL} /dev/stdin`], { input: settings }),
      ({ code }) => code === 0,
    );
    const commands = [
      `address add ${this.tunnelAddress(host)}/32 dev ${TUNNEL}`,
      `link set ${TUNNEL} mtu ${TUNNEL_MTU} up`,
      `route add ${TUNNEL_PREFIX}.0/24 dev ${TUNNEL}`,
    ];
    await host.run('ip', ['-batch', '-'], `${commands.join('\n')}\n`);
  }

  async #setEndpoints(host: Host, others: readonly Host[]): Promise<void> {
    const peers = others
      .filter((other) => other !== host)
      .flatMap((other) => {
        const { site, address } = this.#placeOf(other);
        const endpoint = `${site === this.#placeOf(host).site ? address : site.router.address}:${portOf(other)}`;
        const { publicKey } = this.#keys.get(other) as Keys;
        return ['peer', publicKey, 'allowed-ips', `${this.tunnelAddress(other)}/32`, 'endpoint', endpoint];
      });
    await host.run('wg', ['set', TUNNEL, ...peers]);
  }

  #placeOf(host: Host): Place {
    const place = this.#places.get(host);
    if (place === undefined) throw new RangeError(`${host.name} is not at any site`);
    return place;
  }
}
