// A library of any size: 20,000 songs with real tags, repeated under other artists, with covers and folders.
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { contentId, type EpochId, type FileId, type NetworkId, type PeerId, type SongId } from '../../lib/ids.ts';
import { NO_DETAILS } from '../../lib/music/file-details.ts';
import type { Tags } from '../../lib/music/song.ts';
import { CATALOG, readTable } from '../catalog-rows.ts';
import { type ForeignLog, operationOf, writeForeignLogs } from '../foreign-songs.ts';

export const NETWORK = 'bench-scale';
const REAL_SONGS = 20_000;
const SONGS_PER_ORIGIN = 100_000;
const FIRST_ADDED_MS = Date.UTC(2016, 0);
const ADDED_EVERY_MS = 60_000;

const rows = readTable(join(dirname(CATALOG), 'freemusi_tracks.csv')).slice(0, REAL_SONGS);

export interface ScaleSong {
  readonly tags: Tags;
  readonly durationMs: number;
  readonly folder: string;
}

export function songAt(index: number): ScaleSong {
  const { title, artist = '', album = '', albumartist = '', ...row } = rows[index % rows.length] ?? {};
  const round = Math.floor(index / rows.length);
  const renamed = (name: string): string => (round === 0 || name === '' ? name : `${name} ${round + 1}`);
  const whole = (name: string): number => Math.max(0, Math.round(Number(row[name]))) || 0;
  const tags = {
    title: title || 'unknown',
    artist: renamed(artist),
    album,
    albumArtist: renamed(albumartist),
    track: whole('track'),
    disc: whole('disc'),
    year: whole('year'),
    genre: row['genre'] ? [row['genre']] : [],
  };
  const folder = contentId(`folder/${round}/${albumartist}/${album}`);
  return { tags, durationMs: (whole('duration') || 245) * 1_000, folder };
}

/** The first two words of a title, an artist or an album. They are the same for every size. */
export function searchWords(index: number): string {
  const { title, artist, album } = songAt((index * 7_919) % rows.length).tags;
  return ([title, artist, album][index % 3] || title).split(' ').slice(0, 2).join(' ');
}

/** The ids of the song that `songAt` describes. */
export function idsAt(index: number): { readonly song: SongId; readonly file: FileId } {
  const first = index - (index % SONGS_PER_ORIGIN);
  const name = `${contentId(`origin/${first}`)}/${index - first + 1}`;
  return { song: contentId(`song/${name}`), file: contentId(`file/${name}`) };
}

export function* logsOf(songs: number): Generator<ForeignLog> {
  for (let first = 0; first < songs; first += SONGS_PER_ORIGIN) {
    const origin = contentId<PeerId>(`origin/${first}`);
    const epoch = contentId(`epoch/${first}`).slice(0, 16) as EpochId;
    const operations = Array.from({ length: Math.min(SONGS_PER_ORIGIN, songs - first) }, (_, i) => {
      const { tags, durationMs, folder } = songAt(first + i);
      const cover = { id: contentId(`cover/${folder}`), place: 'folder' } as const;
      const details = { ...NO_DETAILS, folder, cover, addedMs: FIRST_ADDED_MS + (first + i) * ADDED_EVERY_MS };
      const row = [tags.title, tags.artist, tags.album, tags.albumArtist, tags.track, tags.disc] as const;
      return operationOf(row, { origin, epoch, seq: i + 1 }, { tags, durationMs, details });
    });
    yield { origin, epoch, operations };
  }
}

/** A data folder that no peer has opened yet. It is kept between runs, so start peers on a copy. */
export async function cachedDataFolder(songs: number): Promise<string> {
  const folder = join(tmpdir(), 'spotify-peer-bench-scale', String(songs));
  if (existsSync(folder)) return folder;
  const unfinished = `${folder}.${process.pid}`;
  mkdirSync(unfinished, { recursive: true });
  try {
    await writeForeignLogs(unfinished, { network: NETWORK, id: contentId<NetworkId>(NETWORK), logs: logsOf(songs) });
    renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
  return folder;
}
