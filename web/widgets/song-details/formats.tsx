// The encodings of a song, and the computers that have each of them.
import type { ComputerJson } from '../../../lib/api/machines.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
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

function Format({ song, computers }: { readonly song: SongJson; readonly computers: readonly ComputerJson[] }) {
  const codec = song.sourceCodec ?? song.codec;
  const names = computers
    .filter(({ id }) => song.providers.includes(id))
    .map(({ id, name, online }) => (online ? shownName({ id, name }) : words.offline(shownName({ id, name }))));
  return (
    <li class="line">
      <div>
        <b>{(codec || song.suffix)?.toUpperCase()}</b>
        <p class="soft small">{qualityOf(song)}</p>
        {names.length > 0 && <p class="small">{words.storedOn(names.join(', '))}</p>}
      </div>
      <Button icon="download" class="push" onClick={() => void download(song).catch(showError)}>
        {songMenu.download}
      </Button>
    </li>
  );
}

function OtherFormat({ id, computers }: { readonly id: string; readonly computers: readonly ComputerJson[] }) {
  const { value: song } = useQuery('GET /api/songs/:id', { params: { id } }).value;
  return song === undefined ? null : <Format song={song} computers={computers} />;
}

export function Formats({ song }: { readonly song: SongJson }) {
  const { value: computers = [] } = useQuery('GET /api/computers', {}, ['members']).value;
  return (
    <ul class="song-formats">
      <Format song={song} computers={computers} />
      {song.versions?.map((id) => (
        <OtherFormat key={id} id={id} computers={computers} />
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
