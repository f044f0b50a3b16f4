// /metrics: the figures of `status` and of playing, in the text format of Prometheus (0.0.4). Each answer builds a new
// registry from figures that are kept elsewhere, so nothing here has to be kept in step. The first request loads
// prom-client, which costs 30 ms and 11 MB: most peers never get such a request.
import { performance } from 'node:perf_hooks';
import type { StatusJson } from '../../lib/api/status.ts';
import { ROLES } from '../../lib/protocol/roles.ts';
import { type Distribution, type ExchangeStats, FIRST_BYTE_BOUNDS_MS } from '../sharing/exchange-stats.ts';

export interface Measured {
  readonly status: StatusJson;
  readonly stats: ExchangeStats;
  /** Version of the program. */
  readonly version: string;
}

/** One value for each set of labels, or no value at all. */
interface Labelled {
  readonly labelNames: readonly string[];
  readonly values: readonly (readonly [labels: Readonly<Record<string, string>>, value: number])[];
}

const by = (labelName: string, values: readonly (readonly [label: string, value: number])[]): Labelled => ({
  labelNames: [labelName],
  values: values.map(([label, value]) => [{ [labelName]: label }, value]),
});
const single = (value: number): Labelled => ({ labelNames: [], values: [[{}, value]] });

/** Cleans a name that a peer chose for itself. The library escapes quotes, backslashes and line ends. Other control
 *  characters and line separators become spaces, because some readers fail on them. */
const labelOf = (name: string): string => name.toWellFormed().replace(/[\p{Cc}\p{Zl}\p{Zp}]/gu, ' ');

const STATES = ['alive', 'suspect', 'dead', 'left'] as const;

