// A section of the settings, with a heading that the section navigation links to.
import type { ComponentChildren } from 'preact';

export const Section = ({
  id,
  title,
  about,
  children,
}: {
  readonly id: string;
  readonly title: string;
  readonly about?: ComponentChildren;
  readonly children?: ComponentChildren;
}) => (
  <section id={id} data-title={title}>
    <h2>{title}</h2>
    {about !== undefined && <p class="soft">{about}</p>}
    {children}
  </section>
);
