// The play button of an album, an artist, a genre or a playlist. It pauses while their songs are playing.
import { Button, RoundButton } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { isPlaying, queue } from '../../state/player/now.ts';
import { toggle } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { common, songMenu as words } from '../../locales/texts.ts';

/** Runs an action, and shows a toast if it fails. */
const attempt = async (work: () => unknown): Promise<void> => {
  try {
    await work();
  } catch (error) {
    showError(error);
  }
};

interface PlayLampProps {
  readonly source: Source;
  readonly disabled?: boolean;
  /** Whether it lies on a cover, without words. */
  readonly isOnCover?: boolean;
  readonly play: () => unknown;
}

export function PlayButton({ source, disabled = false, isOnCover = false, play }: PlayLampProps) {
  const isHere = queue.value.source.href === source.href;
  const sounds = isHere && isPlaying.value;
  const press = (): unknown => (isHere ? toggle() : attempt(play));
  if (!isOnCover)
    return (
      <RoundButton isPlaying={sounds} disabled={disabled} onClick={press}>
        {sounds ? common.pause : common.play}
      </RoundButton>
    );
  const label = sounds ? common.pause : words.playNow(source.name);
  return <RoundButton class={sounds ? 'sounds' : ''} isPlaying={sounds} aria-label={label} onClick={press} />;
}

interface PlayButtonsProps {
  readonly source: Source;
  readonly disabled?: boolean;
  readonly play: (isShuffled: boolean) => unknown;
}

/** The play and shuffle buttons. */
export const PlayButtons = ({ source, disabled = false, play }: PlayButtonsProps) => (
  <>
    <PlayButton source={source} disabled={disabled} play={() => play(false)} />
    <Button icon="shuffle" disabled={disabled} onClick={() => void attempt(() => play(true))}>
      {common.shuffle}
    </Button>
  </>
);
