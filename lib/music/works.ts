// Groups an album's songs by the classical works that they belong to.

export interface WorkTrack {
  readonly title: string;
  readonly works?: readonly string[] | undefined;
  readonly movements?: readonly { readonly name: string }[] | undefined;
}

/** Files with a PART tag often have the work as their title, to which the scanner adds the movement. */
function workInTitle({ title, movements }: WorkTrack): string {
  const ending = `: ${movements?.[0]?.name}`;
  return title.endsWith(ending) ? title.slice(0, -ending.length) : '';
}

/** The work to list each track under, or ''. Taggers also give every pop song a work, which needs no heading. */
export function worksOf(tracks: readonly WorkTrack[]): string[] {
  const titles = new Set(tracks.map(({ title }) => title));
  return tracks.map((track, i) => {
    const { works = [], movements = [] } = track;
    const shared = works.find((work) => [tracks[i - 1], tracks[i + 1]].some((other) => other?.works?.includes(work)));
    if (movements.length > 0) return shared ?? works[0] ?? workInTitle(track);
    return shared === undefined || titles.has(shared) ? '' : shared;
  });
}

const BEFORE_NUMBERED_MOVEMENT = /^(.+?(?::| [-–—]) )[IVX]+\. /;

/**
 * Divides a title into its work, with the sign that follows it, and its movement, for lists that have no headings.
 * The work is empty for other titles. A dash alone is no sign of a movement, because pop songs have works too.
 */
export function splitTitle({ title, works = [], movements }: WorkTrack): [work: string, movement: string] {
  const tagged = [...works, workInTitle({ title, movements })].find((work) => work && title.startsWith(`${work}: `));
  const work = tagged ? `${tagged}: ` : (BEFORE_NUMBERED_MOVEMENT.exec(title)?.[1] ?? '');
  return [work, title.slice(work.length)];
}
