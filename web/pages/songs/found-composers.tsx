// The composers that a search finds.
import type { VNode } from 'preact';
import { EVERY_LIBRARY } from '../../api/chosen-library.ts';
import { useQuery } from '../../api/use-query.ts';
import { Cover } from '../../components/cover.tsx';
import { Highlighted } from '../../components/highlighted.tsx';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { beginsWords } from '../../components/search-matches.ts';
import { browse } from '../../locales/later-texts.ts';
import { inAllLibraries } from '../../state/library/all-libraries.ts';
import type { ComposerJson } from '../../../lib/api/composers.ts';
import type { Found } from './search-chips.tsx';

const SHOWN = 3;

/** Listing composers takes a pass over the library, so it is only done once a found song shows that one is meant. */
export function useFoundComposers({ songs }: Found, q: string): readonly ComposerJson[] {
  const isMeant = !lacksComputer() && songs.some(({ composers }) => composers?.some((name) => beginsWords(name, q)));
  const input = isMeant ? { query: { q, limit: SHOWN, ...EVERY_LIBRARY } } : null;
  return useQuery('GET /api/composers', input).value.value?.composers ?? [];
}

interface ComposerResultsProps {
  readonly composers: readonly ComposerJson[];
  readonly query: string;
}

export const ComposerResults = ({ composers, query }: ComposerResultsProps): VNode => (
  <>
    <h2>{browse.composers}</h2>
    <ul class="found-artists">
      {composers.map(({ id, name, cover }) => (
        <li key={id}>
          <a class="line" href={inAllLibraries(`/composers/${id}`)}>
            <Cover id={cover} name={name} pixels={96} />
            <b class="cut" dir="auto">
              <Highlighted text={name} words={query} />
            </b>
          </a>
        </li>
      ))}
    </ul>
  </>
);
