// The notices above every page.
import { signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ErrorBoundary, lazy, useLocation } from 'preact-iso';
import { isConnected } from '../../api/connection.ts';
import { downloaded, hasStoredWishlist, offline } from '../../api/offline.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { frame as words } from '../../locales/texts.ts';
import { ExpiredLink } from './expired-link.tsx';
import { IndexingBanner } from './indexing-banner.tsx';
import { MovedBanner } from './moved-banner.tsx';
import { OtherLibrary } from './other-library.tsx';
import { UnrestrictedBanner } from './unrestricted-banner.tsx';

const loadReplacement = lazyModule(() => import('../setup/replacement.tsx'));
const Replacement = lazy(() => loadReplacement().then((module) => module.Replacement));

const problemBanners = signal<VNode | null>(null);
lazyModule(async () => {
  const { ProblemBanners } = await import('../problems/problem-banners.tsx');
  problemBanners.value = <ProblemBanners />;
});

const scanBanner = signal<VNode | null>(null);
lazyModule(async () => {
  const { ScanBanner } = await import('./scan-banner.tsx');
  scanBanner.value = <ScanBanner />;
});

const downloadOffers = signal<VNode | null>(null);
lazyModule(async () => {
  const { TakeOverOffer } = await import('./take-over-offer.tsx');
  const { TripOffers } = await import('./trip-offers.tsx');
  downloadOffers.value = (
    <>
      <TakeOverOffer />
      <TripOffers />
    </>
  );
});

/** Being offline is nothing to worry about for someone who has brought music along. */
function OfflineBanner(): VNode | null {
  const { path } = useLocation();
  const [areDownloadsRead, setRead] = useState(false);
  useEffect(() => void Promise.allSettled([offline.ready]).then(() => setRead(true)), []);
  const hasDownloads = downloaded.value.songs.size > 0;
  if (!hasDownloads && !areDownloadsRead) return null;
  return hasDownloads ? (
    <p class="no-answer calm soft small" role="status">
      {words.offline}
    </p>
  ) : (
    <div class="no-answer" role="alert">
      <strong>{words.noAnswer}</strong> {words.noAnswerMore}
      {hasStoredWishlist.value && path !== '/wishlist' && (
        <p>
          <a href="/wishlist">{words.openWishlist}</a>
        </p>
      )}
    </div>
  );
}

/** Offline, what the computers last reported may no longer be true, so it is left out. */
export const Banners = (): VNode =>
  isConnected.value ? (
    <>
      <ExpiredLink />
      <MovedBanner />
      {problemBanners.value}
      <UnrestrictedBanner />
      <IndexingBanner />
      {scanBanner.value}
      {downloadOffers.value}
      <ErrorBoundary>{session.value?.machine && status.value?.mayReplace && <Replacement />}</ErrorBoundary>
    </>
  ) : (
    <>
      <OfflineBanner />
      <OtherLibrary />
    </>
  );
