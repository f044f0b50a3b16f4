// A computer that learns of a cleared history adds its own earlier plays to the clearing. When two households merge,
// those would be a namesake's plays, so a clearing is only completed if it comes from a computer that was known before.
import type { Replica, ReplicaListener } from '../../replication/replica.ts';
import type { RegisterChange } from '../../replication/transaction.ts';

export function fromKnownComputers(
  replica: Pick<Replica, 'origins'>,
  complete: (changes: readonly RegisterChange[]) => void,
): ReplicaListener {
  const known = new Set(replica.origins.keys());
  return {
    changed(changes) {
      complete(changes.filter(({ after }) => known.has(after.origin)));
      for (const [origin, vector] of replica.origins) if (vector.size > 0) known.add(origin);
    },
  };
}
