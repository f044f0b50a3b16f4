// A song's title above its artist, for dialogs and other places that are not song lists.
import type { VNode } from 'preact';
import type { SongJson } from '../../lib/api/songs.ts';
import { splitTitle } from '../../lib/music/works.ts';
import { artistOf, titleOf } from './names.ts';
import './song-names.css';

/** A movement's work gets a line of its own, because it would push the movement off a narrow screen. */
export function SongTitle({ song }: { readonly song: SongJson }): VNode {
  const [work, name] = splitTitle({ ...song, title: titleOf(song) });
  return (
    <>
      {work && <span class="title-work cut">{work}</span>}
      {name}
    </>
  );
}

export const SongNames = ({ song }: { readonly song: SongJson }) => (
  <span class="cut">
    <b class="cut" dir="auto">
      <SongTitle song={song} />
    </b>
    <span class="soft small cut" dir="auto">
      {artistOf(song)}
    </span>
  </span>
);
