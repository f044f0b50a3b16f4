// The outcome of an upload: its files, the computers that hold them, and whether the person's own copy may go.
import type { VNode } from 'preact';
import { placesOf } from '../../../lib/api/upload-places.ts';
import type { UploadJson, UploadResultJson } from '../../../lib/api/uploads.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { Icon } from '../../components/icon.tsx';
import { uploads as words } from '../../locales/later-texts.ts';

export const AlbumLinks = ({ albums }: Pick<UploadJson, 'albums'>): VNode => (
  <ul>
    {albums.map(({ id, title, artist }, i) => {
      const name = [title, artist].filter(Boolean).join(' · ');
      if (name === '') return null;
      return (
        <li key={i} dir="auto">
          {id === null ? (
            name
          ) : (
            <a class="link" href={`/albums/${id}`}>
              {name}
            </a>
          )}
        </li>
      );
    })}
  </ul>
);

interface FilesProps {
  readonly title: string;
  readonly files: readonly UploadResultJson[];
  readonly isOpen?: boolean;
}

function Files({ title, files, isOpen = false }: FilesProps): VNode | null {
  if (files.length === 0) return null;
  const songs = files.filter(({ kind, outcome }) => kind === 'song' && outcome !== 'skipped').length;
  return (
    <details open={isOpen}>
      <summary>
        {title}: {words.counts(songs, files.length - songs)}
      </summary>
      <ul>
        {files.map(({ path, reason, storedAs, outcome, hasOtherVersion }, i) => (
          <li key={i} class="setting-text">
            <span dir="auto">{path}</span>
            <span class="soft small">
              {reason ? (entryFor(words.reasons, reason) ?? reason) : storedAs && words.storedAs(storedAs)}
            </span>
            {outcome === 'added' && hasOtherVersion && <span class="small">{words.otherVersion}</span>}
          </li>
        ))}
      </ul>
    </details>
  );
}

function Copies({ holders, songs, mayDelete, isCopying, isRemoved, results }: UploadJson): VNode {
  const whyKeep = isRemoved ? 'removed' : isCopying ? 'wait' : 'keep';
  const [advice, reason] = words.advice[mayDelete !== 'nothing' ? mayDelete : whyKeep];
  return (
    <>
      <ul aria-label={words.holders}>
        {placesOf(holders, words.secondDisk).map((holder, index) => (
          <li key={index} class="line">
            <Icon name={holder.verified === songs ? 'check' : 'computer'} />
            <span>
              <b dir="auto">{holder.name}</b> {words.holds(holder.songs, songs, holder.verified)}
            </span>
          </li>
        ))}
      </ul>
      <p class="upload-advice" role="status">
        <strong>{advice}</strong> {reason}
      </p>
      {mayDelete === 'songs' && (
        <Files title={words.keep} files={results.filter(({ verified }) => verified < 2)} isOpen />
      )}
    </>
  );
}

export const Results = (upload: UploadJson): VNode => (
  <>
    {upload.songs === 0 ? <p class="setting-fault">{words.noMusic}</p> : <AlbumLinks albums={upload.albums} />}
    <div>
      {(['added', 'known', 'skipped'] as const).map((outcome) => (
        <Files
          key={outcome}
          title={words.outcomes[outcome]}
          files={upload.results.filter((result) => result.outcome === outcome)}
          isOpen={upload.songs === 0}
        />
      ))}
    </div>
    {upload.songs > 0 && <Copies {...upload} />}
  </>
);
