// Faults that leave a house's data open after it was made private.
import type { Mutation } from '../mutation.ts';

const CLOSED = 'http/closed-computers';
const REFUSES = { file: CLOSED, claim: 'a closed computer refuses every way in' };

export const CLOSURE_FAULTS: readonly Mutation[] = [
  {
    name: 'closed-computer-answers',
    why: 'A closed computer shows its playlists to any phone.',
    patches: [{ file: 'peer/http/auth/outsiders.ts', find: " ?? (this.#core.closer && 'closed')", replace: '' }],
    trace: REFUSES,
  },
  {
    name: 'other-house-closes',
    why: "A neighbour's open house with the same name can close this one.",
    patches: [{ file: 'peer/members/closure.ts', find: "audience: 'house'", replace: "audience: 'connected'" }],
    trace: { file: CLOSED, claim: "another house with the same name can't close this one" },
  },
  {
    name: 'joining-browser-sees-everything',
    why: "The browser that has joined a private house shows other people's private playlists.",
    patches: [{ file: 'peer/http/auth/access.ts', find: 'this.computer.hasJoined(request) &&', replace: 'false &&' }],
    trace: { file: 'http/computer-login', claim: 'a browser that has joined a private house sees nothing' },
  },
];
