// A queue holds an internet radio station in place of a song.
import type { SongJson } from '../api/songs.ts';

/** "ICY" and three zero bytes. It identifies a station even after it has been removed. */
export const STATION_PREFIX = '494359000000';

export const isStationId = (id: string | undefined): boolean => id?.startsWith(STATION_PREFIX) === true;

export const stationAsSong = ({ id, name }: { readonly id: string; readonly name: string }): SongJson => ({
  ...{ id, title: name, isStation: true, artist: '', album: '', albumArtist: '', genre: [], codec: '' },
  ...{ track: 0, disc: 0, year: 0, durationMs: 0, bitrate: 0, sizeBytes: 0, providers: [], files: [] },
});

/** The source of a queue that plays a station. Its address also opens in the web app of older releases. */
export const stationSource = ({
  id,
  name,
}: Pick<SongJson, 'id'> & { readonly name: string }): { name: string; href: string } => ({
  name,
  href: `/stations?id=${id}`,
});
