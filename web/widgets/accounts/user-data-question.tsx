// Asks whether a private house's playlists and likes may be saved on a backup disk.
import type { VNode } from 'preact';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import { apiHere } from '../../api/client.ts';
import { backupDisks as words, backups } from '../../locales/later-texts.ts';

export const setWithData = ({ id }: DiskJson, withData: boolean): Promise<unknown> =>
  apiHere('POST /api/storage/disks/data', { body: { id, withData } });

interface QuestionProps {
  readonly question: string;
  readonly onAnswer: (withData: boolean) => void;
}

/** Neither answer is chosen, and its form can't be sent without one. */
export const UserDataQuestion = ({ question, onAnswer }: QuestionProps): VNode => (
  <div class="setting-note" role="radiogroup" aria-label={question}>
    <b>{question}</b>
    <p class="small soft">{backups.dataOnDisk.unencrypted}</p>
    {[true, false].map((withData) => (
      <label key={withData} class="line">
        <input required type="radio" name="withData" onChange={() => onAnswer(withData)} />
        {withData ? words.yesWithData : words.onlyMusic}
      </label>
    ))}
  </div>
);
