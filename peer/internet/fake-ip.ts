// Proxies such as Clash and sing-box can answer every DNS query with a made-up address, and look up the real one
// themselves. The real one may be local, so a made-up address is only trusted for names that nobody else can choose.

/** 198.18.0.0/15 */
export const isFakeIp = (address: string): boolean => /^198\.1[89]\./.test(address);

const KNOWN_HOSTS = /^([\w-]+\.api\.radio-browser\.info|api\.listenbrainz\.org|ws\.audioscrobbler\.com)$/;

/** The station directory and the scrobbling services. Their certificates prove where the proxy has connected to. */
export const isKnownService = ({ protocol, hostname }: URL): boolean =>
  protocol === 'https:' && KNOWN_HOSTS.test(hostname);
