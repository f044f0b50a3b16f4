// Shows and changes the chosen library, above every page that it applies to.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { isFromDownloads } from '../../api/offline.ts';
import { people as words } from '../../locales/later-texts.ts';
import { chosenLibrary } from '../../api/chosen-library.ts';
import { useAllLibraries } from '../../state/library/all-libraries.ts';
import { chooseLibrary, offeredLibraries } from '../../state/library/libraries.ts';
import './library-choice.css';
import { libraryName } from '../../state/library/library-name.ts';
import { useDownloadedOnly } from './places.ts';

const PAGES = /^\/(|albums|books|songs|charts|(artists|genres|decades|composers|mixes|history)(\/.+)?)$/;

export function LibraryChoice(): VNode | null {
  const { path, query } = useLocation();
  const coversAll = useAllLibraries();
  // A search covers all libraries, but its page lists the genres until something is typed.
  const applies = (PAGES.test(path) && !coversAll) || (path === '/search' && !query['q']);
  if (useDownloadedOnly() || isFromDownloads.value || !applies || offeredLibraries.value.length === 0) return null;
  return (
    <div class="library-choice">
      <select
        class="button"
        aria-label={words.library}
        value={chosenLibrary.value?.id}
        onChange={({ currentTarget }) => chooseLibrary(Number(currentTarget.value))}
      >
        {offeredLibraries.value.map(({ id, name }) => (
          <option key={id} value={id}>
            {libraryName(name)}
          </option>
        ))}
      </select>
    </div>
  );
}
