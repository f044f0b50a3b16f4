// The column headings of an album or a playlist. Phones don't show them.
import type { VNode } from 'preact';
import { common, songs as words } from '../../locales/texts.ts';
import './column-heads.css';

const heading = (text: string, className?: string): VNode => (
  <span role="columnheader" class={className}>
    {text}
  </span>
);

const unseen = (text: string, look?: string): VNode => (
  <span role="columnheader" class={look}>
    <span class="unseen">{text}</span>
  </span>
);

interface ColumnHeadsProps {
  readonly isNumbered?: boolean;
  readonly hasAlbums?: boolean;
  readonly hasDates?: boolean;
}

export const ColumnHeads = ({ isNumbered, hasAlbums, hasDates }: ColumnHeadsProps): VNode => (
  <div role="row" class="column-heads wide">
    {isNumbered ? heading('#') : unseen(common.play)}
    {heading(words.title)}
    {hasAlbums && heading(words.album, 'album-heading')}
    {hasDates && heading(words.dateAdded, 'song-date cut')}
    {unseen(common.love)}
    {heading(words.time, 'time-heading')}
    {unseen(common.more, 'actions-heading')}
  </div>
);
