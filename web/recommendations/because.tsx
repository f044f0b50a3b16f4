// A list of songs, each with the reason why it is there.
import { SongList } from '../library/song-list.tsx';
import type { Source } from '../player/queue.ts';
import type { Suggestion } from './answers.ts';
import { WhyThis } from './why.tsx';

export const Because = ({
  suggestions,
  source,
}: {
  readonly suggestions: readonly Suggestion[];
  readonly source: Source;
}) => (
  <div class="because">
    <SongList
      songs={suggestions.map(({ song, reason }) => ({ ...song, reason }))}
      source={source}
      more={(song) => <WhyThis reason={song.reason} song={song} />}
    />
  </div>
);
