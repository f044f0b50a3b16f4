// Pulls cables while music plays on a network speaker, taking turns between a house of this build and one of 0.10.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import type { Millis } from '../../lib/time.ts';
import { findChromium } from '../../test/fixtures/chromium.ts';
import { releasedProgram, TENTH } from '../../test/fixtures/released.ts';
import { startAvahi } from '../../test/lab/avahi.ts';
import { openBrowser } from '../../test/lab/browser.ts';
import { NamePoll, type Opened } from '../../test/lab/by-name.ts';
import type { Passage } from '../../test/lab/coded-album.ts';
import { holdersAmong } from '../../test/lab/homes.ts';
import { meet } from '../../test/lab/network.ts';
import { type Peer, status } from '../../test/lab/peers.ts';
import { PASSWORD, type Speaker, SpeakerHouse } from '../../test/lab/speaker-house.ts';
import { until } from '../../test/lab/until.ts';
import { viewAmong } from '../coordination/fail-over-peers.ts';
import { surely } from '../coordination/fail-over.ts';
import { quantile } from '../figures.ts';

const RATIO_MAX = 1.1;
/** For the connections of a computer that is back, and for Avahi to forget the previous address. */
const SETTLE_MS = 2_000;
/** Up to this much is added at random, so that a cable is pulled at any point between two heartbeats. */
const HEARTBEAT_MS = 1_000;

const FAILOVERS = {
  roles: 'every role has a holder after the coordinator is unplugged',
  name: "the gateway's name leads to another computer",
  page: 'an open page uses another computer',
  speaker: 'a speaker plays from another computer',
} as const;
type Failover = keyof typeof FAILOVERS;

/** Runs in the page. */
const hasMoved = ({ player, from }: { player: { dataset: { computer: string } }; from: string }): boolean =>
  player.dataset.computer !== from;

class PlayingHouse {
  readonly times: Record<Failover, Millis[]> = { roles: [], name: [], page: [], speaker: [] };
  readonly #house: SpeakerHouse;
  readonly #speaker: Speaker;
  readonly #browser: Browser;
  #recovered: Promise<void>;

  private constructor(house: SpeakerHouse, browser: Browser) {
    this.#house = house;
    this.#speaker = house.speakers[0] as Speaker;
    this.#browser = browser;
    this.#recovered = sleep(SETTLE_MS);
  }

  static async open(options: { readonly name: string; readonly program?: string }): Promise<PlayingHouse> {
    const songs = [{ number: 1, seconds: 180 }];
    const house = await SpeakerHouse.open({ ...options, kinds: ['gmediarender'], songs });
    await startAvahi(house.spareHost);
    const browser = await openBrowser(house.spareHost, (await findChromium()) as string);
    await house.speakers[0]?.play(1, { repeat: 'all' });
    return new PlayingHouse(house, browser);
  }

  async close(): Promise<void> {
    await this.#recovered;
    await this.#browser.close();
    await this.#house.close();
  }

