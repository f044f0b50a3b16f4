// The JSON in Cast messages. Replies are untrusted, so a field of the wrong type counts as missing.
import { CAST_TEXT_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Media, RendererStatus } from '../renderer.ts';
import { MEDIA } from './frames.ts';

export type Fields = Readonly<Record<string, unknown>>;

export interface App {
  readonly id: string;
  readonly sessionId: string;
  readonly transportId: string;
  /** Whether it is the default receiver, and ready for commands. */
  readonly isPlayer: boolean;
}

export interface DeviceStatus {
  /** Undefined while the device is idle. */
  readonly app: App | undefined;
  /** Undefined if the volume is fixed. */
  readonly percent: number | undefined;
  readonly isMuted: boolean;
}

export interface Playback extends RendererStatus {
  readonly mediaSessionId: number;
  readonly isBufferingStation: boolean;
  /** The items before and after the current one in the device's queue. */
  readonly otherItemIds: readonly number[];
}

/** Google's Default Media Receiver, which plays a URL and needs no registration. */
export const DEFAULT_RECEIVER = 'CC1AD845';
/** The photos on an idle TV. Old firmware doesn't mark this app as an idle screen. */
const BACKDROP = 'E8C28D3C';
const MUSIC_TRACK = 3;
const STATES = new Map<unknown, RendererStatus['state']>([
  ['IDLE', 'stopped'],
  ['PLAYING', 'playing'],
  ['PAUSED', 'paused'],
]);

export const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value ? (value as Fields) : {});
export const listOf = (value: unknown): Fields[] => (Array.isArray(value) ? value.map(fieldsOf) : []);
const textOf = (value: unknown): string => (typeof value === 'string' ? value.slice(0, CAST_TEXT_CHARACTERS_MAX) : '');
const numberOf = (value: unknown): number | undefined =>
  typeof value === 'number' && value >= 0 && value <= Number.MAX_SAFE_INTEGER ? value : undefined;

export function deviceStatusOf({ status }: Fields): DeviceStatus {
  const { applications, volume } = fieldsOf(status);
  const apps = listOf(applications)
    .filter(({ appId, isIdleScreen }) => appId === DEFAULT_RECEIVER || (isIdleScreen !== true && appId !== BACKDROP))
    .map(({ appId, sessionId, transportId, namespaces }) => ({
      id: textOf(appId),
      sessionId: textOf(sessionId),
      transportId: textOf(transportId),
      isPlayer: appId === DEFAULT_RECEIVER && listOf(namespaces).some(({ name }) => name === MEDIA),
    }));

  const { level, muted, controlType } = fieldsOf(volume);
  const share = controlType === 'fixed' ? undefined : numberOf(level);
  const percent = share === undefined ? undefined : Math.round(Math.min(share, 1) * 100);
  return { app: apps.find(({ isPlayer }) => isPlayer) ?? apps[0], percent, isMuted: muted === true };
}

/** Returns undefined if nothing is loaded. */
export function playbackOf({ status }: Fields): Playback | undefined {
  const [first = {}] = listOf(status);
  const { playerState, extendedStatus, loadingItemId, media, currentTime, items, currentItemId } = first;

  // The player calls itself idle while it opens a song, and may still report the position in the former one.
  const isOpening = playerState === 'IDLE' && Boolean(extendedStatus ?? loadingItemId);
  const state = isOpening ? 'loading' : (STATES.get(playerState) ?? 'loading');
  const mediaSessionId = numberOf(first['mediaSessionId']);
  if (mediaSessionId === undefined || state === 'stopped') return undefined;

  const { contentId, contentUrl, streamType } = fieldsOf((isOpening && fieldsOf(extendedStatus)['media']) || media);
  const itemIds = listOf(items).flatMap(({ itemId }) => numberOf(itemId) ?? []);
  return {
    state,
    url: textOf(contentUrl) || textOf(contentId),
    seconds: isOpening ? undefined : numberOf(currentTime),
    mediaSessionId,
    isBufferingStation: playerState === 'BUFFERING' && streamType === 'LIVE',
    otherItemIds: itemIds.some((id) => id === currentItemId) ? itemIds.filter((id) => id !== currentItemId) : [],
  };
}

export const mediaInformationOf = ({ url, contentType, durationMs, coverUrl, ...tags }: Media): Fields => ({
  contentId: url,
  contentType,
  ...(durationMs > 0 ? { streamType: 'BUFFERED', duration: durationMs / 1_000 } : { streamType: 'LIVE' }),
  metadata: {
    metadataType: MUSIC_TRACK,
    title: textOf(tags.title),
    artist: textOf(tags.artist),
    albumName: textOf(tags.album),
    ...(coverUrl !== undefined && { images: [{ url: coverUrl }] }),
  },
});
