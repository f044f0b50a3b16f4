// A link from the stored app to a computer that answers, but is in another network or needs a login.
import { signal } from '@preact/signals';
import { frame as words } from '../../locales/texts.ts';

export const otherLibrary = signal<string | undefined>(undefined);

/** The `target` attribute keeps the router from opening the address inside this page. */
export const OtherLibrary = () =>
  otherLibrary.value ? (
    <p>
      <a class="link" href={otherLibrary.value} target="_top">
        {words.otherLibrary}
      </a>
    </p>
  ) : null;
