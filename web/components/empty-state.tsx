// Empty states and loading errors.
import type { ComponentChildren, ComponentType } from 'preact';
import { isNotFound } from '../api/client.ts';
import { errorMessage } from './error-message.ts';
import { changes, userDataChanged } from '../api/live.ts';
import { common } from '../locales/texts.ts';
import { Button } from './controls.tsx';
import { Icon } from './icon.tsx';
import './empty-state.css';
import { ComputerNotice, lacksComputer, NeedsComputer } from './needs-computer.tsx';
import { isFromDownloads } from '../api/offline.ts';

interface NothingProps {
  readonly title: string;
  /** Advice, in a sentence. */
  readonly text: string;
  /** Whether the empty state fills the page, so that its title is the main heading. */
  readonly isPage?: boolean;
  /** Links and buttons with which to follow the advice. */
  readonly children?: ComponentChildren;
}

/** An empty state, illustrated with a dark window. */
export const EmptyState = ({ title, text, isPage = false, children }: NothingProps) => (
  <section class="nothing">
    <span class="dark-window" aria-hidden="true" />
    {isPage ? <h1>{title}</h1> : <h2>{title}</h2>}
    <p class="soft">{text}</p>
    {children}
  </section>
);

/** The empty state of a part of the library. Offline, it must not suggest that the library itself is empty. */
export const EmptyList = (props: NothingProps) =>
  isFromDownloads.value ? (
    <EmptyState title={common.noneDownloaded} text={common.onlyDownloads} />
  ) : (
    <EmptyState {...props} />
  );

const OfflinePage = ({ text }: { readonly text: string }) => (
  <div class="needs-computer">
    <EmptyState isPage title={common.notOffline} text={text}>
      <a class="button" href="/downloads">
        {common.downloadsPage}
      </a>
    </EmptyState>
  </div>
);

export function pageNeedingComputer<Props extends object>(Page: ComponentType<Props>): ComponentType<Props> {
  return (props) => (
    <NeedsComputer fallback={<OfflinePage text={common.needsComputer} />}>
      <Page {...props} />
    </NeedsComputer>
  );
}

interface MissingProps extends Pick<NothingProps, 'title' | 'text'> {
  readonly error: Error;
  /** Page that lists others of the kind, and what its link says. */
  readonly href: string;
  readonly others: string;
}

/** The page for an album, artist, genre or playlist that doesn't exist or failed to load. */
export const NotFound = ({ error, title, text, href, others }: MissingProps) =>
  lacksComputer() ? (
    <OfflinePage text={common.notDownloadedMore} />
  ) : isNotFound(error) ? (
    <EmptyState isPage title={title} text={text}>
      <a class="button" href={href}>
        {others}
      </a>
    </EmptyState>
  ) : (
    <LoadError error={error} />
  );

const askAgain = (): void => {
  changes.catalog.value += 1;
  userDataChanged();
};

/** Shows why loading failed, with a retry button. Being offline isn't an error: pages reload on reconnecting. */
export const LoadError = ({ error }: { readonly error: Error }) =>
  lacksComputer() ? (
    <ComputerNotice />
  ) : (
    <section class="trouble" role="alert">
      <Icon name="warn" />
      <div>
        <h2>{common.didNotCome}</h2>
        <p>{errorMessage(error)}</p>
        <Button class="main" onClick={askAgain}>
          {common.tryAgain}
        </Button>
      </div>
    </section>
  );
