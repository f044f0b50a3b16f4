// The lines of `start` that say what it shares, and which settings it took over from last time.
import { displayPath } from '../../lib/system/path-bytes.ts';
import type { SettingName, StartPlan } from '../../peer/core/startup/start-plan.ts';
import { program } from '../program.ts';
import { formatBytes, printable } from '../output/text.ts';

const FOLDERS_SHOWN_MAX = 10;

/** The word for each setting in `--reset`. */
export const RESET_WORDS: Readonly<Record<SettingName, string>> = {
  folders: 'folders',
  name: 'name',
  cacheBytes: 'cache',
  speaker: 'speaker',
  soundCard: 'sound-card',
  cloudFiles: 'cloud-files',
};

export function planLines({
  folders,
  folderSource,
  reused,
  settings,
}: StartPlan): (readonly [heading: string, text: string])[] {
  const lines: (readonly [string, string])[] = [['sharing', folderList(folders)]];
  if (folderSource === 'inferred') {
    lines.push([
      '',
      `detected from the songs you shared before upgrading; to change them, see: ${program} folders --help`,
    ]);
  }
  if (reused.length > 0) {
    const described: Record<SettingName, string> = {
      folders: 'folders',
      name: `name ${printable(settings.name ?? '')}`,
      cacheBytes: `${formatBytes(settings.cacheBytes ?? 0)} for copies`,
      speaker: 'speaker',
      soundCard: `sound card ${printable(settings.soundCard ?? '')}`,
      cloudFiles: 'cloud files',
    };
    lines.push(['reusing', `${reused.map((name) => described[name]).join(', ')} (from last time)`]);
    lines.push([
      '',
      `to clear a setting, run: ${program} start --reset SETTING (${reused.map((name) => RESET_WORDS[name]).join(', ')})`,
    ]);
  }
  return lines;
}

function folderList(folders: readonly string[]): string {
  if (folders.length === 0) return `no music folder; to share one, use the web app or run: ${program} folders add DIR`;
  const shown = folders.slice(0, FOLDERS_SHOWN_MAX).map((folder) => printable(displayPath(folder)));
  return `${shown.join(', ')}${folders.length > shown.length ? ` and ${folders.length - shown.length} more` : ''}`;
}
