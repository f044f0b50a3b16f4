// The format of each kind of event in the log. Unknown kinds come from newer versions, and are left out.
import type { EventJson } from '../../../lib/api/log.ts';
import { jobs, log as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import type { IconName } from '../../components/icon.tsx';
import {
  type Group,
  isSame,
  listed,
  listIn,
  machineIn,
  nameIn,
  personOf,
  type Read,
  say,
  type Sentence,
  somebodyAt,
  songsIn,
  textIn,
  thingsIn,
  who,
} from './sentence.ts';
import type { Job } from '../../state/house-computers.ts';

export interface EventFormat {
  readonly icon: IconName;
  /** Returns a key for grouping: neighbouring events with equal keys share one sentence. Undefined leaves the event
   *  out, for example because this version doesn't understand it. */
  together(read: Read): readonly unknown[] | undefined;
  sentence(group: Group): Sentence;
}

const listening = (icon: IconName, text: string): EventFormat => ({
  icon,
  together: ({ event }) =>
    event.deleted || textIn(event, 'song') === undefined ? undefined : [event.kind, event['profile']],
  sentence: (group) => say(text, { who: who(group[0].event), what: songsIn(group) }),
});

/** The format for marking songs, albums or artists, and for undoing that. Hiding a computer is left out, because it
 *  only affects one person. */
const marking = (icon: IconName, text: (event: EventJson) => string, undone: string): EventFormat => ({
  icon,
  together: ({ event }) =>
    personOf(event) === undefined || textIn(event, 'id') === undefined || event['what'] === 'computer'
      ? undefined
      : [event.kind, event['profile'], event['what'], event['rating'], event.deleted, event['playlist']],
  sentence: (group) => {
    const [{ event }] = group;
    return say(event.deleted ? undone : text(event), { who: who(event), what: thingsIn(group) });
  },
});

/** The format for an event that is never grouped with others.
 *  @param needs the field that the event must have, unless it is a deletion
 *  @param undone the text for a deletion; without one, deletions are left out */
const alone = (icon: IconName, needs: string, sentence: (read: Read) => Sentence, undone?: string): EventFormat => ({
  icon,
  together: ({ event }) => {
    const isTold = event.deleted ? undone !== undefined : event[needs] !== undefined;
    return isTold ? [event.origin, event.epoch, event.seq] : undefined;
  },
  sentence: ([read]) => {
    const { parts, text } = sentence(read);
    return say(read.event.deleted ? (undone ?? text) : text, parts);
  },
});

/** The format for adding a song to a playlist, moving it or removing it. */
const item: EventFormat = {
  icon: 'list',
  together: ({ event, before, isEdit }) => {
    if (!event.deleted && textIn(event, 'song') === undefined) return undefined;
    // Computers also rewrite entries by themselves, for example to make room between two positions.
    if (!event.deleted && !isEdit && before !== undefined) return undefined;
    const by = isEdit || event.deleted ? event.origin : event['profile'];
    return [event.kind, event['playlist'], by, isEdit, event.deleted];
  },
  sentence: (group) => {
    const [read] = group;
    const { event, isEdit } = read;
    const text = event.deleted ? words.took : isEdit ? words.moved : words.put;
    // The event names who put the song there, and not who moved it or took it out.
    const by = isEdit || event.deleted ? somebodyAt(event) : who(event);
    return say(text, { who: by, what: songsIn(group), list: listIn(read) });
  },
};

function playlistSentence(read: Read): Sentence {
  const { event, before, isEdit } = read;
  const list = listIn(read);
  if (!isEdit && !event.deleted) return say(words.made, { who: who(event), list });
  const formerly = textIn(before, 'playlistName');
  const parts = { who: event.deleted ? who(event) : somebodyAt(event), list };
  if (formerly === event['playlistName']) return say(words.changedRules, parts);
  if (formerly === undefined && event['smart']) return say(words.changed, parts);
  return say(words.renamed, { ...parts, before: formerly === undefined ? say(words.aPlaylist) : { name: formerly } });
}

const correction: EventFormat = {
  icon: 'pen',
  together: ({ event }) => [event.kind, event.deleted ? event.origin : event['profile'], event.deleted],
  sentence: (group) => {
    const [{ event }] = group;
    const what = songsIn(group);
    if (event.deleted) return say(words.correctedNoMore, { who: somebodyAt(event), what });
    const field = isSame(group.map((read) => read.event['field'])) ? words.fields[String(event['field'])] : undefined;
    if (field === undefined) return say(words.corrected, { who: who(event), what });
    return say(words.correctedField, { who: who(event), what, field: say(field) });
  },
};

/** The text for each reason why a computer lost its roles. One that has left may be online in another network. */
const LOSSES = new Map<unknown, string>([
  ['died', words.wentOff],
  ['left', words.left],
  ['leaving', words.left],
  ['silent', words.fellSilent],
  ['unheard', words.fellSilent],
  ['deaf', words.fellSilent],
]);

/** Extracts an event's role, the reason, and the fields with its old and new holder. */
function jobIn(event: EventJson) {
  const [job, why, from, to] =
    event.kind === 'election'
      ? ['coordinator', event['reason'], 'before', 'coordinator']
      : [String(event['role']), event['why'], 'from', 'to'];
  const isLost = event[from] != null && LOSSES.has(why);
  return { event, job: jobs[job as Job]?.[0].toLowerCase(), why, from, to, isLost };
}

/** The format for roles that move from one computer to others, or are newly assigned. */
const job: EventFormat = {
  icon: 'door',
  together: ({ event }) => {
    const { job: name, from, to, isLost } = jobIn(event);
    if (name === undefined || event[to] === undefined || event[to] === event[from]) return undefined;
    return isLost ? ['from', event[from]] : ['to', event[to]];
  },
  sentence: (group) => {
    // The coordinator comes first, because it hands out the other jobs.
    const moves = group.map(({ event }) => jobIn(event)).reverse();
    const [{ event, from, why, isLost }] = moves as [(typeof moves)[number]];
    const names = [...new Set(moves.map((move) => move.job))];
    const takers = new Map(moves.map((move) => [move.event[move.to], machineIn(move.event, move.to)]));
    const parts = { machine: listed([...takers.values()]), jobs: say(names.join(', ')) };
    if (!isLost) return say(words.newJobs(names.length), parts);
    return say(LOSSES.get(why) ?? words.fellSilent, { ...parts, before: machineIn(event, from) });
  },
};

const account = (text: (event: EventJson) => string): EventFormat =>
  alone('key', 'accountName', ({ event }) => say(text(event), { who: nameIn(event, 'accountName', '') }));

export const EVENT_FORMATS: Readonly<Record<string, EventFormat>> = {
  play: listening('song', words.heard),
  star: marking('heart', () => words.loves, words.lovesNoMore),
  rating: marking('heart', ({ rating }) => words.rated(Number(rating)), words.ratedNoMore),
  hidden: marking('close', () => words.hid, words.hidNoMore),
  item,
  playlist: alone('list', 'playlistName', playlistSentence, words.deleted),
  correction,
  election: job,
  handover: job,
  forget: alone(
    'door',
    'peer',
    ({ event }) => say(words.forgot, { who: somebodyAt(event), machine: machineIn(event, 'peer') }),
    words.forgotNoMore,
  ),
  setting: alone(
    'album',
    'setting',
    ({ event }) =>
      say(event['setting'] === 'trash' ? words.emptiedTrash : words.copies(common.computers(Number(event['copies']))), {
        who: somebodyAt(event),
      }),
    words.copiesNoMore,
  ),
  profile: alone('key', 'profile', ({ event }) => say(words.isNew, { who: who(event) })),
  alias: alone('pen', 'profileName', ({ event }) =>
    say(words.tookName, {
      who: { name: textIn(event, 'profile') ?? '' },
      name: { name: textIn(event, 'profileName') ?? '' },
    }),
  ),
  account: account(({ rank }) => words.ranks[String(rank)] ?? words.isNew),
  removed: account(() => words.removed),
  password: account(() => words.password),
  app: alone(
    'key',
    'label',
    ({ event }) => say(words.appPassword, { app: nameIn(event, 'label', words.anApp) }),
    words.appPasswordNoMore,
  ),
};
