// Adds, lists, removes and silences alarms.
import { ALARM_TIME, type AlarmJson } from '../../../lib/api/alarms.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { PeerError } from '../../../lib/errors.ts';
import { shortId } from '../../../lib/ids.ts';
import { ALARM_FADE_SECONDS_MAX } from '../../../lib/limits.ts';
import { ALARM_DEFAULTS } from '../../../lib/playback/alarm-defaults.ts';
import { comparable } from '../../../lib/typed-names.ts';
import { Client } from '../../client.ts';
import { dataFolder } from '../../options/data-folder.ts';
import type { ProfileOptions } from '../../options/profile.ts';
import { commandFor } from '../../output/advice.ts';
import { print } from '../../output/print.ts';
import { lookOf, table } from '../../output/table.ts';
import { printable } from '../../output/text.ts';
import { tellWritten } from '../../output/user-data.ts';
import { findOne } from '../../resolve/albums.ts';
import { findOnlineDevice } from '../../resolve/device.ts';
import { profileOf, viewerOf } from '../../resolve/person.ts';
import { findPlaylist } from '../../resolve/playlist.ts';

type AddOptions = ProfileOptions &
  Partial<Record<'on' | 'fallback' | 'playlist' | 'album' | 'mix' | 'station', readonly string[]>> &
  Partial<Record<'days' | 'volume' | 'fade' | 'timeZone', string>>;

const DAYS = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const WARNINGS = {
  noSpeaker: "can't ring: no online computer can reach its speaker",
  usesFallback: 'will use its fallback, because its speaker is offline',
  noMusic: 'will shuffle the library, because its music is gone',
};
const FAILURES = {
  unreachable: 'no computer that was awake could reach the speaker',
  noOutput: "the speaker's computer had no audio output",
  muted: 'the speaker was muted',
  badMusic: "the speaker couldn't play the music",
  silent: "the speaker didn't start playing",
};

const usage = (message: string): PeerError => new PeerError('BAD_USAGE', printable(message));
const when = (at: number, { timeZone }: AlarmJson): string =>
  new Date(at).toLocaleString('en-GB', { timeZone, dateStyle: 'medium', timeStyle: 'short' });

/** Parses days such as `mon-fri,sun` into numbers, with 1 for Monday. A name needs at least two letters, and a range
 *  may wrap around the end of the week. */
function parseDays(text: string): number[] {
  const ranges = text.toLowerCase().replace('daily', 'mon-sun').split(',');
  const days = ranges.flatMap((range) => {
    const names = range.trim().split('-');
    const [from = -1, to = from] = names.map((name) => DAYS.findIndex((day) => name[1] && day.startsWith(name)));
    if (from < 0 || to < 0 || names.length > 2) throw usage(`invalid days '${text}'; use mon-fri, sat,sun or daily`);
    return Array.from({ length: ((to - from + 7) % 7) + 1 }, (_, i) => ((from + i) % 7) + 1);
  });
  return [...new Set(days)];
}

