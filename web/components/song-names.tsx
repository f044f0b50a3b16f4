// A song's title above its artist, for dialogs and other places that are not song lists.
import type { SongJson } from '../../lib/api/songs.ts';
import { artistOf, titleOf } from './names.ts';

export const SongNames = ({ song }: { readonly song: SongJson }) => (
  <span class="cut">
    <b class="cut" dir="auto">
      {titleOf(song)}
    </b>
    <span class="soft small cut" dir="auto">
      {artistOf(song)}
    </span>
  </span>
);
