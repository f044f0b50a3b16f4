// Shows controls to a browser that may use them. Any other browser is told which login it needs, and how to get it.
import type { ComponentChildren, VNode } from 'preact';
import { command } from '../../../lib/command.ts';
import { session } from '../../api/session.ts';
import { status } from '../../api/status.ts';
import { logins as words } from '../../locales/later-texts.ts';
import './login-gate.css';

interface Props {
  /** The audience of the routes that the controls call. */
  readonly needs: 'machine' | 'owner';
  readonly to: keyof typeof words.to;
  /** Whether to show the steps at once, where people come for this very control. */
  readonly isExpanded?: boolean;
  readonly children?: ComponentChildren;
}

export function LoginGate({ needs, to, isExpanded = false, children }: Props): VNode {
  if (session.value?.[needs]) return <>{children}</>;
  const { open, owner } = session.value ?? {};
  const isMemberOrGuest = !open && !owner;
  const explain = needs === 'owner' && !open ? words.needsOwner : words.needsComputer;
  return (
    <div class="login-gate">
      <p>
        {explain(words.to[to])} {isMemberOrGuest && words.askOwner}
      </p>
      <details open={isExpanded && !isMemberOrGuest}>
        <summary>{words.how}</summary>
        <p class="soft">{words.steps(status.value?.peer.name ?? location.hostname)}</p>
        <code>{command()} login</code>
      </details>
    </div>
  );
}
