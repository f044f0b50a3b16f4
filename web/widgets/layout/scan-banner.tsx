// The notice of a running scan, above every page that lists or searches the library, or may fail to find something in it.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { status } from '../../api/status.ts';
import { isFirstRun } from '../../state/first-run.ts';
import { ScanNotice } from '../scans/scan-notice.tsx';
import { isAt, isInLibrary } from './places.ts';

const showsLibrary = (path: string): boolean =>
  path === '/' || isInLibrary(path) || ['/search', '/like'].some((place) => isAt(path, place));

export function ScanBanner(): VNode | null {
  const { path } = useLocation();
  if (!showsLibrary(path)) return null;

  const isWelcomePage = path === '/' && isFirstRun.value;
  return <ScanNotice except={isWelcomePage ? status.value?.peer.id : undefined} />;
}
