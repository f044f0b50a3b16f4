// The like button of a song, an album or an artist. Guests don't get one.
import { isGuest } from '../../api/session.ts';
import { IconButton } from '../../components/controls.tsx';
import { isLoved, type Lovable, toggleLove } from '../../state/library/marks.ts';

interface LoveButtonProps {
  readonly kind: Lovable;
  readonly id: string;
  readonly label: string;
}

export const LoveButton = ({ kind, id, label }: LoveButtonProps) =>
  isGuest.value ? null : (
    <IconButton
      icon="heart"
      class="love"
      label={label}
      aria-pressed={isLoved(id)}
      onClick={() => void toggleLove(kind, id)}
    />
  );
