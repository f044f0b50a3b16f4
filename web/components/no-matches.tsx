// The empty state of a filtered list, with a link that searches the whole library instead.
import { Icon } from './icon.tsx';
import { EmptyState } from './empty-state.tsx';
import { lists as words } from '../locales/later-texts.ts';

interface NoMatchesProps {
  readonly text: string;
  readonly advice?: string;
}

export const NoMatches = ({ text, advice = words.noneWithMore }: NoMatchesProps) => (
  <EmptyState title={words.noneWith(text)} text={advice}>
    <a class="button" href={`/search?q=${encodeURIComponent(text)}`}>
      <Icon name="search" />
      {words.searchAll(text)}
    </a>
  </EmptyState>
);
