// Remembers the recent calls to network speakers for `doctor --report`. People publish that report, and names, URLs and
// error messages contain private data, so an exchange holds only numbers and words of our own.
import { LRUCache } from 'lru-cache';
import type { ExchangeJson, SpeakerLogJson } from '../../lib/api/computer.ts';
import { PeerError } from '../../lib/errors.ts';
import { RENDERERS_MAX, SPEAKER_EXCHANGES_MAX } from '../../lib/limits.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Media, Renderer, RendererStatus } from './renderer.ts';

/** The methods that are recorded, and the list that each goes to. Polls have their own, so they displace no command. */
const LISTS = {
  status: 'status',
  volume: 'volume',
  contentTypes: 'formats',
  load: 'commands',
  loadNext: 'commands',
  play: 'commands',
  pause: 'commands',
  stop: 'commands',
  seek: 'commands',
  setVolume: 'commands',
  unmute: 'commands',
} as const satisfies Partial<Record<keyof Renderer, string>>;
type Action = keyof typeof LISTS;

const FORMAT =
  /^(audio|application)\/(x-)?(aac|aiff|alac|flac|l16|l24|m4a|mp[34]|mpeg|ms-wma|ogg|opus|vorbis|wave?|webm)\b/i;
const PROTOCOL_ERROR = /\b(UPnP error|HTTP status) \d{1,4}(?=\))/g;

type Facts = Omit<ExchangeJson, 'agoMs' | 'calls' | 'tookMs'>;

interface Entry {
  readonly serial: number;
  readonly startedAt: Millis;
  facts: Facts;
  calls: number;
  tookMs?: Millis;
}

const formatsIn = (types: readonly string[]): string[] => [
  ...new Set(types.flatMap((type) => FORMAT.exec(type)?.[0].toLowerCase() ?? [])),
];

const whole = (value: unknown): number | undefined =>
  typeof value === 'number' && Number.isFinite(value) ? Math.max(0, Math.round(value)) : undefined;

const failureOf = (error: unknown): Partial<Facts> =>
  error instanceof PeerError
    ? { outcome: error.code, protocolError: error.message.match(PROTOCOL_ERROR)?.at(-1) }
    : { outcome: 'INTERNAL' };

/** Polls of a playing song count as repeats, although its position advances. */
const repeatKey = (facts: Facts): string =>
  JSON.stringify(facts.action === 'status' ? { ...facts, seconds: Math.sign(facts.seconds ?? -1) } : facts);

/** Null if the model has unusual characters or contains the speaker's name, which its owner may have chosen. A name
 *  with a model number, such as "Hegel H150", is taken to be the factory's, and so isn't private. */
function modelOf({ model = '', name }: Renderer): string | null {
  const repeatsName = model.toLowerCase().includes(name.toLowerCase()) && !/[A-Z]-?\d/.test(name);
  return /^[\w .,+&()-]{1,100}$/.test(model) && !repeatsName ? model : null;
}

const protocolOf = ({ id }: Renderer): SpeakerLogJson['protocol'] =>
  /^uuid:/i.test(id) ? 'upnp' : id.startsWith('cast') ? 'cast' : 'other';

