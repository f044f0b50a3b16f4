// A section of the settings, with a heading that the section navigation links to.
import type { ComponentChildren, VNode } from 'preact';
import { ComputerNotice, type MayWorkOffline, useHasConnected } from '../needs-computer.tsx';

interface SectionProps extends MayWorkOffline {
  readonly id: string;
  readonly title: string;
  readonly about?: ComponentChildren;
  readonly children?: ComponentChildren;
}

/** A page that is opened offline leaves out the sections that need a computer, and says so once. */
export function Section({ id, title, about, worksOffline, children }: SectionProps): VNode | null {
  if (!useHasConnected() && !worksOffline) return null;
  return (
    <section id={id} data-title={title}>
      <h2>{title}</h2>
      {about !== undefined && <p class="soft">{about}</p>}
      {!worksOffline && <ComputerNotice />}
      {children}
    </section>
  );
}
