// Manages and plays internet radio stations.
import type { StationJson } from '../../../lib/api/stations.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { STATION_PLAYLIST_BYTES_MAX } from '../../../lib/limits.ts';
import { Client } from '../../client.ts';
import { base64Of } from '../../input-file.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { runHere } from '../../output/advice.ts';
import { print } from '../../output/print.ts';
import { plural, printable } from '../../output/text.ts';
import { tellWritten } from '../../output/user-data.ts';
import { type DeviceOptions, playStationOn } from '../../player/play-on.ts';
import { playStation } from '../../player/play-station.ts';
import { profileOf } from '../../resolve/person.ts';
import { findStation } from '../../resolve/station.ts';

type Options = DataOptions &
  DeviceOptions & { readonly json?: boolean } & Readonly<
    Partial<Record<'player' | 'profile' | 'rename' | 'url', string>>
  >;
type Named = Pick<StationJson, 'name' | 'url'>;

const connect = (options: Options): Promise<Client> => Client.any(dataFolder(options));

/** A table would cut off the addresses, which people need to copy. */
function printStations(stations: readonly Named[], none: string, { json }: Options): void {
  const lines = stations.flatMap(({ name, url }) => [name, `  ${url}`]).map(printable);
  print(json ? JSON.stringify(stations) : lines.join('\n') || none);
}

export async function list(options: Options): Promise<void> {
  const stations = await (await connect(options)).api('GET /api/stations');
  printStations(stations, `No stations yet. To add one, ${runHere('station add NAME URL')}`, options);
}

export async function search(words: readonly string[], options: Options): Promise<void> {
  const body = { words: words.join(' ') };
  printStations(
    await (await connect(options)).api('POST /api/stations/search', { body }),
    'No stations found',
    options,
  );
}

export async function add(body: Named, options: Options): Promise<void> {
  const client = await connect(options);
  const written = await client.api('POST /api/stations', { body });
  const { listedAs } = written;
  if (listedAs && !options.json) return void process.stdout.write(`${printable(`Already listed as ${listedAs}`)}\n`);
  tellWritten(options, written, printable(`Saved ${body.name}`));
}

export async function importFile(path: string, options: Options): Promise<void> {
  const content = await base64Of(path, STATION_PLAYLIST_BYTES_MAX).catch((cause: unknown) => {
    if (cause instanceof PeerError) throw cause;
    throw new PeerError('NOT_FOUND', printable(`cannot read ${path} (${codeOf(cause)})`), { cause });
  });
  const client = await connect(options);
  const result = await client.api('POST /api/stations/import', { body: { content } });
  for (const { name, reason } of result.refused) process.stderr.write(`Skipped ${printable(name)}: ${reason}\n`);
  tellWritten(
    options,
    result,
    printable(`Added ${plural(result.added, 'station')}; ${result.existing} already listed`),
  );
}

export async function edit(words: readonly string[], { rename: name, url, ...options }: Options): Promise<void> {
  if ((name ?? url) === undefined) throw new PeerError('BAD_USAGE', 'specify --rename or --url');
  const client = await connect(options);
  const params = await findStation(client, words);
  const written = await client.api('POST /api/stations/:id/edit', { params, body: { name, url } });
  tellWritten(options, written, printable(`Saved ${name ?? params.name}`));
}

export async function remove(words: readonly string[], options: Options): Promise<void> {
  const client = await connect(options);
  const params = await findStation(client, words);
  const written = await client.api('POST /api/stations/:id/remove', { params });
  tellWritten(options, written, printable(`Removed ${params.name} (${params.url})`));
}

export async function play(words: readonly string[], { on, yes, player, ...options }: Options): Promise<void> {
  if (on && player) throw new PeerError('BAD_USAGE', "--on can't be combined with --player");
  const client = await connect(options);
  const station = await findStation(client, words);
  if (on) await playStationOn(client, station, { on: on.join(' '), profile: await profileOf(client, options), yes });
  else await playStation(client, station, player);
}
