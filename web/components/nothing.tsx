// Empty states and loading errors.
import type { ComponentChildren } from 'preact';
import { isGone } from '../api/client.ts';
import { reasonOf } from './error-message.ts';
import { changes, userDataChanged } from '../api/live.ts';
import { common } from '../locales/texts.ts';
import { Button } from './controls.tsx';
import { Icon } from './icon.tsx';
import './nothing.css';

interface NothingProps {
  readonly title: string;
  /** Advice, in a sentence. */
  readonly text: string;
  /** Whether it is all that the page has. */
  readonly isPage?: boolean;
  /** Links and buttons that do it. */
  readonly children?: ComponentChildren;
}

/** An empty state, illustrated with a dark window. */
export const Nothing = ({ title, text, isPage = false, children }: NothingProps) => (
  <section class="nothing">
    <span class="dark-window" aria-hidden="true" />
    {isPage ? <h1>{title}</h1> : <h2>{title}</h2>}
    <p class="soft">{text}</p>
    {children}
  </section>
);

interface MissingProps extends Pick<NothingProps, 'title' | 'text'> {
  readonly error: Error;
  /** Page that lists others of the kind, and what its link says. */
  readonly href: string;
  readonly others: string;
}

/** The page for an album, artist, genre or playlist that doesn't exist or failed to load. */
export const Missing = ({ error, title, text, href, others }: MissingProps) =>
  isGone(error) ? (
    <Nothing isPage title={title} text={text}>
      <a class="button" href={href}>
        {others}
      </a>
    </Nothing>
  ) : (
    <Trouble error={error} />
  );

const askAgain = (): void => {
  changes.catalog.value += 1;
  userDataChanged();
};

/** Shows why loading failed, with a retry button. */
export const Trouble = ({ error }: { readonly error: Error }) => (
  <section class="trouble" role="alert">
    <Icon name="warn" />
    <div>
      <h2>{common.didNotCome}</h2>
      <p>{reasonOf(error)}</p>
      <Button class="main" onClick={askAgain}>
        {common.tryAgain}
      </Button>
    </div>
  </section>
);
