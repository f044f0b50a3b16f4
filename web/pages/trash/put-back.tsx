// Puts songs back where they came from, on whichever computer that was.
import type { VNode } from 'preact';
import type { DeletedSongJson } from '../../../lib/api/recovery.ts';
import { putBack } from '../../../lib/api/trash-client.ts';
import { api } from '../../api/client.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { showToast } from '../../components/toast.tsx';
import { recovery as words } from '../../locales/later-texts.ts';
import { unlessStopped } from '../../widgets/trash/obstacle.ts';

interface Props {
  /** The album or song. Without one, the button is for everything that is listed. */
  readonly name?: string;
  readonly songs: () => Promise<readonly DeletedSongJson[]> | readonly DeletedSongJson[];
}

export function PutBackButton({ name, songs }: Props): VNode {
  const { isBusy, attempt, fault } = useAttempt();
  const run = async (): Promise<void> => {
    const { songs: count, skipped } = unlessStopped(await putBack({ api }, await songs()));
    showToast(words.wasPutBack(count, skipped));
  };
  const label = name === undefined ? words.putBackAll : words.putBack;
  return (
    <>
      <Button
        class={name === undefined ? 'main' : ''}
        aria-label={name && words.putBackNamed(name)}
        onClick={() => void attempt(run, { NOT_FOUND: words.notInTrash })}
      >
        {isBusy ? words.puttingBack : label}
      </Button>
      {fault}
    </>
  );
}
