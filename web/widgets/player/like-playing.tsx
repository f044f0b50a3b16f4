// The heart for what is playing. In a book it likes the whole book, as the heart on the book's page does.
import type { VNode } from 'preact';
import type { SongJson } from '../../../lib/api/songs.ts';
import { player as words } from '../../locales/texts.ts';
import { type Likable, recordingOf } from '../../state/library/marks.ts';
import { isAudiobook } from '../../state/player/bookmarks.ts';
import { LikeButton } from '../song-list/like-button.tsx';

export const likeTargetOf = (song: SongJson): { kind: Likable; id: string } =>
  isAudiobook(song) && song.albumId ? { kind: 'albums', id: song.albumId } : { kind: 'songs', id: recordingOf(song) };

export const LikePlaying = ({ song }: { readonly song: SongJson }): VNode | null =>
  song.isStation ? null : (
    <LikeButton {...likeTargetOf(song)} label={isAudiobook(song) ? words.loveBook : words.loveSong} />
  );
