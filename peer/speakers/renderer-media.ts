// Creates the URLs at which a renderer fetches a song and its cover from this computer.
import type { Output } from '../../lib/api/request.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Core } from '../core/core.ts';
import { dlnaFeatures } from '../streaming/dlna.ts';
import type { Playable, PlayUrls } from '../streaming/play-urls.ts';
import type { RendererFormat } from '../streaming/renderer-format.ts';
import type { SpeakerHost } from './outputs.ts';
import type { SongMedia } from './renderer-startup.ts';
import type { Renderer } from './renderer.ts';

/** Bandwidth is no concern on a LAN. */
const MP3_KBPS = 320;

export interface MediaRequest {
  readonly song: SongId;
  /** The renderer's IP address. Nobody else may use the URLs. */
  readonly client: string;
  readonly contentTypes: readonly string[];
  readonly fromMs: Millis;
  readonly signal?: AbortSignal;
}

/** @throws PeerError NEEDS_FFMPEG, NOT_FOUND */
export async function createRendererPaths(
  core: Core,
  playUrls: PlayUrls,
  { song, client, contentTypes, fromMs, signal }: MediaRequest,
): Promise<{ readonly paths: Output<'POST /api/renderer-media'>; readonly format: RendererFormat }> {
  const known = await core.songs.get(song);
  const { streaming } = await core.session();
  const encoding = known && (await streaming.encoding(song, { signal }));
  if (!known || !encoding) throw new PeerError('NOT_FOUND', 'there is no such song');

  const { cover = null } = known;
  const format = await streaming.rendererFormat(encoding, { contentTypes, fromMs });
  // The renderer is told the content type in advance, so the URL must stay with this encoding.
  const playable = { song: encoding.id, requested: song, exact: true, original: false };
  const { url } = playUrls.create({ ...playable, ...conversionTo(format), renderer: { format, cover } }, client);

  const paths = {
    path: `${url}.${format.suffix}`,
    coverPath: cover === null ? null : `${url}/cover.jpg`,
    contentType: format.contentType,
    startMs: format.startMs,
  };
  return { paths, format };
}

/** @throws PeerError NEEDS_FFMPEG, NOT_FOUND */
export async function createMedia(
  { core, http }: SpeakerHost,
  { renderer, contentTypes }: { readonly renderer: Renderer; readonly contentTypes: readonly string[] },
  song: SongJson,
  fromSeconds: number,
): Promise<SongMedia> {
  const { paths, format } = await (song.isStation ? createStationPaths : createRendererPaths)(core, http.playUrls, {
    song: song.id as SongId,
    client: renderer.host,
    contentTypes,
    fromMs: Math.round(fromSeconds * 1_000),
  });

  const { path, coverPath, contentType, startMs } = paths;
  // Renderers can't resolve .local names.
  const origin = Object.assign(new URL(http.url), { hostname: renderer.localHost }).origin;
  return {
    url: origin + path,
    contentType,
    dlnaFeatures: dlnaFeatures(format),
    wasRequested: () => http.playUrls.wasUsed(path),
    ...(song.isStation && {
      isLive: true,
      isFlowing: () => http.playUrls.isFlowing(path),
      hasDropout: core.hooks.stations.watchForDropout(song.id as SongId),
    }),
    startSeconds: startMs / 1_000,
    durationMs: Math.max(0, song.durationMs - startMs),
    title: song.title,
    artist: song.artist,
    album: song.album,
    coverUrl: coverPath === null ? undefined : origin + coverPath,
  };
}

const createStationPaths: typeof createRendererPaths = async (core, playUrls, { song, client }) => {
  const { suffix, contentType } = await core.hooks.stations.probe(song);
  const format = { kind: 'live', suffix, contentType, startMs: 0 } as const;
  const { url } = playUrls.create({ song, original: false, renderer: { format, cover: null } }, client);
  return { paths: { path: `${url}.${suffix}`, coverPath: null, contentType, startMs: 0 }, format };
};

function conversionTo({ kind, startMs: fromMs }: RendererFormat): Pick<Playable, 'basicWav' | 'transcoding'> {
  if (kind === 'mp3') return { transcoding: { format: 'mp3', kbps: MP3_KBPS, fromMs } };
  return kind === 'wav' ? { basicWav: { fromMs } } : {};
}
