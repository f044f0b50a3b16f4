// An album's storage locations, contributor and format.
import type { AlbumPageJson, TrackJson } from '../../../lib/api/library.ts';
import { computers, nameOf } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Panes } from '../../components/panes.tsx';
import { day, number } from '../../locales/format.ts';
import { albumPage as words, uploads } from '../../locales/later-texts.ts';
import { uploadersOf } from '../../state/uploads/uploaders.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

/** Names of the computers that are on and have every song. */
const holdersOf = (tracks: readonly TrackJson[]): string[] =>
  computers.value
    .filter(({ id, isOnline }) => isOnline && tracks.every(({ providers }) => providers.includes(id)))
    .map(({ name }) => name);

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

export function AlbumFacts({ album, tracks }: AlbumPageJson) {
  const holders = holdersOf(tracks);
  const copies = Math.min(...tracks.map(({ machines = 0 }) => machines));
  const from = album.addedBy === null ? undefined : nameOf(album.addedBy);
  const uploaders = uploadersOf(album.id, useQuery('GET /api/uploads', {}).value.value);
  if (lacksComputer()) return null;
  return (
    <dl class="facts">
      <dt>{words.kept}</dt>
      <dd>
        <Panes computers={copies} /> {holders.length > 0 ? words.keptOn(holders, copies) : words.keptInParts(copies)}
      </dd>
      <dt>{words.added}</dt>
      <dd>{from === undefined ? day(album.addedAtMs) : words.addedFrom(day(album.addedAtMs), from)}</dd>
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