  async loseCoordinator(): Promise<void> {
    const { coordinator } = await this.#holders();
    const others = this.#house.peers.filter((peer) => peer !== coordinator);
    const ids = others.map(({ id }) => id);
    await this.#unplug(coordinator, async (pulledAt) => {
      await Promise.all(others.map((peer) => surely('the roles move', async () => viewAmong(ids, await status(peer)))));
      this.times.roles.push(Date.now() - pulledAt);
    });
  }

  /** A page comes from the gateway, and its user searches for something just as the cable is pulled. */
  async loseGateway(): Promise<void> {
    const { gateway } = await this.#holders();
    const { address } = gateway.host;
    const poll = new NamePoll(this.#house.spareHost, 'spotify-peer.local', 'nss');
    const page = await this.#browser.newPage({ reducedMotion: 'reduce' });
    const cookie = await (await this.#house.api()).logIn(this.#speaker.person, PASSWORD);
    const [name, value] = cookie.split(/=(.*)/) as [string, string];
    const url = `http://${address}:7700`;
    await page.context().addCookies([{ name, value, url }]);
    await page.goto(url);
    const search = page.locator('.side input[type=search]');
    await search.fill('salt');
    await page.locator('main .song').first().waitFor();
    const player = await page.waitForSelector(`.player[data-computer="${gateway.name}"]`);

    const timeName = async (pulledAt: number): Promise<void> => {
      const elsewhere = (): Opened | undefined =>
        poll.since(pulledAt).find((opened) => opened.page !== null && opened.address !== address);
      const { value: opened } = await until('the name moves', elsewhere, Boolean);
      this.times.name.push((opened as Opened).to - pulledAt);
    };
    const timePage = async (pulledAt: number): Promise<void> => {
      await search.fill('pepper');
      // This looks at every frame, whereas a locator would look less and less often.
      await page.waitForFunction(hasMoved, { player, from: gateway.name });
      this.times.page.push(Date.now() - pulledAt);
    };
    await this.#unplug(gateway, (pulledAt) => Promise.all([timeName(pulledAt), timePage(pulledAt)]));
    await Promise.all([poll.stop(), page.close()]);
  }

  async loseDriver(): Promise<void> {
    await this.#recovered;
    const speaker = this.#speaker;
    const driverName = async (): Promise<string | undefined> => (await speaker.driver())?.name;
    const { value: name } = await until('a computer drives the speaker', driverName, Boolean);
    await this.#unplug(this.#house.peers.find((peer) => peer.name === name) as Peer, async () => {
      const pulledMs = speaker.nowMs;
      await until('another computer takes over', driverName, (now) => now !== undefined && now !== name);
      await speaker.renderer.stillPlays();
      const resumed = speaker.renderer.transcript.passages(pulledMs).at(-1) as Passage;
      this.times.speaker.push(resumed.startMs - pulledMs);
    });
  }

  async #holders(): ReturnType<typeof holdersAmong> {
    await this.#recovered;
    return holdersAmong(this.#house.peers);
  }

  /** The house recovers in the background, while the other one has its turn. */
  async #unplug({ host }: Peer, measure: (pulledAt: number) => Promise<unknown>): Promise<void> {
    const { lab, peers } = this.#house;
    await sleep(Math.random() * HEARTBEAT_MS);
    await lab.cable(host, 'down');
    await measure(Date.now());
    await lab.cable(host, 'up');
    this.#recovered = meet(peers).then(() => sleep(SETTLE_MS));
  }
}

function report(current: PlayingHouse, released: PlayingHouse): void {
  const describe = (times: readonly Millis[]): string =>
    `${quantile(times, 0.5)} (${Math.min(...times)} to ${Math.max(...times)}, n ${times.length})`;
  for (const [failover, claim] of Object.entries(FAILOVERS) as [Failover, string][]) {
    const now = current.times[failover];
    const before = released.times[failover];
    const ratio = quantile(now, 0.5) / quantile(before, 0.5);
    const isMissed = ratio > RATIO_MAX;
    const verdict = `${ratio.toFixed(2)} times; goal ${RATIO_MAX}${isMissed ? ' MISSED' : ''}`;
    console.log(`${claim}, median ms: ${describe(now)} against ${describe(before)} in 0.10; ${verdict}`);
    if (isMissed) process.exitCode = 1;
  }
}

export async function measurePlaying(durationMs: Millis): Promise<void> {
  const program = releasedProgram(TENTH);
  const endAt = Date.now() + durationMs;
  const houses = await Promise.all([
    PlayingHouse.open({ name: 'playing' }),
    PlayingHouse.open({ name: 'playing-released', program }),
  ]);
  do {
    for (const house of houses) await house.loseCoordinator();
    for (const house of houses) await house.loseGateway();
    for (const house of houses) await house.loseDriver();
  } while (Date.now() < endAt);
  report(...houses);
  await Promise.all(houses.map((house) => house.close()));
}
