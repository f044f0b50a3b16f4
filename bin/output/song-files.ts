// The lines of `search --files` that say where a song's files are. Paths are never cut, so that they can be copied.
import type { ComputerJson } from '../../lib/api/machines.ts';
import type { SongFileJson, SongJson } from '../../lib/api/songs.ts';
import { shortId } from '../../lib/ids.ts';
import { formatBytes, printable } from './text.ts';

export type LocatedSong = SongJson & { readonly originals: readonly SongFileJson[] };

const nameOf = ({ id, name, online }: Pick<ComputerJson, 'id' | 'name' | 'online'>): string =>
  `${name || shortId(id)}${online ? '' : ' (offline)'}`;

function originalLine(file: SongFileJson): string {
  const { codec, isCueImage, sizeBytes, computer, computerName, online, location } = file;
  const format = `${codec.toUpperCase()}${isCueImage ? ' with a cue sheet' : ''}, ${formatBytes(sizeBytes)}`;
  return `${format}, on ${nameOf({ id: computer, name: computerName, online })}${location ? `: ${location}` : ''}`;
}

/** The originals in all encodings, and then the copies of the listed one. */
export function fileLines(song: LocatedSong, computers: readonly ComputerJson[]): string[] {
  const { originals, providers, codec, sourceCodec = codec } = song;
  const owners = originals.filter(({ encoding }) => encoding === song.id).map(({ computer }): string => computer);
  const copies = computers
    .filter(({ id }) => providers.includes(id) && !owners.includes(id))
    .map((computer) => `${sourceCodec.toUpperCase()}, a copy on ${nameOf(computer)}`);
  return [...originals.map(originalLine), ...copies].map((line) => `  ${printable(line)}`);
}
