// An album's artists, size, date, contributor and format.
import type { AlbumJson, AlbumPageJson, TrackJson } from '../../../lib/api/library.ts';
import { useQuery } from '../../api/use-query.ts';
import { day, number } from '../../locales/format.ts';
import { albumPage as words, uploads } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { withVersion } from '../../components/names.ts';
import { onlyBooks } from '../../state/library/book-progress.ts';
import { uploadersOf } from '../../state/uploads/uploaders.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

const sizeOf = (bytes: number): string =>
  bytes < 1e9 ? `${number(Math.max(1, Math.round(bytes / 1e6)))} MB` : `${number(Math.round(bytes / 1e8) / 10)} GB`;

const soundOf = (tracks: readonly TrackJson[]): string => {
  const formats = [...new Set(tracks.map(({ codec, sourceCodec = codec }) => sourceCodec.toUpperCase()))];
  const rates = [...new Set(tracks.map(({ samplesPerSecond = 0 }) => samplesPerSecond))];
  const [rate = 0] = rates;
  return [...formats, rates.length === 1 && rate > 0 ? `${number(rate / 1000)} kHz` : undefined]
    .filter(Boolean)
    .join(', ');
};

/** An album's number of songs, or a book's length. */
export const extentOf = (album: AlbumJson): string =>
  onlyBooks([album]).length > 0 ? common.length(album.durationMs) : common.songs(album.songs);

/** @param count how many songs, chapters or episodes it has */
export const AlbumBy = ({ album, count }: { readonly album: AlbumJson; readonly count: string | undefined }) => (
  <p class="by">
    {album.artists.length === 0 && <b dir="auto">{album.artist || common.unknownArtist}</b>}
    {album.artists.map(({ id, name }, i) => (
      <span key={id}>
        {i > 0 && ', '}
        <a href={`/artists/${id}`} dir="auto">
          <b>{name}</b>
        </a>
      </span>
    ))}
    {' · '}
    <span class="soft">
      {[withVersion(album), album.year || undefined, count, common.length(album.durationMs)].filter(Boolean).join(', ')}
    </span>
  </p>
);

export function AlbumFacts({ album, tracks }: AlbumPageJson) {
  const uploaders = uploadersOf(album.id, useQuery('GET /api/uploads', {}).value.value);
  if (lacksComputer()) return null;
  return (
    <dl class="facts">
      <dt>{words.added}</dt>
      <dd>{day(album.addedAtMs)}</dd>
      {uploaders.length > 0 && (
        <>
          <dt>{uploads.uploadedBy}</dt>
          <dd>{uploaders.join(', ')}</dd>
        </>
      )}
      <dt>{words.sound}</dt>
      <dd>
        {soundOf(tracks)}, {sizeOf(album.sizeBytes)}
      </dd>
    </dl>
  );
}
