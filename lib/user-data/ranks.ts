/** Guests listen, members also change what the house has made, owners also manage people and computers. */
export const RANKS = ['guest', 'member', 'owner'] as const;
