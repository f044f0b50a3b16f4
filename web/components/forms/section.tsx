// The sections of a settings page. A page that is opened offline leaves out those that need a computer.
import { type ComponentChildren, createContext, type VNode } from 'preact';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import { Icon } from '../icon.tsx';
import { ComputerNotice, type MayWorkOffline, useHasConnected } from '../needs-computer.tsx';
import { useLinkedId } from './linked-section.ts';

interface SectionProps extends MayWorkOffline {
  readonly id: string;
  readonly title: string;
  readonly about?: ComponentChildren;
  readonly children?: ComponentChildren;
}

const HeadingTag = createContext<'h2' | 'h3'>('h2');

function Heading({ children }: { readonly children: ComponentChildren }): VNode {
  const Tag = useContext(HeadingTag);
  return <Tag>{children}</Tag>;
}

/** Several sections under one heading. */
export const SectionGroup = ({ title, children }: Pick<SectionProps, 'title' | 'children'>): VNode => (
  <section class="setting-group">
    <h2>{title}</h2>
    <HeadingTag.Provider value="h3">{children}</HeadingTag.Provider>
  </section>
);

const Content = ({ about, worksOffline, children }: SectionProps): VNode => (
  <>
    {about !== undefined && <p class="soft">{about}</p>}
    {!worksOffline && <ComputerNotice />}
    {children}
  </>
);

export function Section(props: SectionProps): VNode | null {
  if (!useHasConnected() && !props.worksOffline) return null;
  return (
    <section id={props.id}>
      <Heading>{props.title}</Heading>
      <Content {...props} />
    </section>
  );
}

interface CollapsedProps extends SectionProps {
  /** Set while the section needs attention. */
  readonly isExpanded?: boolean;
}

/** A row that expands when it is pressed or linked to. Collapsing it again keeps what was typed. */
export function CollapsedSection({ isExpanded = false, ...props }: CollapsedProps): VNode | null {
  const isLinked = useLinkedId() === props.id;
  const [isOpen, setOpen] = useState(isLinked || isExpanded);
  useEffect(() => void ((isLinked || isExpanded) && setOpen(true)), [isLinked, isExpanded]);
  const hasOpened = useRef(false);
  hasOpened.current ||= isOpen;
  if (!useHasConnected() && !props.worksOffline) return null;
  return (
    <section id={props.id} class="setting-entry">
      <Heading>
        <button type="button" class="setting-opener" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {props.title}
          <Icon name="down" />
        </button>
      </Heading>
      <div class="setting-body" hidden={!isOpen}>
        {hasOpened.current && <Content {...props} />}
      </div>
    </section>
  );
}

interface LinkProps {
  readonly id?: string;
  readonly title: string;
  readonly href: string;
}

/** A row among collapsed sections that leads to another page. */
export const LinkSection = ({ id, title, href }: LinkProps): VNode | null =>
  useHasConnected() ? (
    <section id={id} class="setting-entry">
      <a class="setting-opener" href={href}>
        {title}
        <Icon name="down" />
      </a>
    </section>
  ) : null;
