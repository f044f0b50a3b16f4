// Plays an internet radio station in the terminal, and prints each new title.
import type { StationJson } from '../../lib/api/stations.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { Client } from '../client.ts';
import { printable } from '../output/text.ts';
import { clearProgress } from './mpv.ts';
import { choosePlayer, play } from './player.ts';

const POLL_MS = 2_000;
/** Stations don't go into the listening history. */
const UNRECORDED = { playsAt() {}, ended() {}, tick() {} };

export async function playStation(client: Client, { id, name }: StationJson, asked?: string): Promise<void> {
  // Connecting first gives the format, and a better error than a player would.
  const { headers } = (await client.download('GET /api/stations/:id/audio', { params: { id } })).destroy();
  const codec = headers['content-type']?.split('/')[1]?.replace('mpeg', 'mp3') ?? '';
  const player = await choosePlayer({ asked, codec });
  const { url } = await client.api('POST /api/play', { body: { song: id } });
  let shown = '';
  const showTitle = async (): Promise<void> => {
    const { title, problem } = await client.api('GET /api/stations/:id/now', { params: { id } });
    const line = title ?? problem;
    if (!line || line === shown) return;
    shown = line;
    clearProgress();
    process.stdout.write(`${printable(`${name}: ${line}`)}\n`);
  };
  const timer = setInterval(() => void showTitle().catch(() => {}), POLL_MS);
  try {
    process.exitCode = await play(player, { url: new URL(url, client.url).href, title: name }, UNRECORDED);
  } catch (cause) {
    if (codeOf(cause) !== 'SONG_UNAVAILABLE') throw cause;
    throw new PeerError('INTERNET_FAILED', printable(`${player.name} couldn't play ${name}`), { cause });
  } finally {
    clearInterval(timer);
  }
}
