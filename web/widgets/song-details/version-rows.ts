// Describes the songs and albums that Split or merge lists.
import type { AlbumJson } from '../../../lib/api/library.ts';
import type { ComputerJson } from '../../../lib/api/machines.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { shownName } from '../../api/computer-names.ts';
import { readBy, titleOf, withVersion } from '../../components/names.ts';
import { clock, date, size, timeOfDay } from '../../locales/format.ts';
import { songDetails, albumPage as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import type { DescribedRow } from './distinct-rows.ts';
import { formatOf } from './formats.tsx';

function storedOn(ids: readonly (string | null)[], computers: readonly ComputerJson[]): string {
  const names = computers.filter(({ id }) => ids.includes(id)).map(shownName);
  return names.length > 0 ? songDetails.storedOn(names.join(', ')) : '';
}

const addedAt = (atMs = 0): string =>
  atMs > 0 ? words.addedAt(`${date(atMs)} ${new Date(atMs).getFullYear()}, ${timeOfDay(atMs)}`) : '';

export function songRow(song: SongJson, computers: readonly ComputerJson[]): DescribedRow {
  const { contributors = [], nameNumbers, track, year } = song;
  const conductors = contributors.filter(({ role }) => role === 'conductor').map(({ name }) => name);
  return {
    name: song.title,
    detail: [formatOf(song), clock(song.durationMs / 1000), song.album].filter(Boolean).join(' · '),
    facts: [
      conductors.join(', '),
      year > 0 ? String(year) : '',
      track > 0 ? words.trackNumber(track) : '',
      // A name that begins with the track number has no stored numbers.
      nameNumbers || track > 0 ? words.fileNumber(nameNumbers?.join('-') ?? String(track)) : '',
      storedOn(song.providers, computers),
      addedAt(song.addedAtMs),
      size(song.sizeBytes),
    ],
  };
}

/** Names a part of an album by its first song, because two parts often have equally many. */
export const partName = (first: SongJson, songs: number): string =>
  songs > 1 ? words.titleAndMore(titleOf(first), songs - 1) : titleOf(first);

/** A song among those of its album, which its number and length tell apart. */
export function choiceRow(song: SongJson, computers: readonly ComputerJson[]): DescribedRow {
  const { disc, track, durationMs } = song;
  const details = [disc > 1 && words.disc(disc), track > 0 && words.trackNumber(track), clock(durationMs / 1000)];
  return { ...songRow(song, computers), name: titleOf(song), detail: details.filter(Boolean).join(' · ') };
}

export const albumRow = (album: AlbumJson, computers: readonly ComputerJson[]): DescribedRow => ({
  name: album.name,
  detail: withVersion(album, [album.artist, readBy(album), common.songs(album.songs)].filter(Boolean).join(' · ')),
  facts: [
    album.year > 0 ? String(album.year) : '',
    clock(album.durationMs / 1000),
    storedOn([album.addedBy], computers),
    addedAt(album.addedAtMs),
    size(album.sizeBytes),
  ],
});
