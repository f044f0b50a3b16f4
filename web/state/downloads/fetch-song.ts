// Stores one song in a format that this browser can play, with its pictures, lyrics and chapters.
import type { SongJson } from '../../../lib/api/songs.ts';
import { ApiError, fetchFromComputer, readApiError, urlOf } from '../../api/client.ts';
import { lyricsRequest } from '../../api/lyrics.ts';
import type { DownloadStore, StoredAudio } from '../../storage/downloads.ts';
import { fetchAudio } from '../engine/conversion.ts';
import { BITRATES } from '../engine/quality.ts';
import { isUnsupported } from '../engine/versions.ts';
import { storeChapters } from './chapters.ts';

/** A download is aborted after this long without data, because a lost connection gives no error. */
const SILENCE_MS = 10_000;
/** Bytes that are collected before they go into a blob, which the browser may keep on disk. */
const PIECE_BYTES = 4 * 2 ** 20;

export interface Wanted {
  readonly song: SongJson;
  /** Undefined for the original. */
  readonly kbpsMax: number | undefined;
  /** Whether it is wanted only because it is coming up in the queue, and not for a downloaded list. */
  readonly isAhead: boolean;
}

export interface Transfer {
  readonly cancel: AbortController;
  /** @param share of the song that has arrived. It is an estimate, and may exceed 1, if the song is being transcoded. */
  readonly onProgress: (share: number) => void;
}

async function readAll(response: Response, expectedBytes: number, { cancel, onProgress }: Transfer): Promise<Blob> {
  const reader = (response.body as ReadableStream<Uint8Array<ArrayBuffer>>).getReader();
  const pieces: Blob[] = [];
  const parts: BlobPart[] = [];
  for (let bytes = 0; ;) {
    const timer = setTimeout(() => cancel.abort(), SILENCE_MS);
    const { value } = await reader.read().finally(() => clearTimeout(timer));
    if (!value) break;
    parts.push(value);
    if ((bytes += value.length) > PIECE_BYTES * (pieces.length + 1)) pieces.push(new Blob(parts.splice(0)));
    onProgress(bytes / expectedBytes);
  }
  return new Blob([...pieces, ...parts], { type: response.headers.get('content-type') ?? '' });
}

async function audioOf(wanted: Wanted, transfer: Transfer): Promise<StoredAudio> {
  const { song, kbpsMax = Infinity, isAhead } = wanted;
  const kbps =
    isUnsupported(song) || Math.round(song.bitrate / 1_000) > kbpsMax ? Math.min(kbpsMax, BITRATES.high) : undefined;
  const path = urlOf('GET /api/songs/:id/audio', {
    params: { id: song.id },
    query: kbps ? { transcode: 'mp3', kbps } : {},
  });
  try {
    // This header marks a download, so that the computer transcodes for listeners first.
    const headers = { accept: 'application/octet-stream' };
    // Songs in the HTTP cache would push out the launcher, the page that opens the app offline.
    const response = await fetchAudio(path, { headers, signal: transfer.cancel.signal, cache: 'no-store' });
    if (!response.ok) throw await readApiError(response);
    const length = response.headers.get('content-length');
    const estimate = kbps ? (kbps * song.durationMs) / 8 : song.sizeBytes;
    const blob = await readAll(response, Number(length ?? estimate), transfer);
    if (blob.size < Number(length ?? 1)) throw new Error('the download broke off');
    return { blob, etag: response.headers.get('etag'), kbps, isAhead };
  } catch (error) {
    // If the song can't be transcoded, the original will do, as long as this browser can play it.
    if (error instanceof ApiError && kbps && !isUnsupported(song))
      return audioOf({ ...wanted, kbpsMax: undefined }, transfer);
    throw error;
  }
}

/** The ids of a song's cover and of its artists' pictures. */
export const picturesOf = ({ cover, artistPictures = [] }: SongJson): string[] => [
  ...(cover ? [cover] : []),
  ...artistPictures.map(({ picture }) => picture),
];

/** Returns the blob to store, if any. An empty one marks lyrics that have yet to be looked up. */
async function contentOf(response: Response): Promise<Blob | undefined> {
  if (response.ok) return response.blob();
  return (await readApiError(response)).code === 'NOT_LOOKED_UP' ? new Blob() : undefined;
}

async function storeExtras(song: SongJson, store: DownloadStore, signal: AbortSignal): Promise<void> {
  const keep = async (kind: 'covers' | 'lyrics', key: string, path: string): Promise<void> => {
    if (await store.get(kind, key)) return;
    const response = await fetchFromComputer(path, { signal }).catch(async (error: unknown) => {
      // Another song of the album may have stored the cover meanwhile.
      if (!(await store.get(kind, key))) throw error;
    });
    const blob = response && (await contentOf(response));
    if (blob && !signal.aborted) await store.set(kind, key, blob);
  };
  await storeChapters(song, store);
  await keep('lyrics', song.id, urlOf('GET /api/songs/:id/lyrics', lyricsRequest(song.id, { mayLookUp: false })));
  for (const id of picturesOf(song))
    await keep('covers', id, urlOf('GET /api/covers/:id', { params: { id }, query: { size: 320 } }));
}

/** @returns the audio as it was read back from the store */
export async function storeSong(wanted: Wanted, store: DownloadStore, transfer: Transfer): Promise<StoredAudio> {
  const { song } = wanted;
  const { cancel } = transfer;
  const [audio] = await Promise.all([audioOf(wanted, transfer), storeExtras(song, store, cancel.signal)]);
  cancel.signal.throwIfAborted();
  await store.set('audio', song.id, audio);
  const stored = await store.audio(song.id);
  if (!stored) throw new DOMException('the browser did not keep the song', 'DataError');
  return stored;
}