class Exchanges {
  readonly #clock: Clock;
  readonly #lists: Record<(typeof LISTS)[Action], Entry[]> = { status: [], volume: [], formats: [], commands: [] };
  /** Serial numbers by URL. */
  readonly #tracks = new LRUCache<string, string>({ max: SPEAKER_EXCHANGES_MAX });
  #trackCount = 0;
  #callCount = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async record(action: Action, argument: unknown, call: () => Promise<unknown>): Promise<unknown> {
    const list = this.#lists[LISTS[action]];
    const facts = { action, outcome: 'pending', ...this.#describeCall(action, argument) };
    const entry: Entry = { serial: (this.#callCount += 1), startedAt: this.#clock.now(), facts, calls: 1 };
    if (list.push(entry) > SPEAKER_EXCHANGES_MAX) list.shift();

    try {
      const result = await call();
      this.#finish(list, entry, { outcome: 'ok', ...this.#describeResult(action, result) });
      return result;
    } catch (error) {
      this.#finish(list, entry, failureOf(error));
      throw error;
    }
  }

  list(): ExchangeJson[] {
    const entries = Object.values(this.#lists).flat();
    return entries
      .sort((a, b) => a.serial - b.serial)
      .map(({ startedAt, facts, calls, tookMs }) => {
        const agoMs = Math.round(this.#clock.now() - startedAt);
        return { agoMs, ...facts, calls, tookMs: tookMs ?? agoMs };
      });
  }

  /** Records a call's result, and merges the call into the previous entry of its list if it only repeats that one. */
  #finish(list: Entry[], entry: Entry, result: Partial<Facts>): void {
    entry.facts = { ...entry.facts, ...result };
    entry.tookMs = Math.round(this.#clock.now() - entry.startedAt);

    const index = list.indexOf(entry);
    const previous = list[index - 1];
    if (!previous || repeatKey(previous.facts) !== repeatKey(entry.facts)) return;
    // The first poll after a command keeps its own entry, because it shows whether the command had an effect.
    const { commands } = this.#lists;
    if (list !== commands && (commands.at(-1)?.serial ?? 0) > previous.serial) return;

    previous.facts = entry.facts;
    previous.calls += entry.calls;
    previous.tookMs = Math.max(previous.tookMs ?? 0, entry.tookMs);
    list.splice(index, 1);
  }

  #describeCall(action: Action, argument: unknown): Partial<Facts> {
    if (action === 'seek') return { seconds: whole(argument) };
    if (action === 'setVolume') return { percent: whole(argument) };
    if (action !== 'load' && action !== 'loadNext') return {};
    if (argument === undefined) return { track: 'none' };
    const { url, contentType } = argument as Media;
    if (!this.#tracks.has(url)) this.#tracks.set(url, String((this.#trackCount += 1)));
    return { track: this.#tracks.get(url), formats: formatsIn([contentType]) };
  }

  #describeResult(action: Action, result: unknown): Partial<Facts> {
    if (action === 'volume') return { percent: whole(result) };
    if (action === 'contentTypes') return { formats: formatsIn(result as readonly string[]) };
    if (action !== 'status') return {};
    const { state, url, seconds } = result as RendererStatus;
    return { state, track: url === '' ? 'none' : (this.#tracks.get(url) ?? 'other'), seconds: whole(seconds) };
  }
}

export class SpeakerLog {
  readonly #clock: Clock;
  /** By renderer id. A lost speaker stays, because its last exchanges may say what went wrong. */
  readonly #speakers = new LRUCache<string, { renderer: Renderer; exchanges: Exchanges }>({ max: RENDERERS_MAX });

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns a renderer that behaves the same, and whose calls are recorded. */
  wrap(renderer: Renderer): Renderer {
    const exchanges = this.#speakers.get(renderer.id)?.exchanges ?? new Exchanges(this.#clock);
    const speaker = { renderer, exchanges };
    this.#speakers.set(renderer.id, speaker);

    return new Proxy(renderer, {
      get: (_, key) => {
        const value: unknown = Reflect.get(renderer, key);
        if (typeof value !== 'function') return value;
        if (!Object.hasOwn(LISTS, key)) return value.bind(renderer);
        return (...args: unknown[]) => {
          this.#speakers.set(renderer.id, speaker);
          return exchanges.record(key as Action, args[0], () => value.apply(renderer, args));
        };
      },
    });
  }

  list(): SpeakerLogJson[] {
    return [...this.#speakers.values()].map(({ renderer, exchanges }) => ({
      protocol: protocolOf(renderer),
      model: modelOf(renderer),
      exchanges: exchanges.list(),
    }));
  }
}
