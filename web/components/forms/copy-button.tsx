// Copies text to the clipboard. The Clipboard API needs HTTPS, which a home network doesn't have.
import { Button, IconButton } from '../controls.tsx';
import { showToast } from '../toast.tsx';
import { settings as words } from '../../locales/later-texts.ts';

function copyBeside(button: HTMLElement, text: string): void {
  const field = document.createElement('textarea');
  field.value = text;
  field.className = 'unseen';
  // In an open dialog, nothing outside of it can be selected.
  button.after(field);
  field.select();
  const isCopied = document.execCommand('copy');
  field.remove();
  button.focus();
  showToast(isCopied ? words.copied : words.notCopied);
}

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
  const copy = ({ currentTarget }: { readonly currentTarget: HTMLElement }): void => copyBeside(currentTarget, text);
  return children === undefined ? (
    <IconButton icon="copies" label={words.copyText(what)} onClick={copy} />
  ) : (
    <Button icon="copies" class="main" onClick={copy}>
      {children}
    </Button>
  );
};