function numberOf(option: string, text: string | number, [min, max]: readonly [number, number]): number {
  if (/^\d+$/.test(`${text}`) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw usage(`${option} must be a whole number from ${min} to ${max}`);
}

async function chooseMusic(client: Client, profile: string, options: AddOptions): Promise<string> {
  const [kind, another] = (['playlist', 'album', 'mix', 'station'] as const).filter((one) => options[one]);
  if (another) throw usage(`use either --${kind} or --${another}`);
  if (!kind) return 'library';

  const asked = options[kind]?.join(' ') ?? '';
  if (kind === 'playlist') return `playlist:${(await findPlaylist(client, asked, profile)).id}`;
  if (kind === 'album') return `album:${(await findOne(client, 'albums', asked, 'change')).id}`;

  const mixes = kind === 'mix' ? (await client.api('GET /api/mixes', { query: { profile } })).mixes : undefined;
  const all = mixes?.map(({ key, title }) => ({ id: key, name: title })) ?? (await client.api('GET /api/stations'));
  const matches = all.filter(({ name }) => comparable(name).includes(comparable(asked)));
  const exact = matches.find(({ name }) => comparable(name) === comparable(asked));
  if (!matches[0]) throw new PeerError('NOT_FOUND', printable(`no ${kind} matches '${asked}'`));
  if (!exact && matches[1]) throw usage(`more than one ${kind} matches '${asked}'; use its full name`);
  return `${kind}:${(exact ?? matches[0]).id}`;
}

export async function add(typed: string, options: AddOptions): Promise<void> {
  const time = typed.padStart(5, '0');
  if (typed.length < 4 || !ALARM_TIME.test(time)) throw usage(`invalid time '${typed}'; use one like 7:00 or 19:30`);
  const settings = {
    timeZone: options.timeZone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone,
    days: options.days === undefined ? [] : parseDays(options.days),
    volume: numberOf('--volume', options.volume ?? ALARM_DEFAULTS.volume, [1, 100]),
    fadeSeconds: numberOf('--fade', options.fade ?? ALARM_DEFAULTS.fadeSeconds, [0, ALARM_FADE_SECONDS_MAX]),
  };

  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const music = await chooseMusic(client, profile, options);
  const device = (await findOnlineDevice(client, options.on?.join(' ') ?? '')).id;
  const fallback = options.fallback ? (await findOnlineDevice(client, options.fallback.join(' '))).id : null;

  const saved = await client.api('POST /api/alarms', { body: { profile, time, ...settings, music, device, fallback } });

  const alarm = (await client.api('GET /api/alarms', { query: { profile } })).find(({ id }) => id === saved.id);
  const next = alarm?.nextAtMs ? when(alarm.nextAtMs, alarm) : time;
  const notice = "A sleeping computer can't ring an alarm, so leave one awake that can play on this speaker.";
  tellWritten(options, { ...alarm, ...saved }, `Alarm set for ${next} (${settings.timeZone})\n${notice}`);
}

export async function list(options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  const alarms = await client.api('GET /api/alarms', { query: { profile } });
  if (options.json) return print(JSON.stringify(alarms));
  if (alarms.length === 0)
    return print(`${profile} has no alarms. To add one: ${commandFor('alarm add 7:00 --on SPEAKER')}`);

  const columns = Object.entries({ TIME: 0, DAYS: 1, SPEAKER: 1, MUSIC: 1, NEXT: 0, ID: 0 }).map(([name, share]) => ({
    name,
    share,
  }));

  const rings = await client.api('GET /api/alarms/ringing', { query: { profile } });
  const nextOf = (alarm: AlarmJson): string => {
    const ring = rings.find(({ id }) => id === alarm.id);
    if (ring) return ring.snoozedUntilMs ? `snoozed until ${when(ring.snoozedUntilMs, alarm)}` : 'ringing now';
    return alarm.nextAtMs ? when(alarm.nextAtMs, alarm) : 'off';
  };
  const rows = alarms.map((alarm) => [
    alarm.time,
    alarm.days.map((day) => DAYS[day - 1]?.slice(0, 3)).join() || 'once',
    alarm.deviceName,
    alarm.musicName ?? 'Library shuffle',
    nextOf(alarm),
    shortId(alarm.id),
  ]);
  print(table(columns, rows, lookOf(process.stdout)).join('\n'));

  for (const alarm of alarms) {
    const failure = alarm.missedBecause && entryFor(FAILURES, alarm.missedBecause);
    if (alarm.missedAtMs) print(`Missed alarm: ${when(alarm.missedAtMs, alarm)}${failure ? ` (${failure})` : ''}`);
    if (alarm.needsSpeaker) print(`The ${alarm.time} alarm is off, because its speaker's computer was forgotten.`);
    if (alarm.warning) print(`The ${alarm.time} alarm ${WARNINGS[alarm.warning]}.`);
  }
}

export async function remove(asked: string | undefined, options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const profile = await profileOf(client, options);
  // `asked[3]` requires at least four characters, as in 7:00.
  const [alarm, another] = (await client.api('GET /api/alarms', { query: { profile } })).filter(
    ({ id, time }) => asked === undefined || (asked[3] && (time === asked.padStart(5, '0') || id.startsWith(asked))),
  );
  if (!alarm) throw new PeerError('NOT_FOUND', `${profile} has no such alarm; see: ${commandFor('alarm list')}`);
  if (another) throw usage(`more than one alarm matches; use an ID from: ${commandFor('alarm list')}`);

  const removed = await client.api('POST /api/alarms/remove', { body: { profile, id: alarm.id } });
  tellWritten(options, removed, `Removed the ${alarm.time} alarm`);
}

export async function silence(action: 'snooze' | 'stop', options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const all = await client.api('GET /api/alarms/ringing', { query: { profile: await viewerOf(client, options) } });
  // Other people's ringing alarms count too. A snoozed alarm only counts for `stop`, and if it is the person's own.
  const possible = all.filter(({ isOwn, snoozedUntilMs }) => !snoozedUntilMs || (isOwn && action === 'stop'));
  // If the person has alarms of their own among these, the others are left alone, since someone may still need them.
  const rings = possible.some(({ isOwn }) => isOwn) ? possible.filter(({ isOwn }) => isOwn) : possible;
  if (rings.length === 0) throw new PeerError('NOT_FOUND', 'no alarm is ringing');

  for (const { id } of rings) await client.api(`POST /api/alarms/${action}`, { body: { id } });
  if (options.json) return print(JSON.stringify({ alarms: rings.length }));
  const stopped = rings.length === 1 ? 'Stopped the alarm' : `Stopped ${rings.length} alarms`;
  print(action === 'stop' ? stopped : 'Snoozed for nine minutes');
}
