// A list of songs, each with the reason why it is there.
import type { SuggestionJson } from '../../../lib/api/recommendations.ts';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import type { Source } from '../../state/player/queue.ts';
import { WhyThis } from '../../widgets/recommendations/why.tsx';

export const Because = ({
  suggestions,
  source,
}: {
  readonly suggestions: readonly SuggestionJson[];
  readonly source: Source;
}) => (
  <div class="because">
    <SongList
      songs={suggestions.map(({ song, reason }) => ({ ...song, reason }))}
      source={source}
      hasHeadings
      more={(song) => <WhyThis reason={song.reason} song={song} />}
    />
  </div>
);
