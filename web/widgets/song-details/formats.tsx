// The encodings of a song, and where the originals and copies of each are.
import { useEffect, useState } from 'preact/hooks';
import type { ComputerJson } from '../../../lib/api/machines.ts';
import type { SongFileJson, SongJson } from '../../../lib/api/songs.ts';
import { api } from '../../api/client.ts';
import { shownName } from '../../api/computer-names.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { number, size } from '../../locales/format.ts';
import { songDetails as words } from '../../locales/later-texts.ts';
import { songMenu } from '../../locales/texts.ts';
import { download } from './download.ts';

/** A track of a cue sheet is streamed as WAV, so its bit rate and size are not those of its source. */
const qualityOf = ({ sourceCodec, bitrate, samplesPerSecond, bitsPerSample, channels, sizeBytes }: SongJson): string =>
  [
    !sourceCodec && bitrate > 0 && `${number(Math.round(bitrate / 1_000))} kbps`,
    samplesPerSecond && `${number(samplesPerSecond / 1_000)} kHz`,
    bitsPerSample && words.bits(bitsPerSample),
    channels && words.channels(channels),
    !sourceCodec && size(sizeBytes),
  ]
    .filter(Boolean)
    .join(' · ');

interface Whereabouts {
  readonly computers: readonly ComputerJson[];
  /** The originals of all encodings; undefined until a computer has listed them. */
  readonly files: readonly SongFileJson[] | undefined;
}

const nameOf = (computer: ComputerJson): string =>
  computer.online ? shownName(computer) : words.offline(shownName(computer));

/** The computers with originals of one encoding, their paths, and then the computers that only have a copy. */
function Places({ song, computers, files }: Whereabouts & { readonly song: SongJson }) {
  const originalsOn = ({ id }: ComputerJson): readonly SongFileJson[] =>
    files?.filter(({ encoding, computer }) => encoding === song.id && computer === id) ?? [];
  const owners = computers.filter((computer) => originalsOn(computer).length > 0);
  const others = computers.filter((computer) => song.providers.includes(computer.id) && !owners.includes(computer));
  const otherNames = others.map(nameOf).join(', ');

  return (
    <div class="song-places small">
      {owners.map((computer) => (
        <div key={computer.id}>
          <p>{words.originalsOn(originalsOn(computer).length, nameOf(computer))}</p>
          {originalsOn(computer).map(
            ({ location }, i) =>
              location && (
                <p key={i} class="song-path soft" dir="ltr">
                  {location}
                </p>
              ),
          )}
        </div>
      ))}
      {others.length > 0 && <p>{files ? words.copiesOn(others.length, otherNames) : words.storedOn(otherNames)}</p>}
    </div>
  );
}

function Format({ song, ...whereabouts }: Whereabouts & { readonly song: SongJson }) {
  const codec = song.sourceCodec ?? song.codec;
  return (
    <li>
      <div class="line">
        <div>
          <b>{(codec || song.suffix)?.toUpperCase()}</b>
          <p class="soft small">{qualityOf(song)}</p>
        </div>
        <Button icon="download" class="push" onClick={() => void download(song).catch(showError)}>
          {songMenu.download}
        </Button>
      </div>
      <Places song={song} {...whereabouts} />
    </li>
  );
}

function OtherFormat({ id, ...whereabouts }: Whereabouts & { readonly id: string }) {
  const { value: song } = useQuery('GET /api/songs/:id', { params: { id } }).value;
  return song === undefined ? null : <Format song={song} {...whereabouts} />;
}

/** Asks again whenever the song has been fetched again. Without a connection, the files stay unknown. */
function useFiles(song: SongJson): Whereabouts['files'] {
  const [files, setFiles] = useState<Whereabouts['files']>();
  useEffect(() => {
    const gone = new AbortController();
    api('POST /api/songs/files', { body: { songs: [song.id] }, signal: gone.signal }).then(
      (response) => setFiles(response.files),
      () => undefined,
    );
    return () => gone.abort();
  }, [song]);
  return files;
}

export function Formats({ song }: { readonly song: SongJson }) {
  const { value: computers = [] } = useQuery('GET /api/computers', {}, ['members']).value;
  const files = useFiles(song);
  return (
    <ul class="song-formats">
      <Format song={song} computers={computers} files={files} />
      {song.versions?.map((id) => (
        <OtherFormat key={id} id={id} computers={computers} files={files} />
      ))}
    </ul>
  );
}

/** Such as "MP3 · 320 kbps". */
export const formatOf = ({
  codec,
  sourceCodec,
  bitrate,
}: Pick<SongJson, 'codec' | 'sourceCodec' | 'bitrate'>): string =>
  [(sourceCodec ?? codec).toUpperCase(), !sourceCodec && bitrate > 0 && `${number(Math.round(bitrate / 1_000))} kbps`]
    .filter(Boolean)
    .join(' · ');
