// A text in which the beginnings of searched words are marked.
import { partsOf } from './search-matches.ts';

export const Highlighted = ({ text, words }: { readonly text: string; readonly words: string }) => (
  <>{partsOf(text, words).map(({ text: part, isFound }, i) => (isFound ? <mark key={i}>{part}</mark> : part))}</>
);
