// The preview or result of an import, and the songs that the library doesn't have.
import type { VNode } from 'preact';
import type { ImportSummaryJson } from '../../../lib/api/imports.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { hasWaitingData, IMPORT_COUNTS, isAheadOfScan, shownTally } from '../../../lib/user-data/import-counts.ts';
import { number } from '../../locales/format.ts';
import { imports as words, wishlist as wishlistWords } from '../../locales/later-texts.ts';
import { OwnedShare, WishlistRow } from '../../widgets/wishlist/albums.tsx';

/** A few missing songs are still listed, because earlier imports may fill the top of the wishlist. */
const FEW_SONGS = 20;

interface SummaryProps {
  readonly summary: ImportSummaryJson;
  readonly isDone: boolean;
}

/** Plays and marks of missing music are stored too. The summary doesn't say whether an earlier import has them. */
export const hasAnythingNew = (summary: ImportSummaryJson): boolean =>
  IMPORT_COUNTS.some((kind) => summary[kind].added > 0) || hasWaitingData(summary);

function Missing({ summary: { missing, missingSongs, wishlist } }: Pick<SummaryProps, 'summary'>): VNode {
  if (missingSongs > FEW_SONGS && wishlist?.total)
    return <p>{`${words.missingSongs(missingSongs)}. ${words.missingMore}`}</p>;
  return (
    <details>
      <summary>{words.missingSongs(missingSongs)}</summary>
      <p class="soft small">{words.missingMore}</p>
      <ul class="import-missing">
        {missing.map(({ artist, title }) => (
          <li key={`${artist}\n${title}`} dir="auto">
            {title} <span class="soft">{artist}</span>
          </li>
        ))}
      </ul>
      {missing.length < missingSongs && (
        <p class="soft small">{words.andMore(number(missingSongs - missing.length))}</p>
      )}
    </details>
  );
}

export function WishlistPreview({ summary }: Pick<SummaryProps, 'summary'>): VNode | null {
  const { wishlist, missingSongs, likes } = summary;
  if (!wishlist?.total || missingSongs + likes.missing === 0) return null;
  const more = wishlist.total - wishlist.albums.length;
  return (
    <section class="wishlist">
      <h2>{wishlistWords.title}</h2>
      <OwnedShare list={wishlist} />
      <div>
        {wishlist.albums.map((row) => (
          <WishlistRow key={row.id} row={row} />
        ))}
        {more > 0 && <p class="soft">{words.andMore(number(more))}</p>}
      </div>
    </section>
  );
}

export function Summary({ summary, isDone }: SummaryProps): VNode {
  const kinds = IMPORT_COUNTS.filter((kind) => Object.values(summary[kind]).some((count) => count > 0));
  return (
    <>
      {kinds.length > 0 && (
        <table class="import-table">
          <thead>
            <tr>
              <td />
              <th scope="col">{isDone ? words.added : words.toAdd}</th>
              <th scope="col">{words.known}</th>
              <th scope="col">{words.missing}</th>
            </tr>
          </thead>
          <tbody>
            {kinds.map((kind) => (
              <tr key={kind}>
                <th scope="row">{words.kinds[kind]}</th>
                <td class="number">{number(shownTally(summary, kind).added)}</td>
                <td class="number">{number(shownTally(summary, kind).known)}</td>
                <td class="number">{kind === 'playlists' ? '' : number(summary[kind].missing)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {Boolean(summary.leftOut?.length) && (
        <div>
          <h3>{words.leftOut}</h3>
          <ul class="soft">
            {summary.leftOut?.map(({ reason, count }) => (
              <li key={reason}>{`${entryFor(words.reasons, reason) ?? reason}: ${number(count)}`}</li>
            ))}
          </ul>
        </div>
      )}
      {summary.playlists.added > 0 && (
        <p>{summary.arePlaylistsPrivate ? words.privatePlaylists : words.sharedPlaylists}</p>
      )}
      {summary.albumPlaylists !== undefined && <p>{words.albumPlaylists(summary.albumPlaylists)}</p>}
      {summary.droppedDates !== undefined && <p>{words.droppedDates(summary.droppedDates)}</p>}
      {summary.unsureFile !== undefined && <p>{words.unsureFile(summary.unsureFile)}</p>}
      {summary.dates.added > 0 && <p>{words.sharedDates}</p>}
      {isAheadOfScan(summary) && <p>{words.scanning}</p>}
      {summary.missingSongs > 0 && <Missing summary={summary} />}
    </>
  );
}
