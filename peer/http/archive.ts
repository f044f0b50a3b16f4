// Sends an album, playlist or folder as a ZIP archive of the original files. It is written while it is being sent, one
// song at a time, and isn't compressed because audio hardly shrinks.
import { extname } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { makeZip } from 'client-zip';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../lib/ids.ts';
import { FILE_STEM_BYTES_MAX } from '../../lib/limits.ts';
import type { Core } from '../core/core.ts';
import type { Viewer } from '../user-data/viewer.ts';
import { disposition, goneSignal } from './audio.ts';
import { openPlaylist, totalsWithin } from './playlist-scope.ts';
import { found, type ScopedCall } from './shared.ts';

export interface Archive {
  readonly name: string;
  readonly songs: readonly SongJson[];
  /** Each file name's prefix. Positions are also used if the track numbers don't give the order. */
  readonly numbering: 'position' | 'track';
}

interface Exchange {
  readonly core: Core;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

/** @throws PeerError NOT_FOUND */
export async function albumArchive({ scope }: ScopedCall, id: string): Promise<Archive> {
  const { album, tracks } = found(await scope.library.album(id), 'album');
  const name = [album.artist, album.name].filter(Boolean).join(' - ');
  return { name, songs: await tracks.toArray(), numbering: 'track' };
}

/** Leaves out songs that are gone or outside the limit. */
export async function listArchive({ scope }: ScopedCall, name: string, ids: readonly SongId[]): Promise<Archive> {
  const songs = await scope.songs.list(ids);
  return { name, songs: await songs.toArray(), numbering: 'position' };
}

/** @throws PeerError NOT_FOUND, also for a playlist that the caller may not see */
export async function playlistArchive(call: ScopedCall, viewer: Viewer, id: PlaylistId): Promise<Archive> {
  const playlist = await openPlaylist(call, viewer, id);
  return listArchive(call, playlist.shownName, (await totalsWithin(call, playlist)).songs);
}

/** Replaces the characters that Windows, macOS or Linux refuse in a file name, and shortens it to fit. */
function safeStem(text: string): string {
  const safe = text.toWellFormed().replace(/[\p{Cc}"*/:<>?\\|]|^\./gu, '_');
  const { read } = new TextEncoder().encodeInto(safe, new Uint8Array(FILE_STEM_BYTES_MAX));
  return safe.slice(0, read);
}

function areInTrackOrder(songs: readonly SongJson[]): boolean {
  return songs.every(({ disc, track }, index) => {
    const before = songs[index - 1];
    return track > 0 && (!before || ((disc || 1) - (before.disc || 1) || track - before.track) > 0);
  });
}

/** File names without extensions. Each starts with its own number, so none repeats or is reserved, like "CON". */
function stemsOf({ songs, numbering }: Archive): string[] {
  const digits = Math.max(2, String(songs.length).length);
  const hasDiscs = songs.some(({ disc }) => disc > 1);
  const isByTrack = numbering === 'track' && areInTrackOrder(songs);

  return songs.map(({ disc, track, artist, title }, index) => {
    const number = String(isByTrack ? track : index + 1).padStart(digits, '0');
    const prefix = isByTrack && hasDiscs ? `${disc || 1}-${number}` : number;
    return safeStem([prefix, artist, title].filter(Boolean).join(' - '));
  });
}

async function* filesOf(core: Core, archive: Archive, gone: AbortSignal) {
  const stems = stemsOf(archive);
  for (const [index, { id }] of archive.songs.entries()) {
    const source = found(await core.audio(id as SongId, { original: true, exact: false, signal: gone }), 'song');
    // client-zip abandons its input when it is cancelled, so the signal has to close the song. Read errors still
    // reach client-zip through the iterator.
    const input = Readable.from(source.read(0, source.bytes, gone), { objectMode: false, signal: gone });
    input.on('error', () => undefined);
    yield { name: `${stems[index]}${extname(source.fileName)}`, input };
  }
}

/** @throws PeerError SONG_UNAVAILABLE rather than send an archive with songs missing */
export async function sendArchive({ core, request, reply }: Exchange, archive: Archive): Promise<null> {
  const { streaming } = await core.session();
  const offline = archive.songs.find(({ machines }) => machines === 0);
  if (offline) {
    const why = await streaming.whyUnavailable(offline.id as SongId);
    throw new PeerError('SONG_UNAVAILABLE', `cannot download the song ${offline.title}: ${why}`);
  }

  const gone = goneSignal(reply);
  // Once the header is sent, it is too late to give a reason.
  const [first] = archive.songs;
  if (first && request.method !== 'HEAD')
    await streaming.readinessOf(found(await streaming.encoding(first.id as SongId, {}), 'song'))(gone);

  reply.headers({
    'accept-ranges': 'none',
    'content-disposition': disposition('attachment', `${safeStem(archive.name)}.zip`),
    'content-type': 'application/zip',
  });

  reply.hijack();
  const { raw } = reply;
  raw.writeHead(200, reply.getHeaders() as Record<string, string>);
  if (request.method === 'HEAD') raw.end();
  // After an error the connection is closed early, which tells the app that the archive is incomplete.
  else await pipeline(Readable.fromWeb(makeZip(filesOf(core, archive, gone))), raw).catch(() => undefined);
  return null;
}
