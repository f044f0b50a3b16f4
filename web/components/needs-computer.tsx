// What the app does with actions and forms while no computer is in reach. Pages, dialogs, menu items, settings sections
// and list edits all use this unless they declare `worksOffline`.
import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import { isConnected } from '../api/connection.ts';
import { common } from '../locales/texts.ts';
import { Icon } from './icon.tsx';
import './needs-computer.css';
import { showToast } from './toast.tsx';

export interface MayWorkOffline {
  /** Set if it needs no computer. */
  readonly worksOffline?: boolean | undefined;
}

export const lacksComputer = ({ worksOffline }: MayWorkOffline = {}): boolean => !worksOffline && !isConnected.value;

/** Runs an action, or says that it needs a computer. Keys need this, and so does a menu that was open already. */
export const runOrExplain = (action: MayWorkOffline & { readonly act: () => unknown }): unknown =>
  lacksComputer(action) ? showToast(common.needsComputer) : action.act();

/** The props of a button that is hidden while it lacks a computer. */
export const needsComputer = (act: () => unknown, worksOffline = false): { hidden: boolean; onClick(): void } => ({
  hidden: lacksComputer({ worksOffline }),
  onClick: () => void act(),
});

/** Renders nothing while a computer is in reach. */
export const ComputerNotice = ({ text = common.needsComputer }: { readonly text?: string }): VNode | null =>
  isConnected.value ? null : (
    <p class="needs-computer soft" role="status">
      <Icon name="home" />
      {text}
    </p>
  );

/** Whether a computer has been in reach at any time since the calling component appeared. */
export function useHasConnected(): boolean {
  const hasConnected = useRef(false);
  hasConnected.current ||= isConnected.value;
  return hasConnected.current;
}

interface NeedsComputerProps {
  /** What to show until a computer is in reach. Default: only the notice. */
  readonly fallback?: VNode;
  readonly children: ComponentChildren;
}

/** Shows its content once a computer is in reach, and keeps it after that, so that an outage loses no typed text. */
export function NeedsComputer({ fallback = <ComputerNotice />, children }: NeedsComputerProps): VNode {
  if (!useHasConnected()) return fallback;
  return (
    <>
      <ComputerNotice />
      {children}
    </>
  );
}
