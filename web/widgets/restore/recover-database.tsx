// The dialog that recovers a damaged database. A private house with one computer then gets its owner and invitations.
import type { VNode } from 'preact';
import type { DatabaseRecoveryJson } from '../../../lib/api/backups.ts';
import { awaitRecovery } from '../../../lib/api/database-client.ts';
import { apiHere } from '../../api/client.ts';
import { reconnections } from '../../api/live.ts';
import { openSession, session } from '../../api/session.ts';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { showError } from '../../components/toast.tsx';
import { restore as words } from '../../locales/later-texts.ts';
import { Link } from '../accounts/invite-sheet.tsx';
import { ChangeSheet } from '../accounts/network-sheets.tsx';
import { enter, loginIn } from '../accounts/person-sheets.tsx';
import { Owner } from './restore-disk-sheet.tsx';

const Recovered = (result: DatabaseRecoveryJson): VNode => (
  <Sheet title={words.recovered} onClose={closeSheet}>
    <div class="setting-form">
      {result.hasOtherComputers && <p>{words.recoveredOthers}</p>}
      <p>{result.isBackupRestored ? words.recoveredBackup : words.recoveredOffer}</p>
      {!result.isBackupRestored && (
        <a class="link" href="/restore" onClick={closeSheet}>
          {words.fromBackup}
        </a>
      )}
      <p class="small soft">
        {words.damagedKept} {result.damagedFolder}
      </p>
      {result.invitations.length > 0 && <b>{words.inviteOthers}</b>}
      {result.invitations.map(({ name, path }) => (
        <Link key={name} path={path} about={words.send(name)} />
      ))}
    </div>
  </Sheet>
);

async function chooseOwner(_: string, form: FormData): Promise<void> {
  const owner = loginIn(form);
  const result = await apiHere('POST /api/database/recover', { body: { owner } });
  await enter(owner.name, owner.password).catch(showError);
  openSheet(<Recovered {...result} />);
}

async function recover(): Promise<void> {
  const request = () => apiHere('POST /api/database/recover', { body: {} });
  await request();
  const result = await awaitRecovery({ describe: () => apiHere('GET /api/database/recovery'), recover: request });
  await openSession();
  reconnections.value += 1;
  if (result.state !== 'owner') return openSheet(<Recovered {...result} />);
  openSheet(
    <ChangeSheet title={words.recoverDatabase} action={words.finish} onSend={chooseOwner}>
      <Owner people={result.people} />
    </ChangeSheet>,
  );
}

export const openRecoverDatabase = (): void =>
  openSheet(
    <ChangeSheet title={words.recoverDatabase} action={words.recoverDatabase} onSend={recover}>
      <p>{words.recoverMore}</p>
      {!session.value?.open && <b>{words.recoverPrivate}</b>}
    </ChangeSheet>,
  );