/** @returns the text, and its media type */
export async function metricsOf({ status, stats, version }: Measured): Promise<{ readonly text: string; readonly type: string }> {
  const { Counter, Gauge, Histogram, Registry } = await import('prom-client');
  const registry = new Registry();
  const registers = [registry];
  const gauge = (name: string, help: string, value: number | Labelled): void => {
    const { labelNames, values } = typeof value === 'number' ? single(value) : value;
    const metric = new Gauge({ name, help, labelNames, registers });
    for (const [labels, each] of values) metric.set(labels, each);
  };
  const counter = (name: string, help: string, value: number | Labelled): void => {
    const { labelNames, values } = typeof value === 'number' ? single(value) : value;
    const metric = new Counter({ name, help, labelNames, registers });
    for (const [labels, each] of values) metric.inc(labels, each);
  };
  /** prom-client fills a histogram one observation at a time; this one is full already. */
  class FilledHistogram extends Histogram {
    readonly #facts: { readonly name: string; readonly help: string; readonly distribution: Distribution };

    constructor(facts: { readonly name: string; readonly help: string; readonly distribution: Distribution }) {
      super({ name: facts.name, help: facts.help, registers });
      this.#facts = facts;
    }

    /** The registry calls this method, and not the `get` that the types name. */
    getForPromString() {
      const { name, help, distribution: { counts, count, sumMs } } = this.#facts;
      let below = 0;
      const buckets = FIRST_BYTE_BOUNDS_MS.map((ms, i) => ({ metricName: `${name}_bucket`, labels: { le: ms / 1_000 }, value: (below += counts[i] as number) }));
      const whole = [
        { metricName: `${name}_bucket`, labels: { le: '+Inf' }, value: count },
        { metricName: `${name}_sum`, value: sumMs / 1_000 },
        { metricName: `${name}_count`, value: count },
      ];
      return { name, help, type: 'histogram', values: [...buckets, ...whole] };
    }
  }

  const { peer, network, members, coordinator, roles, catalog, copies, cache, replication, playback } = status;
  gauge('spotify_peer_build_info', 'Program, protocol and Node versions, as labels; always 1', {
    labelNames: ['version', 'protocol', 'node'],
    values: [[{ version, protocol: String(network.version ?? ''), node: process.versions.node }, 1]],
  });
  gauge('spotify_peer_members', 'Other computers in the network, by state', by('state', STATES.map((state) => [state, members.filter((member) => member.state === state).length])));
  gauge('spotify_peer_coordinator', '1 if this computer is the coordinator', Number(coordinator?.id === peer.id));
  gauge('spotify_peer_coordinator_known', '1 if this computer is the coordinator or is following one', Number(coordinator !== null));
  gauge('spotify_peer_coordination_term', 'Term of the known coordinator; 0 if there is none', coordinator?.term ?? 0);
  gauge('spotify_peer_role_held', '1 if this computer holds the role', by('role', ROLES.map((role) => [role, Number(roles[role] === peer.id)])));
  gauge('spotify_peer_catalog_songs', 'Songs in the library', catalog.songs);
  gauge('spotify_peer_catalog_own_songs', "Songs in this computer's music folders", catalog.ownSongs);
  gauge('spotify_peer_damaged_files', "Damaged files in this computer's music folders", status.verification?.damaged ?? 0);
  gauge('spotify_peer_cache_bytes', 'Size of the chunk cache in bytes', cache.bytes);
  gauge('spotify_peer_cache_limit_bytes', 'Maximum size of the chunk cache in bytes', cache.bytesMax);
  gauge('spotify_peer_cache_songs', 'Songs that are fully or partly cached', cache.songs);
  // Counting goes through all songs, which is too much for a scrape. So these are figures of the last count, with its
  // age.
  if (copies != null) {
    gauge('spotify_peer_copies_songs', 'Songs by number of complete copies on online computers, at the last count', by('machines', Object.entries(copies.songs)));
    const { songs = 0, total = 0 } = copies.protection ?? {};
    gauge('spotify_peer_copies_protected_songs', 'Songs in two independent places that were seen in the last 30 days', songs);
    gauge('spotify_peer_copies_unprotected_songs', 'Songs that one failed disk or one deletion could destroy', total - songs);
    gauge('spotify_peer_copies_lacking_songs', 'Songs with fewer copies than the target even though enough computers were online, at the last count', copies.toDo);
    gauge('spotify_peer_copies_missing_songs', 'Songs with no complete copy on any online computer, at the last count', copies.missing);
    gauge('spotify_peer_copies_shortfall_bytes', 'Space that the online computers lack for the missing copies, at the last count', copies.shortfall?.bytes ?? 0);
    gauge('spotify_peer_unreadable_folders', 'Music folders that this computer cannot read', copies.unreadable?.find(({ id }) => id === peer.id)?.folders ?? 0);
    gauge('spotify_peer_copies_age_seconds', 'Time since the last count of copies', (copies.ageMs ?? 0) / 1_000);
  }
  gauge('spotify_peer_replication_behind_operations', 'Changes from other computers that have not synced to this one yet', replication.behind);
  counter('spotify_peer_dropped_total', 'Rejected messages and connections since this computer joined its network, by reason', by('reason', Object.entries(network.dropped ?? {})));

  new FilledHistogram({ name: 'spotify_peer_play_first_byte_seconds', help: "Time from a player's request to the first audio byte", distribution: stats.firstByteTimes });
  counter('spotify_peer_play_failures_total', 'Plays that failed or were cut short because no computer could provide the song', stats.failures);
  counter('spotify_peer_play_stalls_total', 'Stalls while a player waited for this computer, estimated for a player that starts at the first byte', stats.stalls);
  counter('spotify_peer_play_stalled_seconds_total', 'Total duration of all stalls', stats.stalledMs / 1_000);
  counter('spotify_peer_read_bytes_total', 'Bytes of audio read, by source: own music folders, cache or other computers', by('source', Object.entries(stats.bytes)));
  counter('spotify_peer_hedges_total', 'Late chunks that were also requested from a second provider', stats.hedges);
  counter('spotify_peer_wrong_chunks_total', 'Corrupt chunks, manifests and edges received; none of them was played', stats.wrongChunks);
  gauge('spotify_peer_provider_bytes_per_second', 'Measured speed of each computer recently asked for audio', {
    labelNames: ['peer', 'name'],
    values: (playback?.providers ?? []).map(({ id, name, bytesPerSecond }) => [{ peer: id, name: labelOf(name) }, bytesPerSecond]),
  });
  counter('spotify_peer_served_requests_total', 'Chunks and pieces of tags sent to other computers', stats.served.requests);
  counter('spotify_peer_served_bytes_total', 'Bytes of music and tags sent to other computers', stats.served.bytes);

  // Only those default metrics of prom-client that cost nothing between requests.
  const { user, system } = process.cpuUsage();
  counter('process_cpu_seconds_total', 'CPU time used by this process', (user + system) / 1e6);
  gauge('process_resident_memory_bytes', 'Memory used by this process', process.memoryUsage.rss());
  gauge('process_start_time_seconds', 'Start time of this process, in seconds since the Unix epoch', performance.timeOrigin / 1_000);
  counter('nodejs_eventloop_busy_seconds_total', 'Time that the event loop was busy', performance.eventLoopUtilization().active / 1_000);
  return { text: await registry.metrics(), type: registry.contentType };
}
