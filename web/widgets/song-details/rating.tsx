// A song's rating, as five stars.
import { useSignal } from '@preact/signals';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { IconButton } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import './rating.css';
import { songDetails as words } from '../../locales/later-texts.ts';
import { needsComputer } from '../../components/needs-computer.tsx';

const STARS = [1, 2, 3, 4, 5] as const;
type Stars = (typeof STARS)[number];

/** Pressing the current rating removes it. */
export function Rating({ song }: { readonly song: string }) {
  const { value: saved } = useQuery('GET /api/ratings', { query: { profile: profile.value, song } }, ['ratings']).value;
  /** The latest choice. It is shown until a newer response replaces the one that it was made on. */
  const chosen = useSignal<{ readonly rating: Stars | null; readonly over: typeof saved } | null>(null);
  const isPending = chosen.value !== null && chosen.value.over === saved;
  const shown = (isPending ? chosen.value?.rating : saved?.ratings[0]?.rating) ?? 0;
  const rate = (rating: Stars | null): void => {
    chosen.value = { rating, over: saved };
    api('POST /api/ratings', { body: { profile: profile.value, song, rating } }).catch((error: unknown) => {
      chosen.value = null;
      showError(error);
    });
  };
  return (
    <div class="rating" role="group" aria-label={words.rating}>
      {STARS.map((stars) => (
        <IconButton
          key={stars}
          icon="star"
          class={stars <= shown ? 'filled' : ''}
          label={words.stars(stars)}
          aria-pressed={stars === shown}
          {...needsComputer(() => rate(stars === shown ? null : stars))}
        />
      ))}
    </div>
  );
}
