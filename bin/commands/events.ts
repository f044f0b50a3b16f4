// The event log: what there is, and with --follow what comes.
import type { EventJson } from '../../lib/api/log.ts';
import { PeerError } from '../../lib/errors.ts';
import { Client } from '../client.ts';
import { dataFolder, type DataOptions } from '../options/data-folder.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { eventHeadings, eventLine } from '../output/event-line.ts';
import { EventNames } from '../output/event-names.ts';
import { lookOf } from '../output/table.ts';
import { onStopSignal } from '../stop-signals.ts';

export interface EventsOptions extends DataOptions {
  readonly follow?: boolean;
  readonly json?: boolean;
  readonly limit?: string;
}

/** What fits a screen or two; programs get everything. */
const LIMIT_FOR_PEOPLE = 50;
/** The legend comes last, because a long list pushes its headings off the screen. */
const LEGEND = 'The first column is Lamport time, which gives every computer the same order.';

export async function events({ follow, json, limit, ...options }: EventsOptions): Promise<void> {
  const most = limit === undefined ? (json ? Number.POSITIVE_INFINITY : LIMIT_FOR_PEOPLE) : wholeNumber('--limit', limit, follow ? 0 : 1);
  const client = await Client.any(dataFolder(options));
  const stop = new AbortController();
  if (follow) onStopSignal(() => stop.abort());
  // before the log is read, so that nothing falls between the two
  const coming = follow ? await client.follow('GET /api/log/follow', { signal: stop.signal }) : undefined;
  const print = json ? printJson : await linesFor(client);
  const printed = new Set<string>();
  for await (const event of latest(client, most)) {
    await print(event);
    if (coming) printed.add(nameOf(event));
  }
  if (!coming) {
    if (!json && !(await anyEvent(client))) process.stdout.write('No events yet\n');
    else if (!json && process.stdout.isTTY) process.stdout.write(`\n${LEGEND}\n`);
    return;
  }
  for await (const text of coming) {
    const event = JSON.parse(text) as EventJson;
    if (!printed.delete(nameOf(event))) await print(event);
  }
  if (!stop.signal.aborted) throw new PeerError('NO_PEER', `spotify-peer at ${client.url} stopped or switched houses`);
}

const nameOf = ({ origin, epoch, seq }: EventJson): string => `${origin}${epoch}${seq}`;

const anyEvent = async (client: Client): Promise<boolean> => (await client.lastEvents(1)).length > 0;

/** The latest `most` events, in order. */
async function* latest(client: Client, most: number): AsyncGenerator<EventJson> {
  if (most === Number.POSITIVE_INFINITY) yield* client.allEvents();
  else if (most > 0) yield* await client.lastEvents(most);
}

const printJson = (event: EventJson): void => void process.stdout.write(`${JSON.stringify(event)}\n`);

async function linesFor(client: Client): Promise<(event: EventJson) => Promise<void>> {
  const look = lookOf(process.stdout);
  let needsHeadings = process.stdout.isTTY;
  const names = await EventNames.of(client);
  const profiles = await client.api('GET /api/profiles');
  const renamed = new Map<unknown, string>(profiles.filter(({ formerNames }) => formerNames).map(({ id, name }) => [id, name]));
  return async (event) => {
    const profile = event.kind === 'alias' ? undefined : renamed.get(event['profile']);
    const before = names.read(event);
    if (needsHeadings) process.stdout.write(`${eventHeadings(look)}\n`);
    needsHeadings = false;
    process.stdout.write(`${await eventLine(profile ? { ...event, profile } : event, { ...look, names, before })}\n`);
  };
}
