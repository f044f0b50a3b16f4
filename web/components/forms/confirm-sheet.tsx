// The confirmation dialog for actions that can't be undone.
import type { ComponentChildren, VNode } from 'preact';
import { Button } from '../controls.tsx';
import { closeSheet, openSheet, Sheet } from '../sheet.tsx';
import { useAttempt } from './attempt.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import './forms.css';
import type { MayWorkOffline } from '../needs-computer.tsx';

interface Question extends MayWorkOffline {
  readonly title: string;
  readonly text: string;
  /** The things that are affected. */
  readonly items?: readonly string[];
  /** The label of the confirm button. */
  readonly action: string;
  /** Whether nothing is lost by it, so that the button needn't be red. */
  readonly isHarmless?: boolean;
  readonly act: () => Promise<unknown>;
  readonly children?: ComponentChildren;
}

export function AskSheet({ title, text, items, action, isHarmless, worksOffline, act, children }: Question): VNode {
  const { attempt, fault } = useAttempt();
  const agree = async (): Promise<void> => {
    if (await attempt(act)) closeSheet();
  };
  return (
    <Sheet worksOffline={worksOffline} title={title} onClose={closeSheet}>
      <p>{text}</p>
      {items && items.length > 0 && (
        <ul class="confirm-items small soft" tabIndex={0}>
          {items.map((item, i) => (
            <li key={i} dir="auto">
              {item}
            </li>
          ))}
        </ul>
      )}
      {children}
      {fault}
      <div class="line wrap">
        <Button class={isHarmless ? 'main' : 'bad'} onClick={() => void agree()}>
          {action}
        </Button>
        <Button onClick={closeSheet}>{words.cancel}</Button>
      </div>
    </Sheet>
  );
}

export const askToConfirm = (question: Question): void => openSheet(<AskSheet {...question} />);
