// Notices about work that makes the library look incomplete: rebuilding its index, and syncing with other computers.
import type { VNode } from 'preact';
import { standIn } from '../../api/machines.ts';
import { indexingPercent, joining } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { frame as words } from '../../locales/texts.ts';

/** Says how far a new computer has got with fetching the house's data. */
export function JoiningBanner(): VNode | null {
  if (!joining.value) return null;
  const { percent, isPaused, source } = joining.value;
  const waiting = isPaused ? words.joiningPaused : words.indexingMore;
  return (
    <div class="network-banner progress-banner" role="status">
      <strong>{words.joining(percent)}</strong> {source && standIn.value ? words.joiningMore(source.name) : waiting}
    </div>
  );
}

export function IndexingBanner(): VNode | null {
  if (joining.value) return <JoiningBanner />;

  const { catalog, replication } = status.value ?? {};
  const percent = indexingPercent.value ?? catalog?.indexingPercent ?? null;
  // The first-run page, which an empty library shows, has its own line about syncing.
  const transfer = catalog?.songs ? replication?.transfer : null;
  if (percent === null && transfer == null) return null;
  return (
    <div class="network-banner progress-banner" role="status">
      <strong>{percent === null ? words.syncing : words.indexing(percent)}</strong> {words.indexingMore}
    </div>
  );
}
