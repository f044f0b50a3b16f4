// The like button of a song, an album or an artist. Guests don't get one.
import { isGuest } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { isLiked, type Likable, toggleLike } from '../../state/library/marks.ts';

interface LoveButtonProps {
  readonly kind: Likable;
  readonly id: string;
  readonly label: string;
  readonly onSaved?: (() => void) | undefined;
}

export const LikeButton = ({ kind, id, label, onSaved }: LoveButtonProps) =>
  isGuest.value ? null : (
    <IconButton
      icon="heart"
      class="love"
      label={label}
      aria-pressed={isLiked(id)}
      onClick={() => void toggleLike(kind, id).then(onSaved)}
    />
  );
