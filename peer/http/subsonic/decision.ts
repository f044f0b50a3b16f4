// Decides whether a music app can play a song as it is, and what it is converted to otherwise (OpenSubsonic's
// `transcoding` extension). Apps send bit rates in bits per second here, and in kilobits everywhere else.
import type { SongJson } from '../../../lib/api/songs.ts';
import { containerOf } from '../../../storage/scanner/formats/formats.ts';
import {
  convertedChannels,
  type FormatName,
  FORMATS,
  isFormat,
  limitedBySource,
  type SourceFormat,
  type Target,
  targetOf,
} from '../../streaming/ffmpeg/formats.ts';
import { type Content, Refusal } from './response.ts';

type Facts = Readonly<Record<string, unknown>>;

const factsOf = (value: unknown): Facts => (typeof value === 'object' && value !== null ? (value as Facts) : {});
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const textOf = (value: unknown): string => (typeof value === 'string' ? value.toLowerCase() : '');
/** An empty list means any. */
const allows = (list: unknown, ours: readonly string[]): boolean => {
  const texts = listOf(list).map(textOf);
  return texts.length === 0 || texts.some((text) => ours.includes(text));
};
/** Zero or a missing value means no limit. */
const limitOf = (value: unknown): number => (typeof value === 'number' && value > 0 ? value : Infinity);

/** Parses the app's description of what it can play. @param body JSON of any form */
function clientOf(body: unknown): Facts {
  try {
    return factsOf(JSON.parse(String(body)));
  } catch {
    throw new Refusal('parameterMissing', 'the body must be JSON describing what the app can play');
  }
}

/** Apps also call a container by its usual extension. */
const containersOf = ({ suffix = 'mp3' }: SongJson): string[] => [containerOf(suffix), suffix];
const codecsOf = ({ codec }: SongJson): string[] => (codec === 'wav' ? ['wav', 'pcm', 'pcm_s16le'] : [codec]);

function limitationsOf(client: Facts, codecs: readonly string[]): readonly Facts[] {
  const profiles = listOf(client['codecProfiles']).map(factsOf);
  return profiles
    .filter(({ name }) => codecs.includes(textOf(name)))
    .flatMap(({ limitations }) => listOf(limitations).map(factsOf));
}

const REASONS: Readonly<Record<string, string>> = {
  audioBitrate: 'AudioBitrateNotSupported',
  audioChannels: 'AudioChannelsNotSupported',
  audioSamplerate: 'AudioSamplerateNotSupported',
  audioBitdepth: 'AudioBitdepthNotSupported',
};

function isWithin(value: number, { comparison, values }: Facts): boolean {
  const numbers = listOf(values).map(Number);
  const [limit = value] = numbers;
  if (comparison === 'LessThanEqual') return value <= limit;
  if (comparison === 'GreaterThanEqual') return value >= limit;
  return numbers.includes(value) === (comparison !== 'NotEquals');
}

/** The reasons why an app cannot play a song as it is; empty if it can. An unknown property of the song is no
 *  reason. */
function reasonsAgainst(song: SongJson, source: Facts, client: Facts): string[] {
  const reasons = new Set<string>();
  const profiles =
    client['directPlayProfiles'] === undefined ? [{}] : listOf(client['directPlayProfiles']).map(factsOf);
  const sameCodec = profiles.filter(({ audioCodecs }) => allows(audioCodecs, codecsOf(song)));
  const playing = sameCodec.filter(
    ({ containers, protocols }) => allows(containers, containersOf(song)) && allows(protocols, ['http']),
  );
  if (sameCodec.length === 0) reasons.add('AudioCodecNotSupported');
  else if (playing.length === 0) reasons.add('ContainerNotSupported');
  else if (playing.every(({ maxAudioChannels }) => limitOf(maxAudioChannels) < (song.channels ?? 0)))
    reasons.add('AudioChannelsNotSupported');
  if (song.bitrate > limitOf(client['maxAudioBitrate'])) reasons.add('AudioBitrateNotSupported');
  for (const limitation of limitationsOf(client, codecsOf(song))) {
    const name = String(limitation['name']);
    const value = Object.hasOwn(REASONS, name) ? source[name] : undefined;
    if (typeof value === 'number' && !isWithin(value, limitation)) reasons.add(REASONS[name] as string);
  }
  return [...reasons];
}

const containerFor = (format: FormatName): string => (format === 'opus' ? 'ogg' : format);

/** The app's most preferred format among those that this computer can produce. */
function targetFor(client: Facts, able: ReadonlySet<FormatName>): Target | undefined {
  for (const { container, audioCodec, protocol, maxAudioChannels } of listOf(client['transcodingProfiles']).map(
    factsOf,
  )) {
    const format = textOf(audioCodec) || textOf(container);
    if (!isFormat(format) || !able.has(format) || limitOf(maxAudioChannels) < 2) continue;
    if (
      !['', 'http'].includes(textOf(protocol)) ||
      !['', format, containerFor(format), FORMATS[format].muxer].includes(textOf(container))
    )
      continue;
    const limits = limitationsOf(client, [format]).filter(
      ({ name, comparison }) => name === 'audioBitrate' && comparison === 'LessThanEqual',
    );
    const most = Math.min(
      limitOf(client['maxAudioBitrate']),
      limitOf(client['maxTranscodingAudioBitrate']),
      ...limits.map(({ values }) => limitOf(Number(listOf(values)[0]))),
    );
    return targetOf(format, most === Infinity ? 0 : Math.floor(most / 1_000));
  }
  return undefined;
}

const some = (value: number | undefined): number | undefined => value || undefined;

/** @param body the app's description of what it can play @param able the formats that this computer can produce */
export function decisionOf(
  song: SongJson & { readonly stored: SourceFormat },
  body: unknown,
  able: ReadonlySet<FormatName>,
): Content {
  const client = clientOf(body);
  const source = {
    protocol: 'http',
    container: containersOf(song)[0],
    codec: song.codec,
    audioChannels: some(song.channels),
    audioBitrate: song.bitrate,
    audioSamplerate: some(song.samplesPerSecond),
    audioBitdepth: some(song.bitsPerSample),
  };
  const reasons = reasonsAgainst(song, source, client);
  const wanted = targetFor(client, able);
  const target = wanted && limitedBySource(wanted, song.stored);
  const why =
    able.size === 0
      ? 'ffmpeg is not installed on this computer'
      : 'this computer cannot transcode to a format that the app supports';
  return {
    canDirectPlay: reasons.length === 0,
    canTranscode: target !== undefined,
    transcodeReason: reasons,
    errorReason: reasons.length === 0 || target ? '' : why,
    transcodeParams: reasons.length === 0 || !target ? ORIGINAL : `${target.format}-${target.kbps}`,
    sourceStream: source,
    transcodeStream: target && {
      protocol: 'http',
      container: containerFor(target.format),
      codec: target.format,
      audioChannels: convertedChannels(song.channels),
      audioBitrate: target.kbps * 1_000,
      audioSamplerate: target.format === 'opus' ? 48_000 : 44_100,
    },
  };
}

const ORIGINAL = 'raw';

/** @param parameters `transcodeParams` of a decision, maybe of another machine @returns undefined for the original */
export function targetOfDecision(parameters: string): Target | undefined {
  if (parameters === ORIGINAL) return undefined;
  const [format = '', kbps = ''] = parameters.split('-');
  if (!isFormat(format) || !/^\d{1,3}$/.test(kbps))
    throw new Refusal('other', 'transcodeParams must come from getTranscodeDecision');
  return targetOf(format, Number(kbps));
}
