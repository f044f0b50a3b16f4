// The network problems that `doctor` can diagnose. The web app has a message for each one that a status can report.

export type FindingId =
  | 'no-network'
  | 'port-taken'
  | 'host-firewall'
  | 'wrong-interface'
  | 'send-blocked'
  | 'stale-address'
  | 'isolated'
  | 'snooping-without-querier'
  | 'one-way'
  | 'multicast-blocked'
  | 'small-frames'
  | 'receive-buffer'
  | 'weak-connection'
  | 'other-lan'
  | 'other-version'
  | 'other-network'
  | 'nobody-answers';
