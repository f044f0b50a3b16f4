// The parts of uploading that every page has: the drop target, and a banner with the progress.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { useLocation } from 'preact-iso';
import { isGuest } from '../../api/session.ts';
import { showToast } from '../../components/toast.tsx';
import { uploads as words } from '../../locales/later-texts.ts';
import { droppedFiles } from '../../state/uploads/files.ts';
import { hasUnseenResult, jobs, runningJob, upload } from '../../state/uploads/queue.ts';
import { progressText } from './job-card.tsx';
import './uploads.css';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { common } from '../../locales/texts.ts';
import { currentAddress } from '../../storage/address.ts';

function DropTarget(): VNode | null {
  const { route } = useLocation();
  const isOver = useSignal(false);

  useEffect(() => {
    const ended = new AbortController();
    // A cover that is dragged within the page counts as a file too.
    let isFromPage = false;
    const accept = (event: DragEvent): boolean => {
      const isForField = event.target instanceof HTMLInputElement && event.target.type === 'file';
      if (isFromPage || isForField || !event.dataTransfer?.types.includes('Files')) return false;
      event.preventDefault();
      return true;
    };

    const on = (type: `drag${'start' | 'end' | 'over' | 'leave'}` | 'drop', listener: (event: DragEvent) => void) =>
      addEventListener(type, listener, { signal: ended.signal });
    on('dragstart', (event) => (isFromPage = !event.defaultPrevented));
    on('dragend', () => (isFromPage = false));
    on('dragover', (event) => (isOver.value = accept(event)));
    on('dragleave', (event) => (isOver.value &&= event.relatedTarget !== null));
    on('drop', (event) => {
      isOver.value = false;
      if (!accept(event) || !event.dataTransfer) return;
      if (isGuest.value) return showToast(words.noGuests);
      if (lacksComputer()) return showToast(common.needsComputer);

      droppedFiles(event.dataTransfer).then(upload, () => showToast(words.errors.UNREADABLE));
      if (currentAddress().pathname !== '/upload') route('/upload');
    });

    return () => ended.abort();
  }, []);

  return isOver.value ? <div class="upload-overlay">{isGuest.value ? words.noGuests : words.dropNow}</div> : null;
}

function Banner(): VNode | null {
  const job = runningJob.value;
  const hasFailed = jobs.value.some(({ error }) => error.value);
  if (!job && !hasFailed && !hasUnseenResult.value) return null;
  return (
    <div class={`network-banner ${hasFailed ? '' : 'progress-banner'}`}>
      <strong role="status">{hasFailed ? words.failed : !job && words.finished}</strong>{' '}
      {job && progressText(job.progress.value)} <a href="/upload">{words.show}</a>
    </div>
  );
}

export function UploadsEverywhere(): VNode {
  const { path } = useLocation();
  return (
    <>
      {path !== '/import' && <DropTarget />}
      {path !== '/upload' && <Banner />}
    </>
  );
}
