// Notices about work that makes the library look incomplete: rebuilding its index, and syncing with other computers.
import type { VNode } from 'preact';
import { indexingPercent } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { frame as words } from '../../locales/texts.ts';

export function IndexingBanner(): VNode | null {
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
