// The play button of an album, an artist, a genre or a playlist. It pauses while their songs are playing.
import { useRef } from 'preact/hooks';
import { Button, RoundButton } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { isPlaying, queue } from '../../state/player/now.ts';
import { isFrom } from '../../state/player/list-version.ts';
import { playOrPause, toggle } from '../../state/player/player.ts';
import type { Source } from '../../state/player/queue.ts';
import { common, songMenu as words } from '../../locales/texts.ts';
import { useTitleBar } from '../layout/title-bar.tsx';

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
  /** Set if the page has several, so that none of them moves to the title bar. */
  readonly isInRow?: boolean;
  /** Whether a press pauses or resumes the player. Default: whether the queue was started from this source. */
  readonly isLoaded?: boolean;
  /** Default: Play. */
  readonly text?: string;
  readonly play: () => unknown;
}

export function PlayButton(options: PlayLampProps) {
  const { source, disabled = false, isOnCover = false, isInRow = false, text = common.play, play } = options;
  const { isLoaded } = options;
  const sounds = (isLoaded ?? isFrom(queue.value, source)) && isPlaying.value;

  const start = (): unknown => attempt(play);
  const press = (): unknown => (isLoaded === undefined ? playOrPause(source, start) : isLoaded ? toggle() : start());
  const label = sounds ? common.pause : words.playNow(source.name);
  const props = { isPlaying: sounds, disabled, onClick: press };
  const round = <RoundButton {...props} class={sounds ? 'sounds' : ''} aria-label={label} />;

  const button = useRef<HTMLButtonElement>(null);
  useTitleBar(button, source.name, round);

  if (isOnCover) return round;
  return (
    <RoundButton {...props} buttonRef={isInRow ? undefined : button}>
      {sounds ? common.pause : text}
    </RoundButton>
  );
}

interface PlayButtonsProps extends Omit<PlayLampProps, 'play' | 'isOnCover'> {
  readonly play: (isShuffled: boolean) => unknown;
}

/** The play and shuffle buttons. */
export const PlayButtons = ({ disabled = false, play, ...props }: PlayButtonsProps) => (
  <>
    <PlayButton {...props} disabled={disabled} play={() => play(false)} />
    <Button icon="shuffle" disabled={disabled} onClick={() => void attempt(() => play(true))}>
      {common.shuffle}
    </Button>
  </>
);
