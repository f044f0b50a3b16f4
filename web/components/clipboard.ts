// The Clipboard API needs HTTPS, which a home network doesn't have.

/** Only works during a click or a key press. @returns whether the text was copied */
export function copyText(text: string): boolean {
  const focused = document.activeElement as HTMLElement | null;

  const field = Object.assign(document.createElement('textarea'), { value: text, readOnly: true });
  field.style.cssText = 'position: fixed; top: 0; opacity: 0';
  // Nothing outside an open dialog can be selected.
  (document.querySelector('dialog[open]') ?? document.body).append(field);

  field.select();
  const isCopied = document.execCommand('copy');

  field.remove();
  focused?.focus({ preventScroll: true });
  return isCopied;
}
