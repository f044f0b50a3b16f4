// A button that copies text to the clipboard.
import { Button, IconButton } from '../controls.tsx';
import { showToast } from '../toast.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { copyText } from '../clipboard.ts';

/** @param what name of the text
 *  @param children the button's label; without one, it shows only an icon */
export const CopyButton = ({
  text,
  what,
  children,
}: {
  readonly text: string;
  readonly what: string;
  readonly children?: string;
}) => {
  const copy = (): void => showToast(copyText(text) ? words.copied : words.notCopied);
  return children === undefined ? (
    <IconButton icon="copies" label={words.copyText(what)} onClick={copy} />
  ) : (
    <Button icon="copies" class="main" onClick={copy}>
      {children}
    </Button>
  );
};
