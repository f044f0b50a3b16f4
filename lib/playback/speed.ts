// The speeds at which a book can be played.

export const NORMAL_SPEED = 1;
export const SPEED_MIN = 0.75;
export const SPEED_MAX = 2;
