// Programmatic navigation.
import { hasPreviousPage, replaceAddress } from '../storage/address.ts';

/** Goes to another page as a link does, so that it begins at its top. */
export function navigate(path: string): void {
  const link = document.createElement('a');
  link.href = path;
  document.body.append(link);
  link.click();
  link.remove();
}

/** Goes to another page in place of this one, which no longer exists, so that Back doesn't return to it. */
export function redirect(path: string): void {
  replaceAddress(path);
  navigate(path);
}

/** Goes back, or to Home if the visit began on this page. */
export function goBack(): void {
  if (hasPreviousPage()) history.back();
  else navigate('/');
}

/** The address of a page of this app, with the query values that are defined. */
export function withQuery(path: string, query: Readonly<Record<string, string | undefined>>): string {
  const given = Object.entries(query).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]));
  return given.length === 0 ? path : `${path}?${new URLSearchParams(given)}`;
}
