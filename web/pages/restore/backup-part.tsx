// Shows what a backup holds, and lets someone choose one person or playlist from it.
import type { Signal } from '@preact/signals';
import type { VNode } from 'preact';
import type { BackupPreviewJson } from '../../../lib/api/backups.ts';
import { date } from '../../locales/format.ts';
import { backups as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';

/** Undefined stands for the whole backup. */
export type Part = { readonly only: string; readonly playlist?: string } | undefined;

export function BackupPart({
  preview,
  part,
}: {
  readonly preview: BackupPreviewJson;
  readonly part: Signal<Part>;
}): VNode {
  const choice = (value: Part, title: string, details: string): VNode => (
    <label key={value?.playlist} class={value?.playlist ? 'line backup-playlist' : 'line'}>
      <input
        type="radio"
        name="part"
        checked={part.value?.only === value?.only && part.value?.playlist === value?.playlist}
        onChange={() => (part.value = value)}
      />
      <span class="setting-text">
        <b dir="auto">{title}</b>
        <span class="small soft">{details}</span>
      </span>
    </label>
  );
  return (
    <div class="backup-parts" role="radiogroup" aria-label={words.whatToRestore}>
      {choice(undefined, words.wholeBackup, date(preview.createdAtMs))}
      {preview.people.map(({ name: only, playlists, ...counts }) => [
        choice({ only }, only, words.personCounts(counts)),
        playlists.map(({ id, name, songs }) => choice({ only, playlist: id }, name, common.songs(songs))),
      ])}
    </div>
  );
}
