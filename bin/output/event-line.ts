// One event of the log as a person reads it: Lamport time, wall time where it is known, the machine, and what was done in words.
//
// The log has the newest word of each machine on each key, so it does not tell by itself whether a song was put into a playlist or
// moved in it. That is told where the reader has seen the word before (`before`); else the commoner of the two is said.
import type { EventJson } from '../../lib/api/log.ts';
import { shortId } from '../../lib/ids.ts';
import type { Event, Names, Said, Sentence } from '../../peer/user-data/base/kind.ts';
import { REGISTERS } from '../../peer/user-data/kinds.ts';
import { isMaking } from '../../peer/user-data/playlists/playlist.ts';
import { electionWords, handOverWords, passedWords, wonWords } from './coordination-words.ts';
import type { Colors, Look } from './table.ts';
import { fit, printable } from './text.ts';

/** What machines did, and what people decided for a whole network. What people made says its sentence itself. */
const OF_MACHINES: Readonly<Record<string, Sentence>> = {
  forget: { needs: ['peer'], words: ({ peer = '' }, { deleted, names }) => `${deleted ? 'restored' : 'removed'} the songs from ${names.peer(peer)}` },
  election: {
    needs: ['coordinator', 'reason'],
    words: ({ coordinator = '', reason = '' }, { event, names, isTerminal }: Said & { isTerminal?: boolean }) => {
      const [name, term] = [names.peer(coordinator), String(event['term'])];
      const result = isTerminal ? wonWords(name, term) : `${name} is now the coordinator, term ${term}`;
      return `${result}: ${electionWords(reason, peerIn(event, 'before', names))}`;
    },
  },
  handover: {
    needs: ['role', 'to', 'why'],
    words: ({ role = '', to = '', why = '' }, { event, names }) => {
      const from = peerIn(event, 'from', names);
      return `${passedWords([role], { from, to: names.peer(to), again: event['from'] === to })}: ${handOverWords(why, from)}`;
    },
  },
  setting: {
    needs: ['setting'],
    words: ({ setting }, { event, deleted }) => {
      if (setting === 'trash') return 'emptied the trash';
      return deleted ? 'reset the number of copies' : `set the number of copies to ${Number(event['copies'])}`;
    },
  },
};

const peerIn = (event: Event, part: string, names: Names): string | undefined => {
  const id = event[part];
  return typeof id === 'string' ? names.peer(id) : undefined;
};

/** What machines did by themselves stands back behind what people did. */
const isQuiet = ({ kind }: EventJson): boolean => kind === 'election' || kind === 'handover';

async function wordsOf(said: Said & { readonly isTerminal: boolean }): Promise<string> {
  const { event, deleted } = said;
  const kind = event['kind'] as string;
  const sentence = REGISTERS.get(kind)?.register.sentence ?? (Object.hasOwn(OF_MACHINES, kind) ? OF_MACHINES[kind] : undefined);
  if (!sentence?.needs.every((name) => typeof event[name] === 'string')) return `${deleted ? 'deleted' : 'wrote'} ${String(event['key'])}`;
  return sentence.words(event as unknown as Record<string, string>, said);
}

/** Playlists and their items carry the time of their making along. It does not say when they were changed. */
const isDated = (event: EventJson, { before }: Said): boolean => (event.kind === 'playlist' ? isMaking(event) : event.kind !== 'item' || before === undefined);

const LAMPORT_COLUMNS = 8;
const NAME_COLUMNS = 14;

/** '2026-03-05 20:15:09' by the clock of this machine's zone. */
function formatTime(at: string | null): string {
  if (at === null) return fit('-', 19);
  const date = new Date(at);
  return fit(new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19).replace('T', ' '), 19);
}

/** Narrower terminals show the time of today's events and the date of older ones, to leave room for the text. */
const FULL_TIME_WIDTH = 100;

function timeCell(at: string | null, width: number): string {
  if (width >= FULL_TIME_WIDTH) return formatTime(at);
  const [date = '', time = ''] = formatTime(at).split(' ');
  return fit(formatTime(new Date().toISOString()).startsWith(date) ? time : date, 10);
}

export function eventHeadings({ width, colors }: Look): string {
  const when = fit('WHEN', timeCell(null, width).length);
  return colors.dim(`${fit('LAMPORT', LAMPORT_COLUMNS, 'right')}  ${when}  ${fit('COMPUTER', NAME_COLUMNS)}  EVENT`);
}

export interface EventLineOptions {
  /** The width of the terminal. Pipes have none. */
  readonly width?: number;
  readonly names: Names;
  readonly colors: Colors;
  /** What was said of the same key before, if the reader knows. */
  readonly before?: EventJson | undefined;
}

export async function eventLine(event: EventJson, options: EventLineOptions): Promise<string> {
  const { names, colors, before, width = Number.POSITIVE_INFINITY } = options;
  const said: Said = { event, before: before?.deleted === true ? undefined : before, deleted: event.deleted === true, names };
  const words = printable(await wordsOf({ ...said, isTerminal: Number.isFinite(width) }));
  const columns = [
    colors.dim(fit(String(event.lamport), LAMPORT_COLUMNS, 'right')),
    colors.dim(timeCell(isDated(event, said) ? event.at : null, width)),
    colors.bold(fit(event.name || shortId(event.origin), NAME_COLUMNS)),
    `${isQuiet(event) ? colors.dim(words) : words}${event.settled ? '' : colors.yellow(' ~')}`,
  ];
  return columns.join('  ');
}
