// The notice that the library is incomplete, because a computer is still scanning its music.
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { ScanJson } from '../../../lib/api/scans.ts';
import { shownName } from '../../api/computer-names.ts';
import { roughDuration } from '../../../lib/text/rough-duration.ts';
import { number } from '../../locales/format.ts';
import { scanNotice as words } from '../../locales/later-texts.ts';
import { followScans, scans } from '../../state/library/scans.ts';
import './scan-notice.css';

function describeProgress({ online, progress, disk }: ScanJson): string {
  if (!online) return words.switchOn;
  if (progress === null) return words.noProgress;

  const files = words.files(number(progress.done), number(progress.total));
  if (progress.secondsLeft === undefined || disk !== 'ok') return files;
  return `${files} · ${words.timeLeft(roughDuration(progress.secondsLeft))}`;
}

/** The progress is outside the live region, so that screen readers don't announce every update. */
export function ScanList({ scans: shown }: { readonly scans: readonly ScanJson[] }): VNode | null {
  if (shown.length === 0) return null;

  return (
    <div class="scan-notice">
      {shown.map((scan, i) => (
        <div key={scan.computer}>
          <p role="status">
            {i === 0 && <strong>{words.incomplete} </strong>}
            {words.reason[scan.online ? scan.disk : 'offline'](shownName({ id: scan.computer, name: scan.name }))}
          </p>
          <p class="scan-progress soft small cut">{describeProgress(scan)}</p>
        </div>
      ))}
    </div>
  );
}

/** @param except the id of a computer whose scan the page already shows */
export function ScanNotice({ except }: { readonly except?: string | undefined }): VNode {
  useEffect(followScans, []);
  return <ScanList scans={scans.value.filter(({ computer }) => computer !== except)} />;
}

/** The advice under "No results", on a page that has the notice. During a scan, the words may well be right. */
export const noResultsAdvice = (usual: string): string => (scans.value.length > 0 ? words.noResultsYet : usual);
