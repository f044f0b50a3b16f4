// Songs that this machine keeps, whoever else has them.
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { pinsText } from '../output/copies.ts';
import { lookOf } from '../output/table.ts';
import { printable } from '../output/text.ts';
import { titleOf } from '../output/user-data.ts';
import { program } from '../program.ts';
import { chooseSongs, looksLikeSongId, songNamed } from '../resolve/songs.ts';

export interface PinOptions extends DataOptions {
  readonly json?: boolean;
}

const STATES = {
  own: 'It is already in a music folder on this computer.',
  here: 'It is stored on this computer.',
  coming: 'It is being downloaded.',
  waiting: "It couldn't be downloaded yet, so spotify-peer will try again.",
  gone: 'It is no longer available because the original file was deleted.',
} as const;

export async function pin(words: readonly string[], { json, ...options }: PinOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  if (words.length === 0) return list(client, json);
  const [song] = (await chooseSongs(client, [words.join(' ')], { all: false })) as [SongJson];
  const pinned = await client.api('POST /api/pins', { body: { song: song.id, pinned: true } });
  process.stdout.write(json ? `${JSON.stringify({ song: song.id, ...pinned })}\n` : `Pinned ${titleOf(song)}. ${STATES[pinned.state ?? 'coming']}\n`);
}

/** A song that is on no machine now is known by its id alone. */
export async function unpin(words: readonly string[], { json, ...options }: PinOptions): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const pins = await client.api('GET /api/pins');
  const asked = words.join(' ');
  const bySong = new Map(pins.flatMap((each) => [each.songId, ...(each.tracks ?? [])].map((id) => [id, each] as const)));
  const pin =
    pins.find(({ songId }) => looksLikeSongId(asked) && songId.startsWith(asked)) ??
    bySong.get((await songNamed(client, asked, new Set(bySong.keys())))?.id ?? '');
  if (!pin) throw new PeerError('NOT_FOUND', printable(`no pinned song matches '${asked}'; see: ${program} pin`));
  const unpinned = await client.api('POST /api/pins', { body: { song: pin.songId, pinned: false } });
  process.stdout.write(json ? `${JSON.stringify({ song: pin.songId, ...unpinned })}\n` : `Unpinned ${printable(pin.title) || shortId(pin.songId)}\n`);
}

async function list(client: Client, json: boolean | undefined): Promise<void> {
  const pins = await client.api('GET /api/pins');
  if (json) process.stdout.write(`${JSON.stringify(pins)}\n`);
  else if (pins.length === 0) process.stdout.write(`No songs are pinned on this computer. To pin one, run: ${program} pin SONG\n`);
  else process.stdout.write(`${pinsText(pins, lookOf(process.stdout))}\n`);
}
