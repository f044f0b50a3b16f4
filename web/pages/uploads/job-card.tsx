// An upload that this tab has queued, is sending, or has failed to send.
import type { ComponentChildren, VNode } from 'preact';
import { UploadError, type UploadProgress } from '../../../lib/api/upload-client.ts';
import { Button } from '../../components/controls.tsx';
import { errorMessage } from '../../components/error-message.ts';
import { Meter } from '../../components/forms/meter.tsx';
import type { ByCode } from '../../locales/en/errors.ts';
import { type CodedError, errorText } from '../../locales/error-text.ts';
import { size } from '../../locales/format.ts';
import { settings, uploads as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import type { Job } from '../../state/uploads/queue.ts';

export const uploadErrorText = (error: CodedError): string => (words.errors as ByCode)[error.code] ?? errorText(error);

export function progressText(progress: UploadProgress | undefined): string {
  if (!progress) return words.queued;
  const { state, sentBytes, totalBytes } = progress;
  return state === 'sending' ? words.sending(size(sentBytes), size(totalBytes)) : words[state];
}

export const Card = ({ name, children }: { readonly name: string; readonly children: ComponentChildren }): VNode => (
  <section class="upload-card">
    <h2 dir="auto">{name}</h2>
    {children}
  </section>
);

export function JobCard({ job }: { readonly job: Job }): VNode {
  const error = job.error.value;
  const progress = job.progress.value;
  if (error) {
    return (
      <Card name={job.name}>
        <p class="setting-fault" role="alert">
          {words.failed} {error instanceof UploadError ? uploadErrorText(error) : errorMessage(error)}
        </p>
        <div class="line wrap">
          <Button onClick={() => job.retry()}>{common.tryAgain}</Button>
          <Button onClick={() => job.cancel()}>{words.dismiss}</Button>
        </div>
      </Card>
    );
  }
  return (
    <Card name={job.name}>
      <p>{progressText(progress)}</p>
      <Meter label={job.name} value={progress?.sentBytes ?? 0} max={progress?.totalBytes ?? 0} />
      {progress?.state !== 'checking' && (
        <>
          <p class="soft small">{words.keepOpen}</p>
          <Button onClick={() => job.cancel()}>{settings.cancel}</Button>
        </>
      )}
    </Card>
  );
}
