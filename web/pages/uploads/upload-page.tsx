// The page on which people add music from their own device.
import { useSignalEffect } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { UploadsJson } from '../../../lib/api/uploads.ts';
import { hasName, isGuest } from '../../api/session.ts';
import { computers } from '../../api/status.ts';
import { useQuery } from '../../api/use-query.ts';
import { Button } from '../../components/controls.tsx';
import { LoadError } from '../../components/empty-state.tsx';
import { size } from '../../locales/format.ts';
import { uploads as words } from '../../locales/later-texts.ts';
import { chosenFile } from '../../state/uploads/files.ts';
import { chosenInbox, hasUnseenResult, jobs, upload } from '../../state/uploads/queue.ts';
import { receipts } from '../../state/uploads/receipts.ts';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';
import { chooseProfile } from '../../widgets/profiles/account-button.tsx';
import { InboxSetting } from '../../widgets/setup/inbox-setting.tsx';
import { JobCard } from './job-card.tsx';
import { ReceiptCard } from './receipt-card.tsx';
import { RecentUploads } from './recent-uploads.tsx';
import './uploads.css';

function Picker({ isFolder = false }: { readonly isFolder?: boolean }): VNode {
  const field = useRef<HTMLInputElement>(null);
  const picked = (input: HTMLInputElement): void => {
    upload([...(input.files ?? [])].map((file) => chosenFile(file)));
    input.value = '';
  };
  return (
    <>
      <Button class={isFolder ? '' : 'main'} onClick={() => field.current?.click()}>
        {isFolder ? words.chooseFolder : words.chooseFiles}
      </Button>
      {/* With `accept`, phones would disable the formats that they don't know. */}
      <input
        ref={field}
        type="file"
        multiple
        hidden
        {...(isFolder && { webkitdirectory: true })}
        onChange={({ currentTarget }) => picked(currentTarget)}
      />
    </>
  );
}

function NoInbox({ inboxes: [missing] }: Pick<UploadsJson, 'inboxes'>): VNode {
  const offline = computers.value.filter(({ isOnline }) => !isOnline).map(({ name }) => name);
  const advice = offline.length > 0 ? words.maybeOffline(offline.join(', ')) : words.setUpInbox;
  return (
    <div class="setting-note">
      <p>
        <strong>{words.errors.NO_INBOX}</strong> {missing ? words.missing(missing.name) : advice}
      </p>
      <LoginGate needs="machine" to="inbox">
        <InboxSetting />
      </LoginGate>
    </div>
  );
}

function Chooser({ inboxes }: Pick<UploadsJson, 'inboxes'>): VNode {
  const usable = inboxes.filter(({ isMissing }) => !isMissing);
  const chosen = usable.find(({ id }) => id === chosenInbox.value);
  useEffect(() => void (chosenInbox.value = chosen?.id), [chosen?.id]);
  const inbox = chosen ?? usable[0];
  if (!inbox) return <NoInbox inboxes={inboxes} />;
  return (
    <div class="upload-drop">
      <b class="wide">{words.drop}</b>
      <div class="line wrap">
        {hasName.value ? (
          <>
            <Picker />
            <Picker isFolder />
          </>
        ) : (
          <Button class="main" onClick={chooseProfile}>
            {words.chooseName}
          </Button>
        )}
      </div>
      <p class="soft small">{words.goesTo(inbox.name, size(inbox.freeBytes))}</p>
      {usable.length > 1 && (
        <div class="line wrap">
          {usable.map(({ id, name }) => (
            <button
              key={id}
              type="button"
              class="chip"
              aria-pressed={id === inbox.id}
              onClick={() => (chosenInbox.value = id)}
            >
              {name}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

export function UploadPage(): VNode {
  const { value, error } = useQuery('GET /api/uploads', {}, ['catalog', 'members', 'scan']).value;
  useSignalEffect(() => void (hasUnseenResult.value &&= false));
  const earlier = receipts.value.filter(({ id }) => jobs.value.every((job) => job.id.value !== id));
  return (
    <div class="upload-page">
      <h1>{words.title}</h1>
      <p class="soft">{words.about}</p>
      {isGuest.value ? <p class="setting-note">{words.noGuests}</p> : value && <Chooser inboxes={value.inboxes} />}
      {error && !value && <LoadError error={error} />}
      {jobs.value.map((job) => (
        <JobCard key={job} job={job} />
      ))}
      {!isGuest.value && earlier.map((receipt) => <ReceiptCard key={receipt.id} {...receipt} />)}
      {value && value.recent.length > 0 && <RecentUploads recent={value.recent} />}
    </div>
  );
}
