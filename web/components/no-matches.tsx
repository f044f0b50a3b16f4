// The empty state of a filtered list, with a link that searches the whole library instead.
import { Icon } from './icon.tsx';
import { EmptyState } from './empty-state.tsx';
import { lists as words } from '../locales/later-texts.ts';

export const NoMatches = ({ text }: { readonly text: string }) => (
  <EmptyState title={words.noneWith(text)} text={words.noneWithMore}>
    <a class="button" href={`/search?q=${encodeURIComponent(text)}`}>
      <Icon name="search" />
      {words.searchAll(text)}
    </a>
  </EmptyState>
);
